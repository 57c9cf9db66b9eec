import { encodeUtf8 } from '../../../payload.ts'
import { handleApiRequest } from '../api/api.ts'
import { acknowledge } from '../consumer/ack.ts'
import { flowAnswered } from '../consumer/flow-control.ts'
import type { Broker, Message, Origin } from '../state.ts'
import { answerPublish, storeMessage } from '../stream/store-message.ts'
import { isLogged, emitDropped, emitProduced } from '../events.ts'
import { deliver } from './deliver.ts'
import { findSubscriptions } from './interest.ts'
import { send } from './client.ts'

/**
 * Publishes a message of a client or of the learner: to streams first, then to subscribers. The publisher gets its
 * answer last.
 */
export function publish(
  broker: Broker,
  message: Message,
  origin: Origin = { from: message.fd === null ? '' : broker.io.peer(message.fd) },
): void {
  if (message.subject.startsWith('$JS.') && toJetStream(broker, message)) {
    deliver(broker, message)
    return
  }
  const kept = storeMessage(broker, message)
  const number = kept?.number ?? (isLogged(message.subject) ? ++broker.state.messages : 0)
  if (number > 0) emitProduced(broker, message, number, kept ?? null, origin)
  const reached = deliver(broker, message, { number })
  if (kept !== undefined) answerPublish(broker, message, kept)
  else if (reached.length === 0) nobodyListens(broker, message, number)
}

function toJetStream(broker: Broker, message: Message): boolean {
  if (!broker.state.config.jetstream) return false
  if (message.subject.startsWith('$JS.API.')) return handleApiRequest(broker, message)
  if (message.subject.startsWith('$JS.ACK.')) return acknowledge(broker, message)
  return message.subject.startsWith('$JS.FC.') && flowAnswered(broker, message.subject)
}

function nobodyListens(broker: Broker, { subject, reply, fd }: Message, number: number): void {
  if (number > 0) emitDropped(broker, { number, subject, queue: subject, reason: 'nobody subscribed' })
  const client = fd === null ? undefined : broker.state.clients.get(fd)
  if (reply === '' || client === undefined || !client.options.noResponders) return
  const sub = findSubscriptions(broker.state, reply).find((sub) => sub.fd === fd && sub.queue === '')
  if (sub !== undefined) send(broker, fd!, encodeUtf8(`HMSG ${reply} ${sub.sid} 16 16\r\nNATS/1.0 503\r\n\r\n\r\n`))
}
