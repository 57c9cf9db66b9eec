import type { FaultScope, FaultSpec } from '../../contract/faults.ts'
import type { Injected, PlannedRequest, Trial } from '../../contract/swarm.ts'
import { MS, SECOND, type Ns } from '../../lib/time.ts'
import type { Action, Link } from './action.ts'

/** The pause after a response, in which the work that it has left behind can end. */
const PAUSE = SECOND / 2
/** Longer than the quick retries of a client library. */
export const OUTAGE = 5 * SECOND

/** Writes a trial, one action after the other. */
export class Plan {
  readonly #faults: Injected[] = []
  readonly #requests: PlannedRequest[] = []
  #now: Ns = PAUSE
  #round = 1

  /** Sends what an action needs. */
  prepare({ needs }: Action): this {
    for (const need of needs) this.send(need)
    return this
  }

  /** Sends a request, or several copies of it at once, and waits for as long as it usually takes. */
  send({ request, of, takes }: Action, copies = 1): this {
    const planned = { at: this.#now, request, ...(of && { of: { step: of.step, round: this.#round } }) }
    this.#requests.push(...Array.from({ length: copies }, () => planned))
    return this.wait(takes + PAUSE)
  }

  /** From now on, writes have new values. */
  nextRound(): this {
    this.#round++
    return this
  }

  wait(time: Ns): this {
    this.#now += time
    return this
  }

  inject(spec: FaultSpec, { from, to }: Pick<FaultScope, 'from' | 'to'>, time: Ns, at = this.#now): this {
    const id = `fault-${this.#faults.length + 1}`
    const scope = { ...(from && { from }), ...(to && { to }), duration: time / MS }
    this.#faults.push({ at, kind: 'fault', id, command: { type: 'arm', id, spec, scope } })
    return this
  }

  /** Takes over faults whose times count from now. */
  add(faults: Injected[]): this {
    this.#faults.push(...faults.map((fault) => ({ ...fault, at: this.#now + fault.at })))
    return this
  }

  /** `rest`: how long the run goes on after its last request or fault. */
  trial(rest: Ns): Trial {
    return { faults: [...this.#faults], requests: [...this.#requests], rest }
  }
}

/** A pod is restarted by its kubelet. */
export const createCrashInjection = (process: string, at: Ns, isPod: boolean): Injected => ({
  at,
  kind: 'crash',
  id: 'crash',
  process,
  restartAfter: isPod ? 0 : SECOND / 2,
})

/** An action while one link has a fault. */
export const duringFault = (action: Action, link: Partial<Link>, spec: FaultSpec = { type: 'down' }): Plan =>
  new Plan()
    .prepare(action)
    .inject(spec, link, OUTAGE + action.takes)
    .send(action)

/** What a service loses at a failure point. */
export const DISK = 'the disk'

/** The scope of a trial's first fault. */
export function getFaultedLink({ faults: [first] }: Trial): Link {
  const { from = '', to = '' } = first?.kind === 'fault' ? first.command.scope : { to: first?.process }
  return first?.kind === 'fault' && first.command.spec.type === 'call_error' ? { from: to, to: DISK } : { from, to }
}
