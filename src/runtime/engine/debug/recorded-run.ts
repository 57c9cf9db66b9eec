import type { RecorderPlan } from '../../../contract/process.ts'
import type { Probe, ProbeResult, Recording, RecordRequest } from '../../../contract/recording.ts'
import { readNote } from './notes.ts'
import { RecordingBuilder, type Origin } from './recording-builder.ts'
import { replayProcess, type ReplayDeps } from './replay-process.ts'
import { makeTape, type CreateWorld, type TapeProcess, type Tape } from './tape.ts'
import { groupBy } from '../../../lib/group-by.ts'

/** A recording, with what is needed to evaluate expressions in it. */
export class RecordedRun {
  readonly recording: Recording
  readonly #request: RecordRequest
  readonly #tape: Tape
  readonly #origins: Origin[]

  private constructor(request: RecordRequest, tape: Tape, builder: RecordingBuilder) {
    this.#request = request
    this.#tape = tape
    ;({ recording: this.recording, origins: this.#origins } = builder.finish(tape))
  }

  /** [DB1] Returns null if it was cancelled. */
  static async make(request: RecordRequest, createWorld: CreateWorld, deps: ReplayDeps): Promise<RecordedRun | null> {
    const tape = await makeTape(request, createWorld, deps.isCancelled)
    if (tape === null) return null
    const builder = new RecordingBuilder()
    for (const life of tape.lives) await replayProcess({ tape, life, request }, deps, builder.listenerFor(life))
    return deps.isCancelled() ? null : new RecordedRun(request, tape, builder)
  }

  /** The hash of a log does not cover the code, so the files are compared too. */
  isOf(request: RecordRequest): boolean {
    const keyOf = ({ hash, since, until, hidden, run }: RecordRequest): string =>
      JSON.stringify([hash, since, until, hidden, run.files])
    return keyOf(request) === keyOf(this.#request)
  }

  /** [DB5] Replays only the processes that have the step or the line, and only as far as is necessary. */
  async probe(probe: Probe, deps: ReplayDeps): Promise<ProbeResult> {
    const { steps, calls, sources } = this.recording
    const isProbed = (i: number): boolean =>
      'step' in probe
        ? i === probe.step
        : steps[i]!.line === probe.line && calls[steps[i]!.call]!.source === probe.source
    const probed: ProbeResult = { values: [], hasDiverged: false }
    const byLife = groupBy([...steps.keys()].filter(isProbed), (i) => this.#origins[i]!.life)
    for (const [life, indexes] of byLife) {
      const { expression } = probe
      const { path } = sources[calls[steps[indexes[0]!]!.call]!.source]!
      const file = [...life.sources].find(([, source]) => source.path === path)![0]
      const at = 'step' in probe ? { step: this.#origins[probe.step]!.number } : { file, line: probe.line }
      await this.#probeIn(life, indexes, { expression, ...at }, deps, probed)
    }
    probed.values.sort((a, b) => a.step - b.step)
    return probed
  }

  async #probeIn(
    life: TapeProcess,
    indexes: number[],
    probe: RecorderPlan['probe'],
    deps: ReplayDeps,
    probed: ProbeResult,
  ): Promise<void> {
    const { steps } = this.recording
    const waiting = groupBy(indexes, (i) => this.#origins[i]!.number)
    const last = steps[indexes.at(-1)!]!.t
    await replayProcess({ tape: this.#tape, life, request: this.#request, probe }, deps, ({ t }, outputs, isSame) => {
      for (const output of outputs) {
        const note = output.kind === 'recorded' ? readNote(output.note) : null
        if (note?.[0] !== 'value') continue
        const step = waiting.get(note[1])?.find((i) => steps[i]!.t === t)
        if (step !== undefined) probed.values.push({ step, value: note[2], isError: note[3] })
      }
      if (!isSame && 'line' in probe!) probed.hasDiverged = true
      return t <= last
    })
  }
}
