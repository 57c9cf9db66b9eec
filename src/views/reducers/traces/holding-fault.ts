import { MS } from '../../../lib/time.ts'
import type { Hit } from '../fault-hits.ts'
import type { FaultsView, FaultView } from '../faults.ts'
import type { Span } from './model.ts'
import { listWaits, type Wait, type WaitsContext } from './waits.ts'

/** A fault, and the call that it holds. */
interface Hold extends Pick<Wait, 'from' | 'to'> {
  fault: FaultView
}

/** A shorter delay (ms) does not make a request hang. */
const NOTICEABLE = 100
/** A delay recurs with each packet of the handshakes, or each step of a service, but hardly more often than this. */
const REPEATS = 10

/**
 * [F37] The fault that keeps a request from its response at `now`. It has to have taken effect on a call that the request
 * is still waiting for. An active fault comes before a cleared one, and one that stops the call before one that delays it.
 */
export function findHoldingFault(request: Span, known: WaitsContext & { faults: FaultsView }): Hold | undefined {
  const { hits, faults, now } = known
  const holds = listWaits(request, known).flatMap((wait) => {
    const { from, to, conn, seq } = wait
    const candidates = [
      ...(hits.byConnection.get(conn ?? -1) ?? []),
      ...(hits.byProcess.get(to) ?? []),
      // The look-up of a command's host follows the command at once.
      ...(hits.byProcess.get(from) ?? []).filter(({ event }) => event.seq === seq + 1),
    ]
    return candidates.flatMap((hit) => {
      const fault = faults.all.findLast(({ id, armedSeq }) => id === hit.event.id && armedSeq < hit.event.seq)
      return fault && hit.event.t <= now && isHolding(fault, hit, wait, now) ? { fault, from, to } : []
    })
  })
  const rank = ({ fault }: Hold): number =>
    (isActiveAt(fault, now) ? 0 : 2) + Number(['latency', 'loss', 'slow'].includes(fault.spec.type))
  return holds.sort((a, b) => rank(a) - rank(b))[0]
}

export const isActiveAt = ({ clearedAt }: FaultView, now: number): boolean => clearedAt === null || clearedAt > now

function isHolding(fault: FaultView, { event, until }: Hit, wait: Wait, now: number): boolean {
  const { spec } = fault
  const isActive = isActiveAt(fault, now)
  const isOfThisCall = event.t >= wait.start
  const isStuckOnWay = isOfThisCall && !wait.hasArrived
  const isInService = isActive && event.process === wait.to && now < until
  const quietMs = (now - (wait.quietSince ?? -Infinity)) / MS
  const explains = (ms: number, repeats: number): boolean => ms >= NOTICEABLE && quietMs < ms * repeats
  switch (spec.type) {
    // Dropped packets wait for their retransmission, and discarded bytes are gone, even after the fault is cleared.
    case 'partition':
      return isActive || (isStuckOnWay && !spec.hold)
    case 'timeout':
    case 'reset_peer':
      return isActive || isOfThisCall
    case 'loss':
    case 'throttle':
    case 'reorder':
      return isActive && isStuckOnWay
    case 'http_delay':
      return isStuckOnWay && spec.fixedDelay >= NOTICEABLE && now < event.t + spec.fixedDelay * MS
    case 'dns':
      return spec.action === 'timeout' && isStuckOnWay && wait.conn === undefined && event.seq === wait.seq + 1
    // The log does not show when a response leaves, but none can arrive within one delay of its request.
    case 'latency':
      return isActive && explains(spec.latency, wait.hasArrived ? Number(spec.direction !== 'upstream') : REPEATS)
    case 'hang':
      return isInService
    case 'slow':
      return isInService && wait.hasArrived && explains(spec.delay ?? 0, REPEATS)
    default:
      return false
  }
}
