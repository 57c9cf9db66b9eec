import type { Broker, Consumer, StoredMessage, Stream } from '../state.ts'
import { matchesFilters } from '../stream/store.ts'
import { removeMessage } from '../stream/retention.ts'
import { getFilterSubjects } from './consumer.ts'

/** Whether any consumer of an interest stream wants this subject. */
export const isWanted = (stream: Stream, subject: string): boolean =>
  [...stream.consumers.values()].some((consumer) => matchesFilters(getFilterSubjects(consumer), subject))

/** Whether this consumer still needs the message. */
function needs(consumer: Consumer, { seq, subject }: StoredMessage): boolean {
  if (!matchesFilters(getFilterSubjects(consumer), subject)) return false
  if (consumer.config.ack_policy === 'explicit')
    return seq >= consumer.nextSeq || consumer.pending.has(seq) || consumer.redeliver.includes(seq)
  return consumer.config.ack_policy === 'all' ? seq > consumer.floor.stream : seq >= consumer.nextSeq
}

/**
 * Handles a message that a consumer has finished with. A work queue deletes it at once, an interest stream when all
 * consumers have finished with it.
 */
export function applyAckRetention(broker: Broker, stream: Stream, seq: number): void {
  const stored = stream.messages.get(seq)
  if (stored === undefined || stream.config.retention === 'limits') return
  if (
    stream.config.retention === 'interest' &&
    [...stream.consumers.values()].some((consumer) => needs(consumer, stored))
  )
    return
  removeMessage(broker, stream, seq, 'acknowledged')
}

/** Deletes messages that no consumer wants any longer, after a consumer was deleted or its filter changed. */
export function dropUnwanted(broker: Broker, stream: Stream): void {
  if (stream.config.retention !== 'interest') return
  for (const stored of [...stream.messages.values()]) {
    if (![...stream.consumers.values()].some((consumer) => needs(consumer, stored)))
      removeMessage(broker, stream, stored.seq, 'nobody is interested')
  }
}
