import { msToNs } from '../../../../lib/time.ts'
import { findPendingEntry, findStreamEntry, formatStreamId, type Group, type Pending } from '../data/stream.ts'
import type { Broker } from '../state.ts'
import { formatDbKey } from '../state.ts'
import { emitRequeued } from '../events/groups.ts'
import { toText } from '../wire/text.ts'

/** The delay of a redelivery, unless the fault sets one. */
const DELAY_MS = 1000

/**
 * [F29] Schedules another delivery of this entry to the group, as after a failover to a replica that did not know of
 * the first.
 */
export function redeliverSometimes(
  broker: Broker,
  db: number,
  key: string,
  name: string,
  group: Group,
  { id, count }: Pending,
): void {
  const { io } = broker
  for (const fault of io.faults('redelivery')) {
    const { spec } = fault
    if ((spec.channel ?? toText(key)) !== toText(key) || (spec.queue ?? toText(name)) !== toText(name)) continue
    if (!io.strikes(fault, `${formatStreamId(id)} of ${toText(key)} is given to ${toText(name)} once more`)) continue
    group.attempts.set(id, count)
    io.at(io.now + msToNs(spec.delay ?? DELAY_MS), { redeliver: [db, key, name, id] })
  }
}

/** Makes an entry undelivered again and wakes the clients that wait for one. */
export function redeliver(broker: Broker, db: number, key: string, name: string, id: bigint): void {
  const stream = broker.state.dbs[db]?.keys.get(key)?.value
  const group = stream?.type === 'stream' ? stream.groups.get(name) : undefined
  if (stream?.type !== 'stream' || group === undefined || findStreamEntry(stream, id) === undefined) return
  const pending = findPendingEntry(group, id)
  if (pending) group.pending = group.pending.filter((one) => one !== pending)
  group.attempts.set(id, Math.max(group.attempts.get(id) ?? 0, pending?.count ?? 0))
  group.again.push(id)
  emitRequeued(broker, key, name, findStreamEntry(stream, id)!, 'a fault: the group has forgotten that it was given')
  if (broker.state.blocked.has(formatDbKey({ db, key }))) broker.state.ready.push({ db, key })
}
