import { encodeUtf8 } from '../../../payload.ts'
import { hasInterest } from '../core/interest.ts'
import type { Broker } from '../state.ts'
import { findStreamBySubject } from '../stream/store.ts'
import { rfc3339, currentStamp } from '../time.ts'
import { goJson } from './answer.ts'

const ALPHABET = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'

/** Random letters and digits, as in the real server's ids. */
export const randomAlphanumeric = ({ io }: Broker, length: number): string =>
  [...io.random(length)].map((byte) => ALPHABET[byte % ALPHABET.length]).join('')

/** $JS.EVENT.ADVISORY.*: events that the server publishes. A stream may store them. */
export function publishAdvisory(broker: Broker, what: string, type: string, facts: object): void {
  const subject = `$JS.EVENT.ADVISORY.${what}`
  if (!hasInterest(broker.state, subject) && findStreamBySubject(broker.state, subject) === undefined) return
  const text = goJson({
    type: `io.nats.jetstream.advisory.v1.${type}`,
    id: randomAlphanumeric(broker, 22),
    timestamp: rfc3339(currentStamp(broker.io)),
    ...facts,
  })
  broker.state.queued.push({ subject, reply: '', headers: null, data: encodeUtf8(text), fd: null })
}

export function publishActionAdvisory(
  broker: Broker,
  action: 'create' | 'modify' | 'delete',
  stream: string,
  consumer?: string,
): void {
  const word = { create: 'CREATED', modify: 'UPDATED', delete: 'DELETED' }[action]
  if (consumer === undefined) publishAdvisory(broker, `STREAM.${word}.${stream}`, 'stream_action', { stream, action })
  else
    publishAdvisory(broker, `CONSUMER.${word}.${stream}.${consumer}`, 'consumer_action', { stream, consumer, action })
}
