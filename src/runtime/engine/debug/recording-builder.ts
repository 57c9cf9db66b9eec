import type { ProcessOutput } from '../../../contract/process.ts'
import { RECORDING_LIMITS, type RecordedCall, type RecordedStep, type Recording } from '../../../contract/recording.ts'
import type { Ns } from '../../../lib/time.ts'
import { readNote } from './notes.ts'
import type { TapeProcess, Tape, TapeStep } from './tape.ts'

/** Where a step comes from: its process, and the number that the recorder gave it. */
export interface Origin {
  life: TapeProcess
  number: number
}

interface Call extends Omit<RecordedCall, 'caller'> {
  caller: Step | undefined
}
interface Step extends Omit<RecordedStep, 'call'> {
  call: Call
  order: number
  origin: Origin
}

/** Things by the recorder's number. A forked child continues the calls of its parent under their numbers. */
class Numbered<T> {
  readonly #items = new Map<string, T>()

  set(interpreter: number, number: number, item: T): void {
    this.#items.set(`${interpreter} ${number}`, item).set(String(number), item)
  }

  get(interpreter: number, number: number): T | undefined {
    return this.#items.get(`${interpreter} ${number}`) ?? this.#items.get(String(number))
  }
}

/** Joins the notes of all processes into one recording, in the order in which their lines ran. */
export class RecordingBuilder {
  readonly #sources: Recording['sources'] = []
  readonly #steps: Step[] = []
  readonly #gaps: Recording['gaps'] = []

  /** Returns the listener for the replay of one process. */
  listenerFor(life: TapeProcess): (turn: TapeStep, outputs: ProcessOutput[], isSame: boolean) => boolean {
    const [calls, steps] = [new Numbered<Call>(), new Numbered<Step>()]
    const process = life.spec.name
    const virtualTimes = new Map<Ns, Ns>()
    let count = 0
    return ({ given: [now], order, t, events }, outputs, isSame) => {
      virtualTimes.set(now, t)
      if (!isSame) return this.#endAt({ process, t, reason: 'diverged' })
      let sender: Step | undefined
      for (const output of outputs) {
        const sentOn = output.kind === 'send' ? life.conns.get(output.fd) : undefined
        if (sender && sentOn !== undefined) (sender.sends ??= []).push([sentOn, t])
        const note = output.kind === 'recorded' ? readNote(output.note) : null
        if (output.kind !== 'recorded' || note === null) continue
        const { interpreter, work } = output
        if (note[0] === 'sends') sender = steps.get(interpreter, note[1])
        else if (note[0] === 'hands') Object.assign(steps.get(interpreter, note[1]) ?? {}, { hands: note[2] })
        else if (note[0] === 'condition') Object.assign(steps.get(interpreter, note[1]) ?? {}, { condition: note[2] })
        else if (note[0] === 'call') {
          const [, number, caller, file, name] = note
          const source = life.sources.get(file)
          if (source)
            calls.set(interpreter, number, {
              process,
              name,
              source: this.#indexOf(source),
              caller: steps.get(interpreter, caller),
            })
        } else if (note[0] === 'step') {
          const [, number, ofCall, line, kind, changes, result] = note
          const call = calls.get(interpreter, ofCall)
          if (call === undefined) continue
          const step: Step = {
            call,
            line,
            kind,
            t,
            events,
            changes: Object.entries(changes),
            order,
            origin: { life, number },
          }
          const conn = work && life.conns.get(work.fd)
          if (conn !== undefined) step.work = [conn, virtualTimes.get(work!.at) ?? t]
          if (result !== null) step.result = result
          steps.set(interpreter, number, step)
          this.#steps.push(step)
          if (++count >= RECORDING_LIMITS.steps) return this.#endAt({ process, t, reason: 'limit' })
        }
      }
      return true
    }
  }

  #endAt(gap: Recording['gaps'][number]): false {
    this.#gaps.push(gap)
    return false
  }

  #indexOf(source: Recording['sources'][number]): number {
    const known = this.#sources.findIndex(({ path, text }) => path === source.path && text === source.text)
    return known >= 0 ? known : this.#sources.push(source) - 1
  }

  /** `origins`: of each step of the recording. */
  finish({ later }: Tape): { recording: Recording; origins: Origin[] } {
    const sorted = this.#steps.toSorted((a, b) => a.order - b.order)
    const stepIndex = new Map(sorted.map((step, i) => [step, i]))
    const calls = [...new Set(sorted.map(({ call }) => call))]
    const callIndex = new Map(calls.map((call, i) => [call, i]))
    return {
      recording: {
        sources: this.#sources,
        calls: calls.map(({ caller, ...call }) => ({ ...call, caller: (caller && stepIndex.get(caller)) ?? -1 })),
        steps: sorted.map(({ order: _order, origin: _origin, ...step }) => ({
          ...step,
          call: callIndex.get(step.call)!,
        })),
        later,
        gaps: this.#gaps,
      },
      origins: sorted.map(({ origin }) => origin),
    }
  }
}
