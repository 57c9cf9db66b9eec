import { msToNs } from '../../../../lib/time.ts'
import { sendMethod } from '../connection/send.ts'
import { removeBindingsTo } from '../exchange/removal.ts'
import type { Broker, Channel, Consumer, Queue, QueuedMessage } from '../state.ts'
import { getChannelPeer, emitDropped, emitQueue } from '../events.ts'
import { clear } from './message-deque.ts'
import { detach } from './consumer-rotation.ts'

/** Restarts the timer for x-expires: a queue without consumers is deleted if nobody uses it for that time. */
export function resetQueueExpiry(broker: Broker, queue: Queue): Queue {
  const { io } = broker
  if (queue.expiryTimer !== null) io.cancel(queue.expiryTimer)
  queue.expiryTimer =
    queue.settings.expires === null || queue.consumers.length > 0 || queue.gone
      ? null
      : io.at(io.now + msToNs(queue.settings.expires), { expire: queue.name })
  return queue
}

export function onQueueExpired(broker: Broker, name: string): void {
  const queue = broker.state.queues.get(name)
  if (queue === undefined) return
  queue.expiryTimer = null
  if (queue.consumers.length === 0) removeQueue(broker, queue, null, 'its queue expired')
}

/** Deletes a queue with its messages. Consumers are told if their client supports it. */
export function removeQueue(broker: Broker, queue: Queue, channel: Channel | null, reason: string): void {
  const { io, state } = broker
  queue.gone = true
  state.queues.delete(queue.name)
  for (const stored of [...drainQueue(queue), ...queue.unacked]) emitDropped(broker, queue, stored, reason)
  queue.unacked.clear()
  if (queue.ttlTimer !== null) io.cancel(queue.ttlTimer.id)
  if (queue.expiryTimer !== null) io.cancel(queue.expiryTimer)
  for (const consumer of queue.consumers) {
    detach(broker, consumer)
    if (consumer.channel.connection.capabilities.includes('consumer_cancel_notify'))
      sendMethod(broker, consumer.channel, 'basic.cancel', { consumerTag: consumer.tag, nowait: true })
  }
  removeBindingsTo(broker, 'queue', queue.name, channel)
  emitQueue(broker, queue, 'deleted', getChannelPeer(broker, channel), channel?.connection.fd)
}

/** Removes and returns all messages that could be delivered. */
export function drainQueue(queue: Queue): QueuedMessage[] {
  queue.bytes = 0
  return [...clear(queue.returned), ...queue.lanes.flatMap(clear)]
}

/** Removes a consumer. An auto-delete queue is deleted with its last one. `dispatch` serves the next consumer. */
export function removeConsumer(broker: Broker, consumer: Consumer): void {
  const { queue } = consumer
  detach(broker, consumer)
  if (queue.autoDelete && queue.consumers.length === 0)
    removeQueue(broker, queue, null, 'its queue went with its last consumer')
  else resetQueueExpiry(broker, queue)
}
