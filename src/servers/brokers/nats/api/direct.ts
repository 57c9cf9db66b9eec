import { decodeUtf8 } from '../../../payload.ts'
import { sendStatus } from '../consumer/pull.ts'
import { deliver } from '../core/deliver.ts'
import type { Broker, Message } from '../state.ts'
import { rfc3339 } from '../time.ts'
import { withHeaders } from '../wire/headers.ts'
import { Refused } from './errors.ts'
import { parseRequest, readFields, type ParsedFields } from './fields.ts'
import { selectMessage, hasOneSelector, MESSAGE_SELECTOR_FIELDS } from './messages.ts'

/**
 * Answers DIRECT.GET.STREAM[.SUBJECT] with the message itself instead of JSON. Returns false if no stream allows it.
 */
export function directGet(broker: Broker, [name = '', ...subject]: string[], { reply, data }: Message): boolean {
  const stream = broker.state.streams.get(name)
  if (stream === undefined || !stream.config.allow_direct || stream.leaderless) return false
  const which = subject.length > 0 ? { last_by_subj: subject.join('.') } : requested(decodeUtf8(data))
  if (typeof which === 'string') sendStatus(broker, reply, which)
  else {
    const stored = selectMessage(stream, which)
    if (stored === undefined) sendStatus(broker, reply, '404 Message Not Found')
    else {
      const headers = withHeaders(stored.headers, [
        ['Nats-Stream', name],
        ['Nats-Subject', stored.subject],
        ['Nats-Sequence', String(stored.seq)],
        ['Nats-Time-Stamp', rfc3339(stored.stamp)],
      ])
      deliver(broker, { subject: reply, reply: '', headers, data: stored.data, fd: null })
    }
  }
  return true
}

/** The parsed request, or the status that explains what is wrong with it. */
function requested(text: string): ParsedFields<typeof MESSAGE_SELECTOR_FIELDS> | string {
  if (text.trim() === '') return '408 Empty Request'
  try {
    const which = readFields(parseRequest(text), MESSAGE_SELECTOR_FIELDS, 'JSApiMsgGetRequest')
    return hasOneSelector(which) && which.multi_last === undefined ? which : '408 Bad Request'
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    return '408 Malformed Request'
  }
}
