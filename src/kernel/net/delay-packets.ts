import type { Ns } from '../../lib/time.ts'
import { emit, type Kernel } from '../kernel.ts'
import { push } from '../../lib/priority-queue.ts'
import type { KernelEvent } from '../state.ts'
import { otherSide, type Side } from './connection-state.ts'

/** The end of a connection at which an event arrives; null if the event is not a packet. */
export function arrivesAt(event: KernelEvent): Side | null {
  switch (event.kind) {
    case 'segment':
      return otherSide(event.dir)
    case 'syn':
      return 1
    case 'synack':
    case 'connect.failed':
      return 0
    case 'rst':
      return event.to
    default:
      return null
  }
}

/**
 * Delays everything that is in flight to one end of a connection by `ns`. The order stays the same, and data sent later
 * stays behind it, as on a link that is slow for a moment (SPEC N4).
 */
export function delay(k: Kernel, id: number, to: Side, ns: Ns): void {
  const conn = k.state.conns.get(id)
  const late = k.state.queue.filter((event) => 'conn' in event && event.conn === id && arrivesAt(event) === to)
  if (!conn || late.length === 0) {
    emit(k, 'note', '', { text: `nothing is under way on connection ${id}: nothing to delay` })
    return
  }
  const queue = k.state.queue.filter((event) => !late.includes(event))
  k.state.queue = []
  for (const event of [...queue, ...late.map((event) => ({ ...event, t: event.t + ns }))]) push(k.state.queue, event)
  const pipe = conn.pipes[otherSide(to)]
  pipe.lastArrival = Math.max(pipe.lastArrival, ...late.map((event) => event.t + ns))
}
