import { formatStreamId, type Group, type Pending } from '../data/stream.ts'
import type { Broker } from '../state.ts'
import { emit } from './messages.ts'
import { toText } from '../wire/text.ts'

const SYSTEM = 'redis'

/** Logs the consumers of a group, each with the process that last used its name. */
export function emitGroup(
  { io }: Broker,
  key: string,
  name: string,
  group: Group | null,
  reason: string,
  fd?: number,
): void {
  emit(
    { io },
    {
      kind: 'bus.group',
      system: SYSTEM,
      group: toText(name),
      generation: 0,
      state: group === null ? 'Deleted' : 'Stable',
      reason,
      members: [...(group?.consumers.values() ?? [])].map((consumer) => ({
        id: toText(consumer.name),
        process: consumer.process,
        owns: [toText(key)],
      })),
    },
    fd,
  )
}

export function emitDelivered(
  { io }: Broker,
  key: string,
  group: string,
  pending: { id: bigint; count: number; message: number },
  fd: number,
  fault?: string,
): void {
  emit(
    { io },
    {
      kind: 'bus.deliver',
      system: SYSTEM,
      to: io.peer(fd),
      message: pending.message,
      channel: toText(key),
      queue: toText(group),
      offset: formatStreamId(pending.id),
      attempt: pending.count,
      ...(fault === undefined ? {} : { fault }),
    },
    fd,
  )
}

/** Logs a read without a group. Each process reads for itself, and needs no acknowledgement. */
export function emitRead(
  broker: Broker,
  key: string,
  { id, message }: { id: bigint; message: number },
  fd: number,
): void {
  const queue = broker.io.peer(fd)
  const place = { system: SYSTEM, message, channel: toText(key), queue, offset: formatStreamId(id) } as const
  emit(broker, { kind: 'bus.deliver', ...place, to: queue, attempt: 1 }, fd)
  emit(broker, { kind: 'bus.ack', ...place, from: queue, outcome: 'ack' }, fd)
}

export function emitAcknowledged(
  { io }: Broker,
  key: string,
  group: string,
  { id, message }: Pending,
  fd: number,
): void {
  emit(
    { io },
    {
      kind: 'bus.ack',
      system: SYSTEM,
      from: io.peer(fd),
      message,
      channel: toText(key),
      queue: toText(group),
      offset: formatStreamId(id),
      outcome: 'ack',
    },
    fd,
  )
}

export function emitRequeued(
  { io }: Broker,
  key: string,
  group: string,
  { id, message }: { id: bigint; message: number },
  reason: string,
): void {
  emit(
    { io },
    {
      kind: 'bus.requeue',
      system: SYSTEM,
      message,
      channel: toText(key),
      queue: toText(group),
      offset: formatStreamId(id),
      reason,
    },
  )
}
