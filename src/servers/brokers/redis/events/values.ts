import { formatStreamId, findPendingEntry, type Stream } from '../data/stream.ts'
import type { Value } from '../data/values.ts'
import type { Broker, Client } from '../state.ts'
import { toText } from '../wire/text.ts'
import { emit, emitDropped } from './messages.ts'

const SYSTEM = 'redis'

export function emitStream({ io }: Broker, key: string, change: 'created' | 'deleted', by: string, fd?: number): void {
  emit({ io }, { kind: 'bus.channel', system: SYSTEM, what: 'stream', name: toText(key), change, by, detail: {} }, fd)
}

export function emitSubscription(
  { io }: Broker,
  name: string,
  change: 'created' | 'deleted',
  isPattern: boolean,
  client: Client,
): void {
  emit(
    { io },
    {
      kind: 'bus.channel',
      system: SYSTEM,
      what: 'subscription',
      name: toText(name),
      change,
      by: client.peer,
      detail: { pattern: isPattern },
    },
    client.fd,
  )
}

/** Whether all groups of a stream have acknowledged an entry. */
function isSettled({ groups }: Stream, id: bigint): boolean {
  return groups.size > 0 && [...groups.values()].every((group) => group.lastId >= id && !findPendingEntry(group, id))
}

export function emitEntryRemoved(
  broker: Broker,
  key: string,
  stream: Stream,
  id: bigint,
  message: number,
  reason: string,
): void {
  emitDropped(
    broker,
    key,
    '',
    message,
    isSettled(stream, id) ? `${reason}, after every group had acknowledged it` : reason,
    formatStreamId(id),
  )
}

/** Logs that a key was removed with its messages. */
export function emitRemoved(broker: Broker, key: string, value: Value, reason: string, fd?: number): void {
  if (value.type === 'list') for (const { message } of value.items) emitDropped(broker, key, key, message, reason)
  if (value.type !== 'stream') return
  for (const { id, message } of value.entries) emitEntryRemoved(broker, key, value, id, message, reason)
  emitStream(broker, key, 'deleted', fd === undefined ? '' : broker.io.peer(fd), fd)
}

/** Logs that the server itself has removed a key, because it expired or memory was low. */
export function emitKeyRemoved(broker: Broker, db: number, key: string, value: Value, reason: string): void {
  emitRemoved(broker, key, value, reason)
  emit(broker, {
    kind: 'bus.channel',
    system: SYSTEM,
    what: 'key',
    name: toText(key),
    change: 'deleted',
    by: '',
    detail: { reason, kind: value.type, db },
  })
}
