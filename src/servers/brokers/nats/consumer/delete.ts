import { publishActionAdvisory } from '../api/advisories.ts'
import type { Broker, Consumer, Stream } from '../state.ts'
import { emitConsumer } from '../events.ts'
import { isPush } from './consumer.ts'
import { armInactive } from './interest.ts'
import { expireWaiting, releaseWaiting } from './pull.ts'
import { dropUnwanted } from './retention.ts'

/** Deletes a consumer: on request, with its stream, or because nobody uses it. */
export function endConsumer(broker: Broker, stream: Stream, consumer: Consumer, by: string): void {
  stopTimers(broker, consumer)
  stream.consumers.delete(consumer.name)
  releaseWaiting(broker, consumer, '409 Consumer Deleted')
  emitConsumer(broker, stream, consumer, 'deleted', by)
  publishActionAdvisory(broker, 'delete', stream.config.name, consumer.name)
  dropUnwanted(broker, stream)
}

function stopTimers({ io }: Broker, consumer: Consumer): void {
  for (const timer of [
    consumer.pendingTimer?.id ?? null,
    consumer.waitTimer,
    consumer.heartbeat,
    consumer.inactiveTimer,
  ])
    if (timer !== null) io.cancel(timer)
  Object.assign(consumer, { pendingTimer: null, waitTimer: null, heartbeat: null, inactiveTimer: null })
}

/** Deletes a consumer that nobody has used for a while. */
export function inactiveDue(broker: Broker, stream: Stream, consumer: Consumer): void {
  const { io } = broker
  consumer.inactiveTimer = null
  if (isPush(consumer)) {
    if (!consumer.active) endConsumer(broker, stream, consumer, '')
    return
  }
  const rest = consumer.lastRequest + consumer.inactiveAfter - io.now
  if (rest > 0) consumer.inactiveTimer = io.at(io.now + rest, { inactive: [stream.config.name, consumer.name] })
  else if (expireWaiting(broker, stream, consumer, true) > 0) armInactive(broker, stream, consumer)
  else endConsumer(broker, stream, consumer, '')
}
