import type { BusFact } from '../../../../contract/bus.ts'
import { toLoggedBody } from '../../../payload.ts'
import type { Broker } from '../state.ts'
import { toBytes, toText } from '../wire/text.ts'

const SYSTEM = 'redis'
/** The most characters of a stream's field in an event. Longer ones are cut. */
const MAX_FIELD_LENGTH = 256

export interface Origin {
  fd?: number
  from: string
  fault?: string
}
/** Logs an event, with its connection if there is one. */
export const emit = ({ io }: Pick<Broker, 'io'>, fact: BusFact, fd = -1): void => io.emit(fact, fd < 0 ? undefined : fd)

export const toOrigin = ({ io }: Broker, fd: number): Origin => ({ fd, from: io.peer(fd) })

/** Logs a new message and returns its number (SPEC B3). A stream's entry is logged as fields and as their JSON. */
export function emitProduced(
  { io, state }: Broker,
  {
    channel,
    text,
    fields,
    by,
    id,
    list,
  }: { channel: string; text?: string; fields?: string[]; by: Origin; id?: string; list?: true },
): number {
  const message = ++state.messages
  const pairs = fields === undefined ? [] : pairsOf(fields)
  emit(
    { io },
    {
      kind: 'bus.produce',
      system: SYSTEM,
      from: by.from,
      message,
      channel: toText(channel),
      key: null,
      headers: pairs.map(([name, value]) => [name, value.slice(0, MAX_FIELD_LENGTH)]),
      body: toLoggedBody(
        text === undefined ? new TextEncoder().encode(JSON.stringify(Object.fromEntries(pairs))) : toBytes(text),
      ),
      ...(id === undefined ? {} : { offset: id }),
      ...(list ? { queues: [toText(channel)] } : {}),
      ...(by.fault === undefined ? {} : { fault: by.fault }),
    },
    by.fd,
  )
  return message
}

const pairsOf = (fields: string[]): [string, string][] =>
  Array.from({ length: fields.length / 2 }, (_, i) => [toText(fields[2 * i]!), toText(fields[2 * i + 1]!)])

/** Logs a list element that a client has popped. There is no acknowledgement, so this also settles it. */
export function emitPopped({ io }: Broker, key: string, message: number, fd: number): void {
  const place = { system: SYSTEM, message, channel: toText(key), queue: toText(key) } as const
  emit({ io }, { kind: 'bus.deliver', ...place, to: io.peer(fd), attempt: 1 }, fd)
  emit({ io }, { kind: 'bus.ack', ...place, from: io.peer(fd), outcome: 'ack' }, fd)
}

export function emitDropped(
  { io }: Broker,
  channel: string,
  queue: string,
  message: number,
  reason: string,
  id?: string,
): void {
  emit(
    { io },
    {
      kind: 'bus.drop',
      system: SYSTEM,
      message,
      channel: toText(channel),
      queue: toText(queue),
      reason,
      ...(id === undefined ? {} : { offset: id }),
    },
  )
}

export function emitError({ io }: Broker, fd: number, words: string): void {
  const [code = 'ERR'] = words.split(' ', 1)
  emit(
    { io },
    { kind: 'bus.error', system: SYSTEM, to: io.peer(fd), code, detail: toText(words.slice(code.length + 1)) },
    fd,
  )
}
