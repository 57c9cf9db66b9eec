import type { Broker, Stream } from '../state.ts'
import { matches } from '../subjects.ts'
import { rfc3339, currentStamp } from '../time.ts'
import { NO_TIME } from './answer.ts'
import { withVersion } from './find.ts'

export const MAX_SUBJECTS = 100_000

interface Details {
  subjects: string
  deleted: boolean
  offset: number
}

/** A stream's configuration and state. `alone` is false for the entries of a list, which have fewer fields. */
export function buildStreamInfo(
  broker: Broker,
  stream: Stream,
  alone: boolean,
  details: Details = { subjects: '', deleted: false, offset: 0 },
): object {
  const { config, created, messages, bytes, first, last, lastStamp, consumers, bySubject } = stream
  const gone = goneIn(stream)
  const listed = countBySubject(stream, details.subjects)
  return {
    config: { ...config, metadata: alone ? withVersion(config.metadata) : config.metadata },
    created: rfc3339(created),
    state: {
      messages: messages.size,
      bytes,
      first_seq: first,
      first_ts: messages.size === 0 ? NO_TIME : rfc3339(messages.get(first)!.stamp),
      last_seq: last,
      last_ts: lastStamp === null ? NO_TIME : rfc3339(lastStamp),
      ...(bySubject.size === 0 ? {} : { num_subjects: bySubject.size }),
      ...(listed.length === 0
        ? {}
        : { subjects: Object.fromEntries(listed.slice(details.offset, details.offset + MAX_SUBJECTS)) }),
      ...(gone.length === 0 ? {} : { num_deleted: gone.length, ...(details.deleted ? { deleted: gone } : {}) }),
      consumer_count: consumers.size,
    },
    ts: rfc3339(currentStamp(broker.io)),
  }
}

/** The number of messages for each subject that matches the filter. */
export const countBySubject = ({ bySubject }: Stream, filter: string): [subject: string, count: number][] =>
  filter === ''
    ? []
    : [...bySubject].filter(([subject]) => matches(filter, subject)).map(([subject, seqs]) => [subject, seqs.length])

/** Deleted sequences between the first and the last message. */
function goneIn({ messages, first, last }: Stream): number[] {
  if (messages.size === 0 || messages.size === last - first + 1) return []
  return Array.from({ length: last - first + 1 }, (_, i) => first + i).filter((seq) => !messages.has(seq))
}
