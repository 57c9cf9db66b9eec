import type { Ns } from '../../../../lib/time.ts'
import { deliver } from '../core/deliver.ts'
import { hasInterest } from '../core/interest.ts'
import type { Broker, Consumer, PullRequest, Stream } from '../state.ts'
import { encodeHeaderBlock } from '../wire/headers.ts'
import { isPush, markReady } from './consumer.ts'
import { sendIdleHeartbeat } from './flow-control.ts'

const NOTHING = new Uint8Array(0)

/** Sends a status without a payload, such as 408 Request Timeout. */
export function sendStatus(broker: Broker, reply: string, status: string, pairs: [string, string][] = []): void {
  deliver(broker, { subject: reply, reply: '', headers: encodeHeaderBlock(pairs, status), data: NOTHING, fd: null })
}

export const buildPendingHeaders = ({ left, bytes }: PullRequest): [string, string][] => [
  ['Nats-Pending-Messages', String(left)],
  ['Nats-Pending-Bytes', String(bytes)],
]

/** Handles CONSUMER.MSG.NEXT: a client requests a number of messages and says how long it will wait. */
export function pull(broker: Broker, stream: Stream, consumer: Consumer, reply: string, text: string): void {
  const { io } = broker
  if (isPush(consumer)) return sendStatus(broker, reply, '409 Consumer is push based')
  const request = requestOf(text.trim(), io.now)
  if (typeof request === 'string') return sendStatus(broker, reply, `400 Bad Request - ${request}`)
  const { max_batch = 0, max_expires = 0, max_bytes = 0, max_waiting = 512 } = consumer.config
  if (max_batch > 0 && request.left > max_batch)
    return sendStatus(broker, reply, `409 Exceeded MaxRequestBatch of ${max_batch}`)
  if (request.expires !== null && max_expires > 0 && request.expires - io.now > max_expires)
    return sendStatus(broker, reply, `409 Exceeded MaxRequestExpires of ${max_expires / 1e9}s`)
  if (max_bytes > 0 && request.bytes > max_bytes)
    return sendStatus(broker, reply, `409 Exceeded MaxRequestMaxBytes of ${max_bytes}`)
  consumer.lastRequest = io.now
  if (request.noWait) {
    const there = consumer.left + consumer.redeliver.length
    if (there === 0 && request.expires === null) return sendStatus(broker, reply, '404 No Messages')
    if (there > 0 && there < expireWaiting(broker, stream, consumer, false))
      return sendStatus(broker, reply, '408 Requests Pending')
  }
  if (consumer.waiting.length >= max_waiting) expireWaiting(broker, stream, consumer, false)
  if (consumer.waiting.length >= max_waiting)
    return request.beat === 0 ? sendStatus(broker, reply, '409 Exceeded MaxWaiting') : undefined
  consumer.waiting.push({ ...request, reply })
  markReady(broker, stream, consumer)
}

/** Parses a pull request: empty, a number, or an object. Returns the error text if it is invalid. */
function requestOf(text: string, now: Ns): Omit<PullRequest, 'reply'> | string {
  const simplest = { left: 1, delivered: 0, bytes: 0, expires: null, noWait: false, beat: 0, nextBeat: null }
  if (!text.startsWith('{')) return /^-?\d+$/.test(text) ? { ...simplest, left: Number(text) } : simplest
  let given: Record<string, unknown>
  try {
    given = JSON.parse(text) as Record<string, unknown>
  } catch {
    return 'unexpected end of JSON input'
  }
  const number = (name: string): number => (typeof given[name] === 'number' ? given[name] : 0)
  const beatEvery = number('idle_heartbeat')
  if (beatEvery > 0 && beatEvery * 2 > number('expires')) return 'heartbeat value too large'
  return {
    ...simplest,
    left: number('batch'),
    bytes: number('max_bytes'),
    noWait: given['no_wait'] === true,
    beat: beatEvery,
    nextBeat: beatEvery > 0 ? now + beatEvery : null,
    expires: number('expires') > 0 ? now + number('expires') : null,
  }
}

/**
 * Drops pull requests that expired, lost their client, or are `no_wait` with nothing left; the others get their
 * heartbeat. Returns the number of messages still requested.
 */
export function expireWaiting(broker: Broker, stream: Stream, consumer: Consumer, atEnd: boolean): number {
  const { io, state } = broker
  let asked = 0
  let next = Infinity
  consumer.waiting = consumer.waiting.filter((waiting) => {
    if ((atEnd && waiting.noWait && waiting.delivered > 0) || (waiting.expires !== null && io.now >= waiting.expires)) {
      sendStatus(broker, waiting.reply, '408 Request Timeout', buildPendingHeaders(waiting))
      return false
    }
    if (!hasInterest(state, waiting.reply)) return false
    asked += waiting.left
    if (waiting.nextBeat !== null && io.now >= waiting.nextBeat) {
      sendIdleHeartbeat(broker, consumer, waiting.reply)
      waiting.nextBeat = io.now + waiting.beat
    }
    next = Math.min(next, waiting.nextBeat ?? Infinity, waiting.expires ?? Infinity)
    return true
  })
  if (consumer.waitTimer !== null) io.cancel(consumer.waitTimer)
  consumer.waitTimer = next === Infinity ? null : io.at(next, { waiting: [stream.config.name, consumer.name] })
  return asked
}

/**
 * Returns the request that gets the next message, of `size` bytes. It moves to the end of the queue if it wants more.
 */
export function nextWaiting(broker: Broker, consumer: Consumer, size: number): PullRequest | undefined {
  const { io, state } = broker
  for (let request = consumer.waiting.shift(); request !== undefined; request = consumer.waiting.shift()) {
    if (request.bytes > 0 && size > request.bytes) {
      sendStatus(broker, request.reply, '409 Message Size Exceeds MaxBytes', buildPendingHeaders(request))
      continue
    }
    if (request.expires !== null && io.now >= request.expires) {
      sendStatus(broker, request.reply, '408 Request Timeout', buildPendingHeaders(request))
      continue
    }
    if (!hasInterest(state, request.reply)) continue
    if (request.bytes > 0) {
      request.bytes -= size
      if (request.bytes === 0) request.left = 1
    }
    request.left--
    request.delivered++
    if (request.left > 0) consumer.waiting.push(request)
    return request
  }
  return undefined
}

/** Ends all waiting requests, because no message will come for them. */
export function releaseWaiting(
  broker: Broker,
  consumer: Consumer,
  status: string,
  pairs: (waiting: PullRequest) => [string, string][] = () => [],
): void {
  for (const waiting of consumer.waiting.splice(0)) sendStatus(broker, waiting.reply, status, pairs(waiting))
}
