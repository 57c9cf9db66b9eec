import { isRemoved } from '../cluster/pod-state.ts'
import { emit, type Kernel } from '../kernel.ts'
import { hashToUnitFloat } from '../../lib/random.ts'
import type { Conn, Side } from '../net/connection-state.ts'
import type { FaultState, ProcessState } from '../state.ts'
import { asideOfHit, workSentAt } from '../work-attribution.ts'

/** What a scope can name: an end of a connection, or a process. */
export interface ScopeTarget {
  name: string
  service: string
}

/**
 * Whether a side of the scope includes this end. A scope names a process, its service, a caller (`client`) or an
 * outside host; absent means any.
 */
export function scopeIncludes(fault: FaultState, side: 'from' | 'to', it: ScopeTarget): boolean {
  const wanted = fault.scope[side]
  if (wanted !== undefined && wanted !== it.name && wanted !== it.service) return false
  return fault.chosen?.side !== side || fault.chosen.names.includes(it.name)
}

/**
 * Whether the connection belongs to the fault's link, which runs from the end that connected to the end that accepted.
 */
export const onLink = (fault: FaultState, conn: Conn): boolean =>
  scopeIncludes(fault, 'from', conn.ends[0]) && scopeIncludes(fault, 'to', conn.ends[1])

/** Whether a process fault affects this process. */
export const affectsProcess = (fault: FaultState, process: ProcessState): boolean =>
  !isRemoved(process) && scopeIncludes(fault, 'to', process)

/** Whether a direction is part of a stream, in Toxiproxy's terms: upstream is the data from the end that connected. */
export const matchesDirection = (direction: 'upstream' | 'downstream' | 'both' | undefined, dir: Side): boolean =>
  direction === undefined || direction === 'both' || (direction === 'upstream') === (dir === 0)

/** Decides by chance whether a fault affects this connection (or exchange). The answer is the same each time. */
export function isToxic(k: Kernel, fault: FaultState, id: number, share: number): boolean {
  return share >= 1 || hashToUnitFloat(k.state.seed, fault.id, id) < share
}

/** Logs that a fault affected a connection, once per connection. */
export function logConnectionHit(k: Kernel, fault: FaultState, conn: Conn, effect: string): void {
  const mark = `${fault.arming}/${effect}`
  if (conn.hits.includes(mark)) return
  conn.hits.push(mark)
  const aside = asideOfHit(conn, workSentAt(conn, k.state.now))
  emit(k, 'fault.hit', conn.ends[0].name, { id: fault.id, conn: conn.id, effect, aside })
}

/** Logs that a fault affected a process, once for each start of the process. */
export function logProcessHit(k: Kernel, fault: FaultState, process: ProcessState, effect: string): void {
  const mark = `${process.name}/${process.generation}/${effect}`
  if (fault.hits.includes(mark)) return
  fault.hits.push(mark)
  emit(k, 'fault.hit', process.name, { id: fault.id, effect })
}

/**
 * The processes that a mode picks among those that `to` names, or `from` if there is no `to`. The choice has its own
 * random stream, as when Chaos Mesh picks pods. null means all of them.
 */
export function chooseTargets(k: Kernel, id: string, scope: FaultState['scope']): FaultState['chosen'] {
  const { mode, value = 0 } = scope
  if (mode === undefined || mode === 'all') return null
  const side = scope.to === undefined && scope.from !== undefined ? 'from' : 'to'
  const wanted = scope[side]
  const among = k.state.processes.filter(
    (p) => !isRemoved(p) && (wanted === undefined || wanted === p.name || wanted === p.service),
  )
  const count =
    mode === 'one'
      ? 1
      : mode === 'fixed'
        ? value
        : value === 0
          ? 0
          : Math.max(1, Math.floor((among.length * value) / 100))
  const picked = among
    .map((p, i) => ({ name: p.name, dice: hashToUnitFloat(k.state.seed, `${id}/mode`, i) }))
    .sort((a, b) => a.dice - b.dice)
    .slice(0, count)
    .map(({ name }) => name)
  return { side, names: among.map((p) => p.name).filter((name) => picked.includes(name)) }
}
