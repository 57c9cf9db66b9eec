import * as z from 'zod/mini'
import { savedRunSchema, type StoredRun } from '../../../contract/saved-run.ts'
import { gunzip, gzip } from '../../../lib/gzip.ts'
import type { LabEvent, Run } from '../../shared/stores/contract.ts'
import type { CheckpointStorage } from './ports.ts'

/** The most bytes that the checkpoint of a sitting takes in the browser's storage. */
const MAX_CHECKPOINT_BYTES = 400e6
/** The events in one piece of the log. Compressing them takes a few milliseconds. */
const PIECE = 500

const headSchema = z.object({
  saved: savedRunSchema,
  /** The run whose id is part of the names of the lab's parts. */
  runId: z.string(),
  /** The names of the log's pieces, in order. */
  log: z.array(z.string()),
})

/** The pieces of the log that are stored, and the number of events in them. */
export interface StoredLog {
  names: string[]
  events: number
}
export const NO_LOG: StoredLog = { names: [], events: 0 }

export interface LoadedCheckpoint {
  run: StoredRun
  /** All events up to the checkpoint. */
  events: LabEvent[]
  log: StoredLog
}

/** There is no room for a checkpoint, or the browser blocks the storage. */
export class StorageRefused extends Error {}

/** A storage that is loaded at its first use. Without `load`, every call rejects. */
export function lazyStorage(load?: () => Promise<CheckpointStorage>): CheckpointStorage {
  const storage = load ?? (() => Promise.reject(new Error('there is no storage for checkpoints')))
  return {
    put: async (...given) => (await storage()).put(...given),
    commit: async (...given) => (await storage()).commit(...given),
    read: async (sitting) => (await storage()).read(sitting),
    remove: async (sitting) => (await storage()).remove(sitting),
  }
}

const partName = (runId: string, id: number): string => `${runId}-${id}`

/** Reads the checkpoint of a sitting. The lab's parts stay packed: only the sandbox reads them. Rejects if damaged. */
export async function readCheckpoint({
  head,
  parts,
}: {
  head: unknown
  parts: Map<string, Blob>
}): Promise<LoadedCheckpoint> {
  const { saved, runId, log } = headSchema.parse(head)
  const partOf = (name: string): Blob => {
    const part = parts.get(name)
    if (part === undefined) throw new Error(`the part ${name} is missing`)
    return part
  }
  const run = { saved, parts: saved.parts.map((id) => partOf(partName(runId, id))) }
  const read = async (name: string): Promise<LabEvent[]> =>
    JSON.parse(new TextDecoder().decode(await gunzip(partOf(name)))) as LabEvent[]
  const events = (await Promise.all(log.map(read))).flat()
  if (events.length !== saved.events || events.some(({ seq }, i) => seq !== i)) throw new Error('the log has a gap')
  return { run, events, log: { names: log, events: events.length } }
}

/** Writes the successive checkpoints of one run. Each adds what has changed in the lab, and the new events. */
export class CheckpointWriter {
  readonly #storage: CheckpointStorage
  readonly #sitting: string
  readonly #run: Run
  #log: StoredLog
  /** The sizes of the lab's stored parts; empty if the next checkpoint cannot build on any. */
  #sizes = new Map<number, number>()
  #isClosed = false

  constructor(storage: CheckpointStorage, sitting: string, run: Run, log: StoredLog) {
    this.#storage = storage
    this.#sitting = sitting
    this.#run = run
    this.#log = log
  }

  /** Stores a checkpoint. `events` returns the log so far. The previous checkpoint stays until this one is complete. */
  async write(events: () => readonly LabEvent[]): Promise<void> {
    const { id: runId } = this.#run
    const [sizes, earlier] = [this.#sizes, this.#log]
    this.#sizes = new Map()
    this.#log = NO_LOG
    const saved = await this.#run.save!((id, part) => {
      sizes.set(id, part.size)
      if ([...sizes.values()].reduce((sum, size) => sum + size) > MAX_CHECKPOINT_BYTES)
        throw new StorageRefused('too large')
      return this.#put(partName(runId, id), part)
    }, sizes.size === 0)
    if (saved.events > events().length) throw new Error('the checkpoint is ahead of the log')
    const log = [...earlier.names]
    for (let from = earlier.events; from < saved.events; from += PIECE) {
      const name = `${runId}-log-${from}-${saved.events}`
      await this.#put(name, await gzip(JSON.stringify(events().slice(from, Math.min(from + PIECE, saved.events)))))
      log.push(name)
    }
    const names = [...saved.parts.map((id) => partName(runId, id)), ...log]
    await this.#store(() => this.#storage.commit(this.#sitting, { saved, runId, log }, names))
    this.#sizes = new Map(saved.parts.map((id) => [id, sizes.get(id) ?? 0]))
    this.#log = { names: log, events: saved.events }
  }

  /** Nothing more is stored. */
  close(): void {
    this.#isClosed = true
  }

  #put(name: string, part: Blob): Promise<void> {
    return this.#store(() => this.#storage.put(this.#sitting, name, part))
  }

  async #store(write: () => Promise<void>): Promise<void> {
    if (this.#isClosed) throw new Error('the run has ended')
    await write().catch((cause: unknown) => {
      throw new StorageRefused('the browser has refused a checkpoint', { cause })
    })
  }
}
