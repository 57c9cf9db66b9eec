import { sendContent, sendMethod } from '../connection/send.ts'
import { requireAccessibleQueue, resolveQueueName } from '../names.ts'
import { dispatch, assignDelivery, buildDeliveryProperties } from '../queue/dispatch.ts'
import { countReady, takeHead } from '../queue/message-deque.ts'
import { resetQueueExpiry } from '../queue/removal.ts'
import { isQuorum, describeResource, type Broker, type Channel } from '../state.ts'
import { refuse } from '../wire/errors.ts'
import type { Args } from '../wire/methods.ts'

/** Delivers one message, if there is one. */
export function get(broker: Broker, channel: Channel, args: Args<'basic.get'>): void {
  const queue = resetQueueExpiry(broker, requireAccessibleQueue(broker, channel, resolveQueueName(channel, args.queue)))
  const of = describeResource(broker, 'queue', queue.name)
  if (isQuorum(queue) && queue.settings.singleActive) {
    refuse(
      'resource_locked',
      `cannot obtain access to locked ${of}. basic.get operations are not supported by quorum queues with single active consumer`,
    )
  }
  if (queue.held !== null) refuse('internal_error', `Cannot get a message from queue '${of}': timeout`)
  const stored = takeHead(queue)
  if (stored === undefined) return sendMethod(broker, channel, 'basic.get-empty', { reserved: '' })
  const deliveryTag = assignDelivery(broker, channel, queue, stored, null, args.noAck)
  sendContent(
    broker,
    channel,
    'basic.get-ok',
    {
      deliveryTag,
      redelivered: stored.redelivered,
      exchange: stored.message.exchange,
      routingKey: stored.message.keys[0]!,
      messageCount: countReady(queue),
    },
    buildDeliveryProperties(queue, stored),
    stored.message.body,
  )
  // Another message is now at the head of the queue and may have expired.
  dispatch(broker, queue)
}
