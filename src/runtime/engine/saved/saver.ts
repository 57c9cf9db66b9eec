import type { Process } from '../../../contract/process.ts'
import type { RunRequest } from '../../../contract/run.ts'
import type { EngineMessage } from '../../../contract/runtime.ts'
import type { World } from '../../../kernel/index.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { BlockWriter, type PartSink } from './blocks.ts'
import type { Extent } from './plain-data.ts'
import { listCommandDigests, digestRunStart, type Root } from './root.ts'
import { saveLog } from './saved-log.ts'

/** The kernel's place among the processes. */
const KERNEL = -1

/** A checkpoint whose moment is fixed. */
interface Draft {
  root: Root
  events: number
  parts: number[]
  /** The processes that have not been written yet, by their index. Each function ends the watch on one. */
  unwritten: Map<number, () => void>
  failure: string | null
}

/**
 * Saves checkpoints of a running world (SPEC C5) without stopping it. A process changes only when the kernel calls it.
 * So only the kernel is written at the checkpoint's moment, and each process follows when the receiver has stored
 * everything so far, or just before it is next called.
 */
export class Saver {
  readonly #world: World
  readonly #request: RunRequest
  readonly #post: (message: EngineMessage) => void
  readonly #writers = new Map<number, BlockWriter>()
  #start: string | undefined
  #lastId = 0
  /** How many parts the receiver has not stored yet. */
  #inFlight = 0
  #isWanted = false
  /**
   * The processes to write ahead of the checkpoint. The first one would otherwise send all memory at once, faster than
   * it can be stored.
   */
  #ahead: number[] = []
  #draft: Draft | null = null

  constructor(world: World, request: RunRequest, post: (message: EngineMessage) => void) {
    this.#world = world
    this.#request = request
    this.#post = post
  }

  /** Asks for a checkpoint at the next possible moment. `afresh`: the receiver has none of the earlier parts. */
  want(afresh: boolean): void {
    this.#isWanted = true
    if (!afresh) return
    this.#writers.clear()
    this.#ahead = [...this.#world.handles.keys()]
  }

  /** The receiver has stored a part. */
  kept(): void {
    this.#inFlight--
  }

  /** Does one piece of the work, between two steps. Returns false if there was nothing to do. */
  work(): boolean {
    if (!this.#isWanted || this.#inFlight > 0) return false
    try {
      if (this.#draft !== null) this.#continue(this.#draft)
      else if (this.#ahead.length > 0) this.#writeAhead(this.#ahead.shift()!)
      else if (this.#world.handles.every((process) => process === null || canSave(process))) this.#begin()
      else return false
    } catch (error) {
      this.cancel()
      this.#post({ type: 'unsaved', runId: this.#request.runId, reason: getErrorMessage(error) })
    }
    return true
  }

  cancel(): void {
    for (const unwatch of this.#draft?.unwritten.values() ?? []) unwatch()
    this.#draft = null
    this.#isWanted = false
  }

  #writeAhead(p: number): void {
    const process = this.#world.handles[p]
    if (process && canSave(process)) this.#write(p, process.save!())
  }

  #begin(): void {
    const { state, log, handles } = this.#world
    if (state.nextWorldRequest > 1) throw new Error('the lab has called an external API, whose state cannot be saved')
    const { extent, parts } = this.#write(KERNEL, { state, log: saveLog(log.mark()) })
    const root: Root = {
      start: (this.#start ??= digestRunStart(this.#request)),
      commands: listCommandDigests(state.recorded, this.#request),
      now: state.now,
      steps: state.steps,
      kernel: extent,
      processes: handles.map(() => null),
    }
    const draft: Draft = { root, events: log.length, parts, unwritten: new Map(), failure: null }
    for (const [p, process] of handles.entries()) {
      if (process === null) continue
      const unwatch = beforeChange(process, () => this.#writeProcess(draft, p))
      draft.unwritten.set(p, unwatch)
    }
    this.#draft = draft
  }

  /** Never throws, because it may run within a step of the world. */
  #writeProcess(draft: Draft, p: number): void {
    draft.unwritten.get(p)!()
    draft.unwritten.delete(p)
    try {
      const { extent, parts } = this.#write(p, this.#world.handles[p]!.save!())
      draft.root.processes[p] = extent
      draft.parts.push(...parts)
    } catch (error) {
      draft.failure = getErrorMessage(error)
    }
  }

  #continue(draft: Draft): void {
    if (draft.failure !== null) throw new Error(draft.failure)
    const [next] = draft.unwritten.keys()
    if (next !== undefined) return this.#writeProcess(draft, next)
    const { root, events, parts } = draft
    const id = this.#sink.nextId()
    this.#sink.send(id, new TextEncoder().encode(JSON.stringify(root)))
    this.cancel()
    this.#post({ type: 'saved', runId: this.#request.runId, now: root.now, events, parts: [id, ...parts] })
  }

  #write(p: number, value: unknown): { extent: Extent; parts: number[] } {
    const writer = this.#writers.get(p) ?? new BlockWriter(this.#sink)
    this.#writers.set(p, writer)
    return writer.write(value)
  }

  readonly #sink: PartSink = {
    nextId: () => ++this.#lastId,
    send: (id, bytes) => {
      this.#inFlight++
      this.#post({ type: 'saved-part', runId: this.#request.runId, id, bytes })
    },
  }
}

const canSave = (process: Process): boolean => process.save !== undefined && process.canSave?.() !== false

/** Calls `action` before anything changes the process. Returns a function that ends this, which `action` has to call. */
function beforeChange(process: Process, action: () => void): () => void {
  const { step, disk, leave, kill } = process
  process.step = (...given) => (action(), process.step(...given))
  process.kill = () => (action(), process.kill())
  if (disk) process.disk = (orderly) => (action(), process.disk!(orderly))
  if (leave) process.leave = () => (action(), process.leave!())
  return () => Object.assign(process, { step, disk, leave, kill })
}
