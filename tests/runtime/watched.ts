import type { EventKind, EventOf, LabEvent } from '../../src/contract/events.ts'
import type { ClockState, Run, RunListener, RunSummary, SandboxRuntime } from '../../src/contract/runtime.ts'
import type { RunRequest } from '../../src/contract/run.ts'
import type { SocketNews } from '../../src/contract/sockets.ts'
import type { OutsideWorld } from '../../src/contract/outside-world.ts'

let runs = 0
/** Returns a run id that no other run of this page has. */
export const fresh = (): string => `conformance-${++runs}`

/** A run with events that can be awaited. */
export class Watched {
  readonly events: LabEvent[] = []
  readonly clocks: ClockState[] = []
  readonly news: { socket: number; news: SocketNews }[] = []
  summary: RunSummary | null = null
  /**
   * For each return to an earlier moment: the number of events in the log at that moment, and the number received
   * before.
   */
  readonly returns: { events: number; told: number }[] = []
  run!: Run
  #waiting: { met(): boolean; resolve(): void }[] = []

  static async start(runtime: SandboxRuntime, request: RunRequest, world?: OutsideWorld): Promise<Watched> {
    const watched = new Watched()
    watched.run = await runtime.start(request, watched.listener(), world)
    return watched
  }

  listener(): RunListener {
    return {
      events: (events) => {
        this.events.push(...events)
        this.#look()
      },
      clock: (clock) => {
        this.clocks.push(clock)
        this.#look()
      },
      socket: (socket, news) => {
        this.news.push({ socket, news })
        this.#look()
      },
      returned: (events) => {
        this.returns.push({ events, told: this.events.length })
        this.#look()
      },
      ended: (summary) => {
        this.summary = summary
        this.#look()
      },
    }
  }

  until(met: () => boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      if (met()) return resolve()
      this.#waiting.push({ met, resolve })
      if (this.summary) reject(new Error(`the run has ended: ${this.summary.reason} ${this.summary.detail}`))
    })
  }

  has(kind: EventKind, process?: string): boolean {
    return this.events.some((event) => event.kind === kind && (process === undefined || event.process === process))
  }

  find<K extends EventKind>(kind: K, fits: (event: EventOf<K>) => boolean = () => true): EventOf<K> | undefined {
    return this.events.find((event): event is EventOf<K> => event.kind === kind && fits(event as EventOf<K>))
  }

  answer(request: string): EventOf<'http.response'> | undefined {
    return this.find('http.response', (event) => event.request === request)
  }

  /**
   * Whether this request has a response and nothing is left to happen. A clock message from before the response does
   * not count.
   */
  isDoneWith(request: string): boolean {
    const answer = this.answer(request)
    const clock = this.clocks.at(-1)
    return answer !== undefined && clock !== undefined && clock.idle && clock.now >= answer.t
  }

  #look(): void {
    this.#waiting = this.#waiting.filter((one) => {
      if (one.met()) {
        one.resolve()
        return false
      }
      return true
    })
  }
}

/** Replays a stopped run from its beginning, up to the very step after which it was stopped. Returns the hash. */
export async function replay(runtime: SandboxRuntime, request: RunRequest, stopped: RunSummary): Promise<string> {
  const limits = { ...request.limits, virtualTime: stopped.virtualNs, stoppedAfter: stopped.events - 1 }
  const again = await Watched.start(runtime, { ...request, runId: fresh(), commands: stopped.commands, limits })
  again.run.pace({ mode: 'finish' })
  await again.until(() => again.summary !== null)
  return again.summary!.hash
}

export function expect(condition: unknown, message: string): asserts condition {
  if (!condition) throw new Error(message)
}
