import type { Ns } from '../../../../lib/time.ts'
import { storeFailed, type ApiError } from '../api/errors.ts'
import type { Broker, Stream } from '../state.ts'
import { forgetMessage, onStreamPurged } from '../consumer/pending.ts'
import { emitDropped } from '../events.ts'
import { takeMessage } from './store.ts'
import { matches } from '../subjects.ts'

/** The reason for removing a message beyond max_msgs_per_subject, or one that a rollup replaces. */
export const REPLACED = 'replaced by a newer one of its subject'

/** Why a stream that discards new messages has no room for another. */
export function checkDiscardNew(
  { config, bySubject, messages, bytes }: Stream,
  subject: string,
  size: number,
): ApiError | null {
  if (config.discard !== 'new') return null
  const ofSubject = bySubject.get(subject)?.length ?? 0
  const subjectIsFull = config.max_msgs_per_subject > 0 && ofSubject >= config.max_msgs_per_subject
  if (config.discard_new_per_subject && subjectIsFull) return storeFailed('maximum messages per subject exceeded')
  if (config.max_msgs > 0 && messages.size >= config.max_msgs && !subjectIsFull)
    return storeFailed('maximum messages exceeded')
  if (config.max_bytes > 0 && bytes + size > config.max_bytes) return storeFailed('maximum bytes exceeded')
  return null
}

/** Removes the messages over a limit, oldest first. */
export function enforceLimits(broker: Broker, stream: Stream, subject?: string): void {
  const { config } = stream
  if (config.max_msgs_per_subject > 0) {
    for (const name of subject === undefined ? [...stream.bySubject.keys()] : [subject]) {
      while ((stream.bySubject.get(name)?.length ?? 0) > config.max_msgs_per_subject)
        removeMessage(broker, stream, stream.bySubject.get(name)![0]!, REPLACED)
    }
  }
  while (config.max_msgs > 0 && stream.messages.size > config.max_msgs)
    removeMessage(broker, stream, stream.first, 'max_msgs')
  while (config.max_bytes > 0 && stream.bytes > config.max_bytes && stream.messages.size > 0)
    removeMessage(broker, stream, stream.first, 'max_bytes')
}

/** Sets the timer for whatever expires next. */
export function armAge({ io }: Broker, stream: Stream): void {
  if (stream.ageTimer !== null) io.cancel(stream.ageTimer)
  const next = nextExpiry(stream)
  stream.ageTimer = next === Infinity ? null : io.at(Math.max(next, io.now), { age: stream.config.name })
}

function nextExpiry(stream: Stream): Ns {
  let next = Infinity
  const { max_age, allow_msg_ttl } = stream.config
  for (const { at, expires } of stream.messages.values()) {
    if (max_age > 0 && expires !== Infinity) next = Math.min(next, at + max_age)
    if (!allow_msg_ttl) break
    if (expires !== null) next = Math.min(next, expires)
  }
  return next
}

export function expire(broker: Broker, stream: Stream): void {
  const { now } = broker.io
  const { max_age, allow_msg_ttl } = stream.config
  stream.ageTimer = null
  for (const { seq, at, expires } of [...stream.messages.values()]) {
    if (max_age > 0 && expires !== Infinity && at + max_age <= now) removeMessage(broker, stream, seq, 'max_age')
    else if (expires !== null && expires <= now) removeMessage(broker, stream, seq, 'its Nats-TTL is over')
    else if (!allow_msg_ttl) break
  }
  armAge(broker, stream)
}

/** Removes a message from its stream and from the state of its consumers. */
export function removeMessage(broker: Broker, stream: Stream, seq: number, reason: string): boolean {
  const stored = takeMessage(stream, seq)
  if (stored === undefined) return false
  for (const consumer of stream.consumers.values()) forgetMessage(broker, stream, consumer, stored)
  emitDropped(broker, { number: stored.number, subject: stored.subject, queue: stream.config.name, seq, reason })
  return true
}

export interface Purge {
  filter?: string
  seq?: number
  keep?: number
}

/**
 * Removes the messages that match a filter: those below a sequence, or all but the newest `keep`. Returns their number.
 */
export function purge(broker: Broker, stream: Stream, { filter, seq = 0, keep = 0 }: Purge, reason = 'purged'): number {
  const all = [...stream.messages.values()].filter(
    (message) => filter === undefined || filter === '' || matches(filter, message.subject),
  )
  const going = seq > 0 ? all.filter((stored) => stored.seq < seq) : all.slice(0, Math.max(0, all.length - keep))
  for (const stored of going) removeMessage(broker, stream, stored.seq, reason)
  for (const consumer of stream.consumers.values()) onStreamPurged(broker, stream, consumer)
  return going.length
}
