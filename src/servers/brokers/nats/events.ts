import { toLoggedBody } from '../../payload.ts'
import type { Origin, Consumer, Broker, Message, Sub, Stream, StoreResult } from './state.ts'
import { parseHeaderBlock } from './wire/headers.ts'

const SYSTEM = 'nats'

/**
 * Whether messages to a subject are logged. Answers and messages between a client and the server alone are not.
 * Messages stored in a stream always are.
 */
export const isLogged = (subject: string): boolean => !subject.startsWith('_INBOX.') && !subject.startsWith('$')

/** The key of an entry in a key-value bucket counts as the key of the message. */
const keyOf = (subject: string): string | null => /^\$KV\.[^.]+\.(.+)$/.exec(subject)?.[1] ?? null

export function emitProduced(
  broker: Broker,
  { subject, headers, data, fd }: Message,
  number: number,
  kept: StoreResult | null,
  { from, fault }: Origin,
): void {
  const stored = kept !== null && !kept.duplicate && !kept.unwanted
  broker.io.emit(
    {
      kind: 'bus.produce',
      system: SYSTEM,
      from,
      message: number,
      channel: subject,
      key: keyOf(subject),
      headers: parseHeaderBlock(headers),
      body: toLoggedBody(data),
      ...(kept === null ? {} : { queues: stored ? [kept.stream.config.name] : [] }),
      ...(stored ? { offset: kept.seq } : {}),
      ...(fault === undefined ? {} : { fault }),
    },
    fd ?? undefined,
  )
  if (kept?.duplicate)
    emitDropped(broker, {
      number,
      subject,
      queue: kept.stream.config.name,
      reason: `a duplicate: its Nats-Msg-Id is known as sequence ${kept.seq}`,
    })
  if (kept?.unwanted)
    emitDropped(broker, {
      number,
      subject,
      queue: kept.stream.config.name,
      reason: 'no consumer of this interest stream wants it',
    })
}

export function emitDropped(
  { io }: Broker,
  what: { number: number; subject: string; queue: string; reason: string; seq?: number },
): void {
  io.emit({
    kind: 'bus.drop',
    system: SYSTEM,
    message: what.number,
    channel: what.subject,
    queue: what.queue,
    reason: what.reason,
    ...(what.seq === undefined ? {} : { offset: what.seq }),
  })
}

export function emitDelivered(
  { io }: Broker,
  what: { number: number; subject: string; queue: string; attempt: number; seq?: number },
  fd: number,
): void {
  io.emit(
    {
      kind: 'bus.deliver',
      system: SYSTEM,
      to: io.peer(fd),
      message: what.number,
      channel: what.subject,
      queue: what.queue,
      attempt: what.attempt,
      ...(what.seq === undefined ? {} : { offset: what.seq }),
    },
    fd,
  )
}

/** The place of a stream's message, for events about a consumer. */
const placeOf = (stream: Stream, consumer: Consumer, seq: number) => {
  const stored = stream.messages.get(seq)
  return {
    system: SYSTEM,
    message: stored?.number ?? 0,
    channel: stored?.subject ?? stream.config.name,
    queue: consumer.name,
    offset: seq,
  } as const
}

export function emitAck(
  { io }: Broker,
  stream: Stream,
  consumer: Consumer,
  seq: number,
  outcome: 'ack' | 'nack' | 'term' | 'progress',
  fd: number | null,
): void {
  io.emit(
    { kind: 'bus.ack', ...placeOf(stream, consumer, seq), from: fd === null ? '' : io.peer(fd), outcome },
    fd ?? undefined,
  )
}

export function emitRequeued({ io }: Broker, stream: Stream, consumer: Consumer, seq: number, reason: string): void {
  io.emit({ kind: 'bus.requeue', ...placeOf(stream, consumer, seq), reason })
}

/** Logs a message that a consumer gives up. NATS has no dead-letter queue: the message stays in its stream. */
export function emitDeadLettered(
  { io }: Broker,
  stream: Stream,
  consumer: Consumer,
  seq: number,
  reason: string,
): void {
  io.emit({ kind: 'bus.dead', ...placeOf(stream, consumer, seq), target: '', reason })
}

export function emitError({ io }: Broker, fd: number, code: string, detail: string, channel?: string): void {
  io.emit(
    { kind: 'bus.error', system: SYSTEM, to: io.peer(fd), code, detail, ...(channel === undefined ? {} : { channel }) },
    fd,
  )
}

/** Logs who subscribes to a subject now, and who is in its queue group. */
export function emitSubscriptions(
  { io, state }: Broker,
  { subject, queue }: Sub,
  by: string,
  change: 'came' | 'went',
): void {
  if (!isLogged(subject)) return
  const all = [...state.subs.values()].filter((sub) => sub.subject === subject)
  io.emit({
    kind: 'bus.channel',
    system: SYSTEM,
    what: 'subscription',
    name: subject,
    by,
    detail: { subscribers: all.length },
    change: all.length === 0 ? 'deleted' : change === 'came' && all.length === 1 ? 'created' : 'changed',
  })
  if (queue === '') return
  const members = [...state.subs.values()].filter((sub) => sub.queue === queue)
  io.emit({
    kind: 'bus.group',
    system: SYSTEM,
    group: queue,
    generation: 1,
    state: members.length === 0 ? 'Empty' : 'Stable',
    reason: `${by || 'a member'} ${change}`,
    members: members.map((member) => ({
      id: `${state.clients.get(member.fd)?.id ?? 0}/${member.sid}`,
      process: io.peer(member.fd),
      owns: [member.subject],
    })),
  })
}

type Change = 'created' | 'changed' | 'deleted'

export function emitStream({ io }: Broker, { config }: Stream, change: Change, by: string): void {
  const limits = (['max_msgs', 'max_bytes', 'max_age', 'max_msgs_per_subject'] as const)
    .filter((name) => config[name] > 0)
    .map((name) => [name, name === 'max_age' ? `${config[name] / 1e9} s` : config[name]])
  io.emit({
    kind: 'bus.channel',
    system: SYSTEM,
    what: 'stream',
    name: config.name,
    change,
    by,
    detail: {
      subjects: config.subjects.join(', '),
      storage: config.storage,
      retention: config.retention,
      ...Object.fromEntries(limits),
    },
  })
}

export function emitConsumer(
  { io }: Broker,
  stream: Stream,
  { name, config }: Consumer,
  change: Change,
  by: string,
): void {
  const filter = config.filter_subjects?.join(', ') ?? config.filter_subject
  io.emit({
    kind: 'bus.channel',
    system: SYSTEM,
    what: 'consumer',
    name: `${stream.config.name}/${name}`,
    change,
    by,
    detail: {
      stream: stream.config.name,
      kind: config.deliver_subject === undefined ? 'pull' : 'push',
      durable: config.durable_name !== undefined,
      ack: config.ack_policy,
      deliver: config.deliver_policy,
      ...(filter === undefined ? {} : { filter }),
      ...(config.max_deliver > 0 ? { max_deliver: config.max_deliver } : {}),
    },
  })
}

export function emitLeader({ io, state }: Broker, { config }: Stream, leads: boolean, reason: string): void {
  io.emit({
    kind: 'bus.leader',
    system: SYSTEM,
    channel: config.name,
    partition: 0,
    leader: leads ? state.config.host : '',
    isr: [],
    epoch: 0,
    reason,
  })
}
