import type { LabEvent } from '../../contract/events.ts'
import type { Ns } from '../../lib/time.ts'
import type { LabWorld } from './advance-time.ts'
import type { RequestOf } from './judge-protocol.ts'
import { isOutcome } from './request-sender.ts'

type Headers = [string, string][]

/** A request with its outcome, as python/faultline/lab/history.py reads it. */
interface Exchange {
  /** `seq` of its first event, and of that of the request during which a service sent it. */
  id: number
  cause: number | null
  from: string
  to: string
  /** The replica that it reached. */
  process: string
  method: string
  url: string
  sent: Ns
  requestHeaders: Headers
  requestText: string
  isPending: boolean
  isCut: boolean
  status: number
  headers: Headers
  text: string
  elapsed: Ns
  error: string
  seq: number
}

/** A time during which a fault was active, or a service had been stopped. */
interface Disturbance {
  type: string
  from: string | null
  to: string | null
  start: Ns
  end: Ns | null
}

/** The log keeps this much of a body. */
const LOGGED_BYTES = 16 * 1024

/** [G50] Reads a world's log as requests and disturbances. Each event is read once, however often it is asked. */
export class History {
  readonly #world: LabWorld
  readonly #exchanges: Exchange[] = []
  /** By the id of a command, or by the number of an exchange between services. */
  readonly #byKey = new Map<string | number, Exchange>()
  readonly #arrivals = new Map<number, { t: Ns; id: number }[]>()
  readonly #disturbances: Disturbance[] = []
  readonly #faults = new Map<string, Disturbance>()
  readonly #outages = new Map<string, Disturbance>()
  readonly #services = new Map<string, string>()
  #read = 0

  constructor(world: LabWorld) {
    this.#world = world
  }

  /** `from`: null stands for any service. */
  exchanges({ from, route }: RequestOf<'exchanges'>): Exchange[] {
    this.#catchUp()
    const pattern = new RegExp(`^(?:${route})$`)
    return this.#exchanges
      .filter((one) => (from === null ? one.from !== 'client' : one.from === from))
      .filter(({ method, url }) => pattern.test(`${method} ${pathOf(url)}`))
      .map((one) => (one.isPending ? { ...one, elapsed: this.#world.now - one.sent } : one))
  }

  disturbances(): Disturbance[] {
    this.#catchUp()
    return this.#disturbances
  }

  #catchUp(): void {
    const { events } = this.#world.log
    for (; this.#read < events.length; this.#read++) {
      this.#readTraffic(events[this.#read]!)
      this.#readDisturbance(events[this.#read]!)
    }
  }

  #serviceOf(name: string): string {
    return this.#services.get(name) ?? name
  }

  #readTraffic(event: LabEvent): void {
    if (event.kind === 'command' && event.command.type === 'http') {
      const { id, method, url, headers = [], body = '' } = event.command.request
      const to = this.#serviceOf(URL.parse(url)?.hostname ?? '')
      const request = { method, url, sent: event.t, requestHeaders: headers, requestText: body }
      this.#open(id, event.seq, { from: 'client', to, cause: null, ...request })
    } else if (event.kind === 'http.request') {
      const { method, path, sent, headers, body, conn, t } = event
      const [from, to] = [this.#serviceOf(event.from), this.#serviceOf(event.to)]
      const [workConn = -1, workTime = 0] = event.aside?.work ?? []
      const cause = this.#arrivals.get(workConn)?.findLast((arrival) => arrival.t <= workTime)?.id ?? null
      const request = { method, url: `http://${to}${path}`, sent, requestHeaders: headers, requestText: body.text }
      const key = event.request ?? event.exchange
      const exchange = this.#byKey.get(key) ?? this.#open(key, event.seq, { from, to, cause, ...request })
      exchange.process = event.to
      if (!this.#arrivals.has(conn)) this.#arrivals.set(conn, [])
      this.#arrivals.get(conn)!.push({ t, id: exchange.id })
    } else if (isOutcome(event)) {
      const exchange = this.#byKey.get(
        event.kind === 'client.failed' ? event.request : (event.request ?? event.exchange),
      )
      if (!exchange?.isPending) return
      Object.assign(exchange, { isPending: false, seq: event.seq, elapsed: event.t - exchange.sent })
      if (event.kind !== 'http.response') exchange.error = event.error
      else {
        const { status, headers, body } = event
        Object.assign(exchange, { status, headers, text: body.text, isCut: body.size > LOGGED_BYTES, error: '' })
      }
    }
  }

  #open(
    key: string | number,
    seq: number,
    request: Pick<Exchange, 'from' | 'to' | 'cause' | 'method' | 'url' | 'sent' | 'requestHeaders' | 'requestText'>,
  ): Exchange {
    const outcome = { isPending: true, isCut: false, status: 0, headers: [], text: '', elapsed: 0 }
    const exchange = { id: seq, seq, process: '', error: 'still waiting', ...request, ...outcome }
    this.#exchanges.push(exchange)
    this.#byKey.set(key, exchange)
    return exchange
  }

  #readDisturbance(event: LabEvent): void {
    const begin = (type: string, from: string | null, to: string | null): Disturbance => {
      this.#disturbances.push({ type, from, to: to && this.#serviceOf(to), start: event.t, end: null })
      return this.#disturbances.at(-1)!
    }
    const end = (one: Disturbance | undefined): void => void (one && (one.end = event.t))
    switch (event.kind) {
      case 'fault.arm':
        this.#faults.set(event.id, begin(event.spec.type, event.scope.from ?? null, event.scope.to ?? null))
        return
      case 'fault.clear':
        return end(this.#faults.get(event.id))
      case 'command':
        // A service turns callers away from the signal on.
        if (event.command.type === 'stop') end(begin('stop', null, event.command.process))
        return
      case 'process.exit': {
        // A service that ends by itself has no excuse.
        if (event.cause !== 'crash' && event.cause !== 'stop') return void this.#outages.delete(event.process)
        const outage = begin(event.cause, null, event.process)
        const signal = this.#disturbances.findLast((one) => one !== outage && one.to === outage.to)
        if (signal?.type === 'stop' && signal.start === signal.end) outage.start = signal.start
        this.#outages.set(event.process, outage)
        // A pod or a function's environment does not come back under its name.
        if (!this.#world.processes().includes(event.process)) end(outage)
        return
      }
      case 'process.start':
        this.#services.set(event.process, event.service)
        return end(this.#outages.get(event.process))
      case 'process.ready':
        return end(this.#outages.get(event.process))
    }
  }
}

/** Without the query, and not normalised. */
export const pathOf = (url: string): string => url.replace(/^\w+:\/\/[^/?]*|\?.*/gs, '') || '/'
