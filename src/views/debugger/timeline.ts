import type { LineVisit } from '../../contract/debug-target.ts'
import { isKillByFault, type LabEvent } from '../../contract/events.ts'
import { isIdleLine } from '../../lib/idle-line.ts'
import type { Recording } from '../../contract/recording.ts'
import { findOriginatingEvent, type Cause } from './causes.ts'
import { buildFrameTree, type Frame } from './frames.ts'

/** [DB2] Moves through a recording as a debugger does. A move returns undefined where there is nowhere to go. */
export class Timeline {
  readonly recording: Recording
  readonly #events: readonly LabEvent[]
  readonly #frameOf: Frame[] = []
  readonly #children: Map<number, Frame[]>
  readonly #byCause: Map<Cause | undefined, Frame[]>

  /** `events`: those that were replayed for the recording. */
  constructor(recording: Recording, events: readonly LabEvent[]) {
    this.recording = recording
    this.#events = [...events, ...recording.later]
    const frames = buildFrameTree(recording, this.#events)
    for (const frame of frames) for (const step of frame.steps) this.#frameOf[step] = frame
    this.#children = Map.groupBy(frames, ({ parent }) => parent)
    this.#byCause = Map.groupBy(frames, ({ cause }) => cause)
    this.#byCause.delete(undefined)
  }

  /** The requests and messages that have run code, in their order. */
  get causes(): Cause[] {
    return [...this.#byCause.keys()] as Cause[]
  }

  frameOf(step: number): Frame {
    return this.#frameOf[step]!
  }

  /** The step, the step that called its function, and so on through all services. */
  stack(step: number): number[] {
    const steps = []
    for (let at = step; at >= 0; at = this.frameOf(at).parent) steps.push(at)
    return steps
  }

  /** The frames that a step has called, or that handle what it has sent. */
  childrenOf(step: number): readonly Frame[] {
    return this.#children.get(step) ?? []
  }

  /** All steps that a request or message has led to, in the order in which they ran. */
  stepsOf(cause: Cause): number[] {
    const steps = (this.#byCause.get(cause) ?? []).flatMap((frame) => frame.steps)
    for (let i = 0; i < steps.length; i++) steps.push(...this.childrenOf(steps[i]!).flatMap((frame) => frame.steps))
    return steps.sort((a, b) => a - b)
  }

  over(step: number): number | undefined {
    return this.#advance(step, false)
  }

  into(step: number): number | undefined {
    return this.childrenOf(step)[0]?.steps[0] ?? this.#advance(step, true)
  }

  out(step: number): number | undefined {
    const { parent, steps } = this.frameOf(step)
    return parent < 0 ? this.over(steps.at(-1)!) : (this.over(parent) ?? parent)
  }

  /** The reverse of `over`. From the first line of a function, it returns to the line that called it. */
  back(step: number): number | undefined {
    const frame = this.frameOf(step)
    const previous = frame.steps[frame.steps.indexOf(step) - 1] ?? this.#sibling(frame, -1, false)?.steps.at(-1)
    return previous ?? (frame.parent < 0 ? undefined : frame.parent)
  }

  /** The reverse of `into`. */
  backInto(step: number): number | undefined {
    const frame = this.frameOf(step)
    let at = frame.steps[frame.steps.indexOf(step) - 1] ?? this.#sibling(frame, -1, true)?.steps.at(-1)
    if (at === undefined) return frame.parent < 0 ? undefined : frame.parent
    for (let last = this.childrenOf(at).at(-1); last; last = this.childrenOf(at).at(-1)) at = last.steps.at(-1)!
    return at
  }

  #advance(from: number, entersCalls: boolean): number | undefined {
    for (const step of this.stack(from)) {
      const frame = this.frameOf(step)
      const next = frame.steps[frame.steps.indexOf(step) + 1] ?? this.#sibling(frame, 1, entersCalls)?.steps[0]
      if (next !== undefined) return next
    }
    return undefined
  }

  /** The dependencies and the endpoint of one request always follow each other, other calls of a line only if asked. */
  #sibling(frame: Frame, distance: 1 | -1, ofLine: boolean): Frame | undefined {
    const siblings =
      ofLine && frame.parent >= 0 ? this.childrenOf(frame.parent) : (this.#byCause.get(frame.cause) ?? [])
    return siblings[siblings.indexOf(frame) + distance]
  }

  /** [DB1] Where the debugger opens for an event; undefined if it has run none of the recorded code. */
  entryOf(seq: number): number | undefined {
    const { steps, calls } = this.recording
    const event = findOriginatingEvent(this.#events, this.#events[seq]!)
    if (event.kind === 'http.request' || event.kind === 'function.start') return this.entryOfCause(event)
    if (event.kind === 'bus.produce' || event.kind === 'bus.deliver') {
      const isDelivery = (cause: Cause): boolean =>
        cause.kind === 'bus.deliver' && cause.process === event.process && cause.message === event.message
      const cause = this.causes.find((one) => one === event) ?? this.causes.find(isDelivery)
      return cause && this.entryOfCause(cause)
    }
    // What a database reports was caused by its client's code.
    const process = event.kind.startsWith('db.') && 'client' in event ? event.client : event.process
    const own = [...steps.keys()].filter(
      (step) => steps[step]!.events <= seq && (!process || calls[steps[step]!.call]!.process === process),
    )
    const last = own.at(-1)
    const isCrash = isKillByFault(event) || (event.kind === 'process.exit' && event.cause === 'crash')
    if (isCrash) return this.#findInterrupted(own, seq) ?? last
    if (event.kind !== 'process.breakpoint') return last === undefined ? undefined : this.#originOf(last)
    return own.find((step) => steps[step]!.events === steps[last!]!.events && steps[step]!.line === event.line) ?? last
  }

  /** [DB10] The step of a visit to a line; undefined if it was not recorded. */
  entryAt({ process, file, line, t }: LineVisit): number | undefined {
    const { steps, calls, sources } = this.recording
    const isThere = ({ call, ...step }: Recording['steps'][number]): boolean =>
      step.kind === 'line' &&
      step.line === line &&
      (process === '' || calls[call]!.process === process) &&
      sources[calls[call]!.source]!.path === file
    const last = steps.findLast((step) => step.t <= t && isThere(step))
    // A statement of several lines comes back to its first, and a loop may not have waited between its rounds.
    return last && steps.findIndex((step) => step.t === last.t && isThere(step))
  }

  /** [DB11] Of a process's steps, the latest line that was still under way at its crash, and did not just wait for work. */
  #findInterrupted(own: number[], seq: number): number | undefined {
    const { steps, calls, sources } = this.recording
    const { process } = this.#events[seq]!
    const started = this.#events
      .slice(0, seq)
      .findLast((one) => one.kind === 'process.start' && one.process === process)
    const texts = sources.map(({ text }) => text.split('\n'))
    const latest = new Map(own.map((step) => [steps[step]!.call, step]))
    return own.findLast((step) => {
      const { call, kind, line, events } = steps[step]!
      const isOpen = kind === 'line' && latest.get(call) === step && events > (started?.seq ?? 0)
      const isInnermost = this.childrenOf(step).every((frame) => calls[frame.call]!.process !== process)
      const { name, source } = calls[call]!
      // The end of a module or a class is not recorded.
      return isOpen && isInnermost && name !== '<module>' && !isIdleLine(texts[source]![line - 1] ?? '')
    })
  }

  /** Where a handler has failed or looped, or else the first line of its main function. */
  entryOfCause(cause: Cause): number | undefined {
    const frames = this.#byCause.get(cause) ?? []
    const outcomes = frames.map(({ steps }) => steps.findLast((step) => this.recording.steps[step]!.kind !== 'line'))
    const raised = outcomes.find((step) => step !== undefined && this.recording.steps[step]!.kind !== 'return')
    if (raised !== undefined) return this.#originOf(raised)
    return frames.toSorted((a, b) => b.steps.length - a.steps.length)[0]?.steps[0]
  }

  /** Follows an exception back to the step that first raised it. */
  #originOf(step: number): number {
    const { steps } = this.recording
    const { kind, result } = steps[step]!
    if (kind !== 'raise') return step
    const own = this.frameOf(step).steps
    const before = own[own.indexOf(step) - 1]
    const called = before === undefined ? undefined : this.childrenOf(before).findLast(({ cause }) => !cause)
    // The lines of `except`, `finally` and `with` run after the exception.
    const inner = called?.steps.findLast((one) => steps[one]!.kind !== 'line')
    return inner !== undefined && steps[inner]!.result === result ? this.#originOf(inner) : step
  }
}
