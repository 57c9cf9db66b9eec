import type { LabEvent } from '../../contract/events.ts'
import { describeEvent } from '../../views/reducers/describe.ts'
import { faultText, scopeText } from '../../views/reducers/fault-text.ts'
import { countText } from '../../views/reducers/units.ts'
import { summariseChecks } from '../shared/stores/progress/check-summary.ts'
import type { ChecksState } from '../lab/stores/checks.ts'

/** A request that the learner has sent, or a burst of them. */
interface Sent {
  /** Its method and path. */
  name: string
  /** Each request's status, or why it has none, by its id. Null while it waits. */
  outcomes: Map<string, number | string | null>
}

/** The most sentences in one announcement. */
const MAX_SENTENCES = 4
/** The same news of a service is not repeated within this time (ms), because it may be crashing in a loop. */
const QUIET = 10_000

const EXITS = { crash: 'crashed', stop: 'stopped', limit: 'hit a limit', exit: 'exited', error: 'failed' }

/**
 * [U43] Picks from a run's log what a screen reader should say: the outcomes of the learner's own requests, services
 * that come and go, faults and alerts. All other traffic is left to the panels.
 */
export class LabAnnouncer {
  readonly #sent = new Map<string, Sent>()
  readonly #faults = new Map<string, string>()
  readonly #services = new Map<string, string>()
  readonly #saidAt = new Map<string, number>()
  #sentences: string[] = []

  read(event: LabEvent): void {
    switch (event.kind) {
      case 'command':
        if (event.command.type === 'http') this.#send(event.command.request)
        return
      case 'http.response':
        return this.#settle(event.request, event.status)
      case 'http.failed':
      case 'client.failed':
        return this.#settle(event.request, event.error)
      case 'process.ready': {
        const hasCrashed = this.#services.get(event.process)?.startsWith(EXITS.crash)
        return void this.#services.set(event.process, hasCrashed ? 'crashed and restarted' : 'came up')
      }
      case 'process.exit':
        return void this.#services.set(event.process, EXITS[event.cause])
      case 'cluster.rollout':
        return void this.#sentences.push(`The ${describeEvent(event)}.`)
      case 'fault.arm': {
        const fault = `${faultText(event.spec)}, ${scopeText(event.scope, event.spec.type)}`
        this.#faults.set(event.id, fault)
        return void this.#sentences.push(`Fault injected: ${fault}.`)
      }
      case 'fault.clear':
        return void this.#sentences.push(`Fault cleared: ${this.#faults.get(event.id) ?? event.id}.`)
      case 'alert.firing':
        return void this.#sentences.push(`Alert firing: ${event.alert}.`)
      default:
    }
  }

  /** Returns the news since the last call; '' if there is none. `now`: wall time in ms. */
  take(now: number): string {
    const ofServices = [...Map.groupBy(this.#services, ([, what]) => what)]
      .map(([what, all]) => `${namesText(all.map(([name]) => name))} ${what}.`)
      .filter((sentence) => now - (this.#saidAt.get(sentence) ?? -Infinity) >= QUIET)
    for (const sentence of ofServices) this.#saidAt.set(sentence, now)
    const answered = [...this.#sent].filter(([, { outcomes }]) => ![...outcomes.values()].includes(null))
    for (const [id] of answered) this.#sent.delete(id)
    const all = [...new Set([...answered.map(([, sent]) => outcomeText(sent)), ...this.#sentences, ...ofServices])]
    this.#sentences = []
    this.#services.clear()
    const more = all.length > MAX_SENTENCES ? [`The Events panel has ${all.length - MAX_SENTENCES} more.`] : []
    return [...all.slice(0, MAX_SENTENCES), ...more].join(' ')
  }

  #send({ id, method, url }: { id: string; method: string; url: string }): void {
    const sent = this.#sent.get(burstOf(id)) ?? {
      name: `${method} ${URL.parse(url)?.pathname ?? url}`,
      outcomes: new Map(),
    }
    sent.outcomes.set(id, null)
    this.#sent.set(burstOf(id), sent)
  }

  #settle(id: string | undefined, outcome: number | string): void {
    if (id === undefined) return
    const outcomes = this.#sent.get(burstOf(id))?.outcomes
    if (outcomes?.get(id) === null) outcomes.set(id, outcome)
  }
}

/** The further requests of a burst have the ids `ID+1`, `ID+2` and so on. */
const burstOf = (id: string): string => id.replace(/\+\d+$/, '')

const namesText = (names: string[]): string =>
  names.length > 3 ? countText(names.length, 'service') : new Intl.ListFormat('en-GB').format(names)

function outcomeText({ name, outcomes }: Sent): string {
  const all = [...outcomes.values()]
  if (all.length === 1)
    return typeof all[0] === 'number' ? `Status ${all[0]} for ${name}.` : `No response to ${name}: ${all[0]}.`
  const kinds = Map.groupBy(all, (one) => (typeof one === 'number' ? `status ${one}` : 'nothing'))
  return `${name}, ${all.length} times: ${[...kinds].map(([kind, its]) => `${its.length} got ${kind}`).join(', ')}.`
}

/** Says what the checks are doing, or what they have found. */
export function checkNews({ status, results, verdict }: Pick<ChecksState, 'status' | 'results' | 'verdict'>): string {
  if (status === 'idle') return ''
  if (status === 'running') return 'Checking your code.'
  if (status === 'interrupted') return 'Your edit stopped the checks.'
  if (status !== 'done' || results.length === 0) return 'No check result. The Checks panel says why.'
  const checks = summariseChecks(results)
  const passed = checks.filter(({ outcome }) => outcome === 'passed').length
  const score = verdict === null ? '' : ` Points: ${verdict.points} out of ${verdict.pointsMax}.`
  return `Check result: passed ${passed}, failed ${checks.length - passed}.${score}`
}
