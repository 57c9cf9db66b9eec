import { isQuorum, describeResource, type Broker, type Channel, type Consumer, type Queue } from '../state.ts'
import { emitConsumer } from '../events.ts'
import { refuse } from '../wire/errors.ts'
import { dispatch } from './dispatch.ts'
import { resetQueueExpiry } from './removal.ts'
import { hasRoom, joinRotation } from './consumer-rotation.ts'

export function addConsumer(broker: Broker, consumer: Consumer): void {
  const { queue, channel } = consumer
  const taken = queue.settings.singleActive
    ? consumer.exclusive
    : queue.active !== null || (consumer.exclusive && queue.consumers.length > 0)
  if (taken && !isQuorum(queue))
    refuse('access_refused', `${describeResource(broker, 'queue', queue.name)} in exclusive use`)
  channel.consumers.set(consumer.tag, consumer)
  queue.consumers.push(consumer)
  if (queue.settings.singleActive) queue.active ??= consumer
  else if (consumer.exclusive && !isQuorum(queue)) queue.active = consumer
  joinRotation(queue, consumer)
  resetQueueExpiry(broker, queue)
  emitConsumer(broker, consumer, 'created')
}

/** Returns the channel's consumers to the rotation of their queues, now that they have room again. */
export function unblock(broker: Broker, channel: Channel): void {
  const queues = new Set<Queue>()
  for (const consumer of channel.consumers.values()) {
    if (!consumer.blocked || !hasRoom(broker, consumer)) continue
    joinRotation(consumer.queue, consumer)
    queues.add(consumer.queue)
  }
  for (const queue of queues) dispatch(broker, queue)
}
