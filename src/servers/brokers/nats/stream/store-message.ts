import { SECOND, type Ns } from '../../../../lib/time.ts'
import { goJson } from '../api/answer.ts'
import { ERRORS, rollupFailed, storeFailed, wrongLastId, wrongLastSequence, type ApiError } from '../api/errors.ts'
import { onMessageStored } from '../consumer/pending.ts'
import { isWanted } from '../consumer/retention.ts'
import { forgetClient } from '../core/client.ts'
import { deliver } from '../core/deliver.ts'
import { encodeUtf8 } from '../../../payload.ts'
import type { Broker, Message, StoredMessage, Stream, StoreResult } from '../state.ts'
import { emitError } from '../events.ts'
import { parseDuration } from '../../../../lib/go-duration.ts'
import { rfc3339, currentStamp } from '../time.ts'
import { readHeaderValue, withHeaders } from '../wire/headers.ts'
import { armAge, enforceLimits, checkDiscardNew, REPLACED, purge } from './retention.ts'
import { append, findLastMessage, computeStoredSize, findStreamBySubject } from './store.ts'
import { transformSubject } from './transform.ts'

/**
 * Stores a message in the stream that has its subject; undefined if there is none. The publisher's answer is sent
 * later, after the deliveries.
 */
export function storeMessage(broker: Broker, message: Message): StoreResult | undefined {
  const stream = findStreamBySubject(broker.state, message.subject)
  if (stream === undefined || stream.leaderless) return undefined
  const subject =
    (stream.config.subject_transform && transformSubject(stream.config.subject_transform, message.subject)) ??
    message.subject
  const kept: StoreResult = { stream, number: 0, seq: 0, duplicate: false, unwanted: false, error: null }
  const known = idOf(broker, stream, message)
  if (known !== null && checkStream(stream, message) === null)
    return { ...kept, number: ++broker.state.messages, seq: known, duplicate: true }
  const size = computeStoredSize(stream, subject, message.headers, message.data)
  const ttl = ttlOf(message)
  const error = complaint(broker, stream, message, subject, size, ttl)
  if (error !== null) return { ...kept, error }
  kept.number = ++broker.state.messages
  kept.seq = stream.last + 1
  remember(broker, stream, message, kept.seq)
  kept.unwanted = stream.config.retention === 'interest' && !isWanted(stream, subject)
  if (kept.unwanted) passOver(stream, kept.seq)
  else
    store(broker, stream, message, subject, {
      seq: kept.seq,
      size,
      number: kept.number,
      expires: expiryOf(broker, ttl),
    })
  return kept
}

function passOver(stream: Stream, seq: number): void {
  stream.last = seq
  if (stream.messages.size === 0) stream.first = seq + 1
}

function store(
  broker: Broker,
  stream: Stream,
  message: Message,
  subject: string,
  what: Pick<StoredMessage, 'seq' | 'size' | 'number' | 'expires'>,
): void {
  const { io } = broker
  const before = findLastMessage(stream, subject)?.seq ?? 0
  // Copies the data, because received bytes are a view into a larger buffer.
  const stored: StoredMessage = {
    ...what,
    subject,
    headers: message.headers?.slice() ?? null,
    data: message.data.slice(),
    at: io.now,
    stamp: currentStamp(io),
  }
  append(stream, stored)
  onMessageStored(broker, stream, stored)
  const rollup = readHeaderValue(message.headers, 'Nats-Rollup')
  if (rollup !== '') purge(broker, stream, { keep: 1, ...(rollup === 'sub' ? { filter: subject } : {}) }, REPLACED)
  enforceLimits(broker, stream, subject)
  if (stream.ageTimer === null || stored.expires !== null) armAge(broker, stream)
  republish(broker, stream, stored, before)
}

function republish(
  { state }: Broker,
  { config }: Stream,
  { subject, headers, data, seq, stamp }: StoredMessage,
  before: number,
): void {
  const to = config.republish === undefined ? null : transformSubject(config.republish, subject)
  if (to === null) return
  const only = config.republish!.headers_only === true
  const block = withHeaders(headers, [
    ['Nats-Stream', config.name],
    ['Nats-Subject', subject],
    ['Nats-Sequence', String(seq)],
    ['Nats-Time-Stamp', rfc3339(stamp)],
    ['Nats-Last-Sequence', String(before)],
    ...(only ? [['Nats-Msg-Size', String(data.length)] as const] : []),
  ])
  state.queued.push({ subject: to, reply: '', headers: block, data: only ? new Uint8Array(0) : data, fd: null })
}

function checkStream(stream: Stream, { headers }: Message): ApiError | null {
  if (stream.config.sealed) return ERRORS.sealed
  const expected = readHeaderValue(headers, 'Nats-Expected-Stream')
  return expected !== '' && expected !== stream.config.name ? ERRORS.streamNotMatch : null
}

/** Why a message is not stored. The checks have the order of the real server's. */
function complaint(
  broker: Broker,
  stream: Stream,
  { headers, data, fd }: Message,
  subject: string,
  size: number,
  ttl: number | 'invalid' | null,
): ApiError | null {
  const wrong = checkStream(stream, { headers } as Message)
  if (wrong !== null) return wrong
  if (ttl !== null && ttl !== 0 && ttl !== 'invalid' && !stream.config.allow_msg_ttl) return ERRORS.ttlDisabled
  const bySubject = readHeaderValue(headers, 'Nats-Expected-Last-Subject-Sequence')
  if (bySubject !== '') {
    const last =
      findLastMessage(stream, readHeaderValue(headers, 'Nats-Expected-Last-Subject-Sequence-Subject') || subject)
        ?.seq ?? 0
    if (last !== Number(bySubject)) return wrongLastSequence(last)
  }
  const byStream = readHeaderValue(headers, 'Nats-Expected-Last-Sequence')
  if (byStream !== '' && Number(byStream) !== stream.last) return wrongLastSequence(stream.last)
  const byId = readHeaderValue(headers, 'Nats-Expected-Last-Msg-Id')
  if (byId !== '' && byId !== stream.lastId) return wrongLastId(stream.lastId)
  const rollup = readHeaderValue(headers, 'Nats-Rollup')
  if (rollup !== '' && (!stream.config.allow_rollup_hdrs || stream.config.deny_purge))
    return rollupFailed('rollup not permitted')
  if (rollup !== '' && rollup !== 'sub' && rollup !== 'all')
    return rollupFailed(`rollup value invalid: ${JSON.stringify(rollup)}`)
  if (stream.config.max_msg_size >= 0 && data.length + (headers?.length ?? 0) > stream.config.max_msg_size)
    return ERRORS.messageTooLarge
  if ((headers?.length ?? 0) > 65535) return ERRORS.headerTooLarge
  if (ttl === 'invalid') return ERRORS.ttlInvalid
  const full = broker.io
    .faults('full_queue')
    .find(({ spec }) => (spec.channel ?? subject) === subject || spec.channel === stream.config.name)
  if (full !== undefined) {
    broker.io.hit(full.id, `no room in stream ${stream.config.name}`, fd ?? undefined)
    return storeFailed('maximum bytes exceeded')
  }
  return checkDiscardNew(stream, subject, size)
}

/** Parses Nats-TTL: seconds, a duration, or never (-1); null if there is none. */
function ttlOf({ headers }: Message): Ns | 'invalid' | null {
  const text = readHeaderValue(headers, 'Nats-TTL')
  if (text === '') return null
  if (text.toLowerCase() === 'never') return -1
  if (/^\d+$/.test(text)) return Number(text) * SECOND
  const duration = parseDuration(text)
  return duration === null || duration < SECOND ? 'invalid' : Math.floor(Number(duration) / SECOND) * SECOND
}

const expiryOf = ({ io }: Broker, ttl: Ns | 'invalid' | null): Ns | null =>
  typeof ttl !== 'number' || ttl === 0 ? null : ttl < 0 ? Infinity : io.now + ttl

/** The sequence of an earlier message with the same Nats-Msg-Id within the window. */
function idOf({ io }: Broker, stream: Stream, { headers }: Message): number | null {
  const id = readHeaderValue(headers, 'Nats-Msg-Id')
  const known = id === '' ? undefined : stream.ids.get(id)
  return known !== undefined && known.at + stream.config.duplicate_window > io.now ? known.seq : null
}

function remember({ io }: Broker, stream: Stream, { headers }: Message, seq: number): void {
  stream.lastId = readHeaderValue(headers, 'Nats-Msg-Id')
  // The ids are in the order of their time, so expired ones come first.
  for (const [id, { at }] of stream.ids) {
    if (at + stream.config.duplicate_window > io.now) break
    stream.ids.delete(id)
  }
  if (stream.lastId === '') return
  stream.ids.delete(stream.lastId)
  stream.ids.set(stream.lastId, { seq, at: io.now })
}

/** Sends the PubAck, or the error. */
export function answerPublish(
  broker: Broker,
  { reply, fd, subject }: Message,
  { stream, seq, duplicate, error }: StoreResult,
): void {
  const { io } = broker
  const { name, no_ack = false } = stream.config
  if (error !== null && fd !== null)
    emitError(broker, fd, String(error.err_code), `publish to ${subject}: ${error.description}`, name)
  if (reply === '' || no_ack) return
  const lost =
    error !== null || fd === null
      ? undefined
      : io
          .faults('lost_ack')
          .find(({ spec }) => spec.channel === undefined || spec.channel === name || spec.channel === subject)
  if (lost !== undefined && io.strikes(lost, 'stored, its acknowledgement lost', fd!)) {
    io.abort(fd!)
    return forgetClient(broker, fd!)
  }
  const text =
    error === null
      ? `{"stream":${JSON.stringify(name)}, "seq":${seq}${duplicate ? ',"duplicate": true' : ''}}`
      : goJson({ error, stream: name, seq: 0 })
  deliver(broker, { subject: reply, reply: '', headers: null, data: encodeUtf8(text), fd: null })
}
