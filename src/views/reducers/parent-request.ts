import type { WorkedOn } from '../../contract/events.ts'
import type { Ns } from '../../lib/time.ts'

/**
 * The inbound exchanges of a process, to find the one on which it was working when it sent a request of its own. This
 * is known only if exactly one was open at that moment, or exactly one with the same trace id. The event of a request
 * is logged when it arrives, perhaps long after its caller's own exchange has ended, so recently ended ones are kept,
 * too.
 */
export interface Inbound {
  open: Map<number, Work>
  /** In the order in which they ended. */
  ended: EndedWork[]
  /** The end of the latest exchange that was dropped from `ended`. Before this time, the data is incomplete. */
  knownFrom: Ns
}

export interface Work {
  exchange: number
  from: Ns
  trace: string
}
interface EndedWork extends Work {
  until: Ns
}

const KEPT = 64

export const emptyInbound = (): Inbound => ({ open: new Map(), ended: [], knownFrom: -1 })

export function openInbound(inbound: Inbound, work: Work): void {
  inbound.open.set(work.exchange, work)
}

export function closeInbound(inbound: Inbound, exchange: number, until: Ns): void {
  const work = inbound.open.get(exchange)
  if (!work) return
  inbound.open.delete(exchange)
  const { ended } = inbound
  let place = ended.length
  while (place > 0 && ended[place - 1]!.until > until) place--
  ended.splice(place, 0, { ...work, until })
  if (ended.length > 2 * KEPT) {
    for (const old of ended.splice(0, KEPT)) inbound.knownFrom = Math.max(inbound.knownFrom, old.until)
  }
}

/** Ends all exchanges of a process that has ended. */
export function closeAllInbound(inbound: Inbound | undefined, at: Ns): void {
  if (inbound) for (const id of [...inbound.open.keys()]) closeInbound(inbound, id, at)
}

/** The only exchange that was open at `t`, or null if there were none or several. */
export function inboundAt(inbound: Inbound | undefined, t: Ns, trace: string): number | null {
  if (!inbound || t <= inbound.knownFrom) return null
  let found: number | null = null
  const isAnother = (work: Work): boolean => {
    if (work.from > t || (trace !== '' && work.trace !== '' && work.trace !== trace)) return false
    if (found !== null) return true
    found = work.exchange
    return false
  }
  for (const work of inbound.open.values()) if (isAnother(work)) return null
  for (let i = inbound.ended.length - 1; i >= 0 && inbound.ended[i]!.until >= t; i--)
    if (isAnother(inbound.ended[i]!)) return null
  return found
}

const TRACEPARENT = 'traceparent'

/** The trace id of a W3C traceparent header, or '' if there is none. */
export function parseTraceId(headers: [string, string][]): string {
  for (const [name, value] of headers)
    if (name.length === TRACEPARENT.length && name.toLowerCase() === TRACEPARENT) return value.split('-')[1] ?? ''
  return ''
}

/**
 * The exchanges on each connection, and when the first byte of each left. A process reports on which of them it was
 * working (the `aside` of an event), so the log shows what caused what, even with many open exchanges.
 */
export type ExchangesByConnection = Map<number, { exchange: number; sent: Ns }[]>

export function recordConnectionExchange(
  carried: ExchangesByConnection,
  conn: number,
  exchange: number,
  sent: Ns,
): void {
  const before = carried.get(conn)
  if (before) before.push({ exchange, sent })
  else carried.set(conn, [{ exchange, sent }])
}

/** The exchange on which a process was working; null if the log does not contain it, such as a health probe. */
export const findWorkedOnExchange = (carried: ExchangesByConnection, [conn, by]: WorkedOn): number | null =>
  carried.get(conn)?.findLast(({ sent }) => sent <= by)?.exchange ?? null
