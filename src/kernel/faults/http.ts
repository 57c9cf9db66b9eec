import type { FaultSpec, SpecOf } from '../../contract/faults.ts'
import { REASON_PHRASES } from '../../contract/reason-phrases.ts'
import { msToNs } from '../../lib/time.ts'
import { emit, schedule, type Kernel } from '../kernel.ts'
import type { Conn, Exchange } from '../net/connection-state.ts'
import type { FaultState } from '../state.ts'
import { asideOfHit } from '../work-attribution.ts'
import { shouldInject } from './probability.ts'
import { onLink } from './scope.ts'
import { hasQueue, hasRoom, type Throttle } from './throttle.ts'

type HttpSpec = Extract<FaultSpec, { type: 'http_abort' | 'http_delay' | 'duplicate' | 'reorder' | 'throttle' }>
type HttpFault = FaultState & { spec: HttpSpec }

const TYPES: ReadonlySet<string> = new Set(['http_abort', 'http_delay', 'duplicate', 'reorder', 'throttle'])
const isHttp = (fault: FaultState): fault is HttpFault => TYPES.has(fault.spec.type)

/** How long (ms) a reordered request waits at most if no other overtakes it. */
const OVERTAKEN_WITHIN = 1000

/** Whether a proxy stands in front of this connection's server, because an http fault may affect its requests. */
export function isProxied(k: Kernel, conn: Conn): boolean {
  if (k.state.faults.length === 0 || conn.loopback || conn.copyOf !== null) return false
  return k.state.faults.some((fault) => isHttp(fault) && onLink(fault, conn))
}

/** `hold`: the request waits at the gate until a fault lets it through (see http-tap.ts). */
type Ruling = 'pass' | 'hold'

/**
 * Asks the http faults, in their order, what happens to a request whose head has arrived. A request that one fault held
 * is judged again when it is released; only the faults after that one are asked then. `token` belongs to the gate at
 * which the request would wait.
 */
export function decideHttpFault(k: Kernel, conn: Conn, exchange: Exchange, token: number): Ruling {
  for (const fault of k.state.faults) {
    if (!isHttp(fault) || fault.arming <= exchange.asked || !onLink(fault, conn)) continue
    exchange.asked = fault.arming
    if (rule(k, fault, conn, exchange, token) === 'hold') return 'hold'
    if (exchange.abort) return 'pass'
  }
  return 'pass'
}

function rule(k: Kernel, fault: HttpFault, conn: Conn, exchange: Exchange, token: number): Ruling {
  const { spec, scope } = fault
  const of = { conn, exchange, token }
  // Requests for other paths are not affected themselves, but they can overtake affected ones.
  const wanted = spec.path === undefined || exchange.path.startsWith(spec.path)
  if (!wanted && spec.type !== 'reorder') return 'pass'
  if (spec.type === 'throttle') return throttle(k, fault as Throttle, of)
  const percent = spec.type === 'http_abort' || spec.type === 'http_delay' ? (spec.percentage ?? 100) : spec.percent
  const correlation = 'correlation' in spec ? spec.correlation : undefined
  const touched = wanted && shouldInject(k, fault, exchange.id, (scope.toxicity ?? 1) * (percent / 100), correlation)
  if (spec.type === 'reorder') return reorder(k, fault as HttpFault & { spec: SpecOf<'reorder'> }, of, touched)
  if (!touched) return 'pass'
  if (spec.type === 'http_abort') {
    tell(k, fault, of, `answered ${spec.httpStatus}`)
    exchange.abort = { fault: fault.id, status: spec.httpStatus, why: 'fault filter abort' }
    if (spec.json !== undefined) exchange.abort.json = spec.json
    return 'pass'
  }
  if (spec.type === 'http_delay') {
    tell(k, fault, of, `held ${spec.fixedDelay} ms`)
    if (spec.fixedDelay === 0) return 'pass'
    open(k, of, spec.fixedDelay)
    return 'hold'
  }
  tell(k, fault, of, 'sent again')
  exchange.copies.push({ fault: fault.id, delay: spec.delay ?? 0 })
  return 'pass'
}

interface Of {
  conn: Conn
  exchange: Exchange
  token: number
}

/** [F15] Holds some requests at the gate until enough others have passed them. */
function reorder(k: Kernel, fault: HttpFault & { spec: SpecOf<'reorder'> }, of: Of, touched: boolean): Ruling {
  const { gap = 1, delay = OVERTAKEN_WITHIN } = fault.spec
  if (touched) {
    tell(k, fault, of, 'overtaken')
    fault.requests.push({ conn: of.conn.id, token: of.token, left: gap })
    open(k, of, delay)
    return 'hold'
  }
  for (const held of fault.requests) {
    if (k.state.conns.get(held.conn)?.ends[1].name !== of.conn.ends[1].name) continue
    // The gate opens after the request that overtakes, which is forwarded at this very instant.
    if (--held.left === 0) schedule(k, k.state.now, { kind: 'gate', conn: held.conn, token: held.token })
  }
  fault.requests = fault.requests.filter((held) => held.left > 0)
  return 'pass'
}

/**
 * [F16] Limits the number of requests that a process handles at once. Some more may wait, and the others are refused.
 */
function throttle(k: Kernel, fault: Throttle, of: Of): Ruling {
  const process = of.conn.ends[1].name
  const { httpStatus = 429 } = fault.spec
  if (hasRoom(k, fault, process)) {
    of.exchange.slots.push(fault.arming)
    return 'pass'
  }
  if (hasQueue(k, fault, process)) {
    tell(k, fault, of, 'queued')
    fault.requests.push({ conn: of.conn.id, token: of.token, left: 0 })
    return 'hold'
  }
  tell(k, fault, of, `answered ${httpStatus}`)
  of.exchange.abort = { fault: fault.id, status: httpStatus, why: 'too many requests at once' }
  return 'pass'
}

const tell = (k: Kernel, fault: FaultState, { conn, exchange }: Of, effect: string): void =>
  emit(k, 'fault.hit', conn.ends[0].name, {
    id: fault.id,
    conn: conn.id,
    exchange: exchange.id,
    effect,
    aside: asideOfHit(conn, exchange.work),
  })

const open = (k: Kernel, { conn, token }: Of, ms: number): void => {
  schedule(k, k.state.now + msToNs(ms), { kind: 'gate', conn: conn.id, token })
}

/** The proxy's own response, as Envoy words it unless the fault has a body. */
export function buildAbortResponse(
  exchange: Exchange,
  { fault, status, why, json }: NonNullable<Exchange['abort']>,
): Uint8Array {
  const bodiless = status === 204 || status === 304
  const [type, body] = json === undefined ? ['text/plain', why] : ['application/json', json]
  const encoder = new TextEncoder()
  const head = [
    `HTTP/1.1 ${status} ${REASON_PHRASES[status] ?? 'Fault'}`,
    ...(bodiless ? [] : [`content-type: ${type}`, `content-length: ${encoder.encode(body).length}`]),
    `x-faultline-fault: ${fault.replace(/[^\x20-\x7e]/g, '?')}`,
  ]
  return encoder.encode(`${head.join('\r\n')}\r\n\r\n${bodiless || exchange.method === 'HEAD' ? '' : body}`)
}
