import { sendContent } from '../connection/send.ts'
import { armAckTimeout } from '../channel/arm-ack-timeout.ts'
import { redeliverSometimes } from '../faults/queue-faults.ts'
import { isQuorum, type Broker, type Channel, type Consumer, type Queue, type QueuedMessage } from '../state.ts'
import { emitDelivered, emitSettled } from '../events.ts'
import { writeProperties } from '../wire/properties.ts'
import { withField } from '../wire/table.ts'
import { expireHeads } from './expiry.ts'
import { isEmpty, takeHead } from './message-deque.ts'
import { nextConsumer } from './consumer-rotation.ts'

/** Delivers messages as long as a consumer has room. A `fresh` message is offered once before it can expire. */
export function dispatch(broker: Broker, queue: Queue, fresh = false): void {
  for (let offered = fresh; ; offered = false) {
    if (!offered) expireHeads(broker, queue)
    if (queue.held !== null || queue.gone || isEmpty(queue)) return
    const consumer = nextConsumer(broker, queue)
    if (consumer === undefined) return offered ? expireHeads(broker, queue) : undefined
    deliver(broker, queue, consumer, takeHead(queue)!)
  }
}

export function onTtlTimer(broker: Broker, name: string): void {
  const queue = broker.state.queues.get(name)
  if (queue === undefined) return
  queue.ttlTimer = null
  dispatch(broker, queue)
}

function deliver(broker: Broker, queue: Queue, consumer: Consumer, stored: QueuedMessage): void {
  const { channel, tag } = consumer
  const deliveryTag = assignDelivery(broker, channel, queue, stored, consumer)
  sendContent(
    broker,
    channel,
    'basic.deliver',
    {
      consumerTag: tag,
      deliveryTag,
      redelivered: stored.redelivered,
      exchange: stored.message.exchange,
      routingKey: stored.message.keys[0]!,
    },
    buildDeliveryProperties(queue, stored),
    stored.message.body,
  )
}

/** Takes a message out of its queue for a channel, until the channel settles it. Returns its delivery tag. */
export function assignDelivery(
  broker: Broker,
  channel: Channel,
  queue: Queue,
  stored: QueuedMessage,
  consumer: Consumer | null,
  noAck = consumer?.noAck ?? false,
): number {
  const { io } = broker
  const tag = channel.nextTag++
  stored.attempts++
  emitDelivered(broker, queue, stored, channel)
  if (noAck) {
    emitSettled(broker, queue, stored, channel, 'ack')
    redeliverSometimes(broker, queue, stored)
    return tag
  }
  queue.unacked.add(stored)
  channel.unacked.set(tag, { tag, queue, stored, consumer, at: io.now })
  if (consumer !== null) consumer.held++
  armAckTimeout(broker, channel)
  return tag
}

/** The properties to deliver. A quorum queue adds how often the message was returned. */
export function buildDeliveryProperties(queue: Queue, { message, returns }: QueuedMessage): Uint8Array {
  if (!isQuorum(queue)) return message.raw
  return writeProperties({
    ...message.properties,
    headers: withField(message.properties.headers ?? [], 'x-delivery-count', { type: 'long', value: returns }),
  })
}
