import type { LabEvent } from '../../contract/events.ts'
import { LIMITS } from '../../contract/limits.ts'
import { msToNs, SECOND, type Ns } from '../../lib/time.ts'
import { CheckMistake, WorldEnded, type RequestOf } from './judge-protocol.ts'
import { runWorld, type LabWorld } from './advance-time.ts'
import { LongBodies } from './long-bodies.ts'

/** The answer to one request in the form for the check. */
interface Answered {
  status: number
  headers: [string, string][]
  text: string
  /** Virtual ns. */
  elapsed: Ns
  error: string
  seq: number
}

type Request = Pick<RequestOf<'send'>, 'method' | 'url' | 'headers' | 'body' | 'timeout'>

export type Outcome = Extract<LabEvent, { kind: 'http.response' | 'http.failed' | 'client.failed' }>
export const isOutcome = (event: LabEvent): event is Outcome =>
  event.kind === 'http.response' || event.kind === 'http.failed' || event.kind === 'client.failed'

/** How much longer than its own timeout to wait for a request. The kernel ends it exactly at the timeout. */
const GRACE = msToNs(1)

/** Sends the requests of one check, and lets time pass until they are answered. */
export class RequestSender {
  readonly longBodies = new LongBodies()
  readonly #world: LabWorld
  readonly #name: string
  readonly #outcomes = new Map<string, Outcome>()
  #next = 1
  /** The requests for which `drain` waits. */
  readonly #awaited = new Set<string>()

  /** Complete answers whose text is cut in the log. They are kept until the check has them. */
  readonly #whole = new Map<string, string>()
  /** The number of characters in the answers to the current requests. */
  #size = 0

  /** `name` is the prefix of its request ids. */
  constructor(world: LabWorld, name = 'check') {
    this.#world = world
    this.#name = name
    world.hearBodies?.((request, text) => {
      this.#whole.set(request, text)
      this.longBodies.keep(request, text)
      this.#size += text.length
    })
  }

  /** Called for each event as it is logged. */
  onEvent(event: LabEvent): void {
    if (!isOutcome(event) || event.request === undefined) return
    this.#outcomes.set(event.request, event)
    this.#awaited.delete(event.request)
    if (event.kind === 'http.response' && !this.#whole.has(event.request)) this.#size += event.body.text.length
  }

  async send(request: RequestOf<'send'>): Promise<Answered[]> {
    const start = this.#world.now
    this.#size = 0
    const every = Math.round(request.every * SECOND)
    if (request.times === null && every === 0) throw new CheckMistake('load(every=...) must be more than 0 seconds')
    const times = request.times ?? Math.ceil((request.seconds * SECOND) / every)
    const sent: { id: string; at: Ns }[] = []
    for (let i = 0; i < times; i++) {
      await this.#runTo(start + i * every)
      sent.push(this.#dispatch(request))
    }
    await this.#runTo(start + Math.round(request.seconds * SECOND))
    return this.#answers(sent, request)
  }

  /** Sends different requests at one instant. */
  sendAtOnce(requests: Request[]): Promise<Answered[]> {
    this.#size = 0
    const sent = requests.map((request) => this.#dispatch(request))
    return this.#answers(sent, { timeout: Math.max(0, ...requests.map(({ timeout }) => timeout)) })
  }

  /** Sends a request whose outcome the check reads from the log. */
  sendAndForget(request: RequestOf<'dispatch'>): void {
    const { id } = this.#dispatch(request)
    if (request.isAwaited) this.#awaited.add(id)
  }

  /** Waits for those requests, and returns whether all have an outcome. */
  async drain(seconds: number): Promise<boolean> {
    const limit = this.#world.now + Math.round(seconds * SECOND)
    const isDrained = await runWorld(this.#world, limit, () => this.#awaited.size === 0)
    this.#whole.clear()
    return isDrained
  }

  /** Sends a request at a steady rate, for as long as `goesOn` says so before each. */
  async sendWhile(request: Request & { every: number }, goesOn: () => boolean): Promise<Answered[]> {
    this.#size = 0
    const every = Math.round(request.every * SECOND)
    if (every === 0) throw new CheckMistake('deploy(every=...) must be more than 0 seconds')
    const sent: { id: string; at: Ns }[] = []
    while (goesOn()) {
      sent.push(this.#dispatch(request))
      await this.#runTo(this.#world.now + every)
    }
    return this.#answers(sent, request)
  }

  async #answers(sent: { id: string; at: Ns }[], { timeout }: Pick<Request, 'timeout'>): Promise<Answered[]> {
    await this.#settle(sent, msToNs(timeout * 1000))
    this.#refuseTooMuch()
    return sent.map((one) => this.#answer(one))
  }

  #dispatch({ method, url, headers, body, timeout }: Request): { id: string; at: Ns } {
    const id = `${this.#name}-${this.#next++}`
    this.#world.apply({ type: 'http', request: { id, method, url, headers, body, timeout: timeout * 1000 } })
    // The request was refused at once because its URL is invalid. Without this error, a check that expects a failure
    // would pass for no reason.
    const refused = this.#outcomes.get(id)
    if (refused?.kind === 'client.failed') throw new CheckMistake(refused.error)
    return { id, at: this.#world.now }
  }

  async #runTo(t: Ns): Promise<void> {
    if (t > this.#world.now) await this.#world.runUntil(t)
    if (this.#world.ended) throw new WorldEnded(this.#world.ended.detail)
    this.#refuseTooMuch()
  }

  #refuseTooMuch(): void {
    if (this.#size <= LIMITS.answers) return
    throw new CheckMistake(
      `the responses to one call exceed ${LIMITS.answers / 1e6} million characters, which is more than a check can store: send fewer requests at once, or request shorter responses`,
    )
  }

  async #settle(sent: { id: string; at: Ns }[], timeout: Ns): Promise<void> {
    let open = sent.filter((one) => !this.#outcomes.has(one.id))
    const answered = (): boolean => {
      // The oldest request is usually answered first. Until then the others need not be checked.
      while (open.length > 0 && this.#outcomes.has(open[0]!.id)) open.shift()
      return open.length === 0
    }
    if (sent.length === 0 || (await runWorld(this.#world, sent.at(-1)!.at + timeout + GRACE, answered))) return
    if (this.#world.ended) throw new WorldEnded(this.#world.ended.detail)
    throw new Error(`the kernel left ${open.length} requests without an outcome, the first ${open[0]!.id}`)
  }

  #answer({ id, at }: { id: string; at: Ns }): Answered {
    const outcome = this.#outcomes.get(id)!
    const common = { elapsed: outcome.t - at, seq: outcome.seq }
    if (outcome.kind !== 'http.response') return { ...common, status: 0, headers: [], text: '', error: outcome.error }
    const { status, headers, body } = outcome
    const text = this.#whole.get(id) ?? body.text
    this.#whole.delete(id)
    return { ...common, status, headers, text, error: '' }
  }
}
