import { msToNs, type Ns } from '../../../../lib/time.ts'
import type { Broker, Message, Queue } from '../state.ts'
import { deadLetter } from './dead-letter.ts'
import { first, listDeques, shift } from './message-deque.ts'

/** When a message expires in a queue: after the queue's TTL or its own, whichever is shorter. */
export function computeMessageExpiry({ io }: Broker, queue: Queue, message: Message): Ns | null {
  const own = message.properties.expiration === undefined ? Infinity : Number(message.properties.expiration)
  const ttl = Math.min(queue.settings.messageTtl ?? Infinity, own)
  return ttl === Infinity ? null : io.now + msToNs(ttl)
}

/**
 * Removes expired messages from the head of a queue. An expired message behind a younger one stays until it reaches the
 * head.
 */
export function expireHeads(broker: Broker, queue: Queue): void {
  const { io } = broker
  if (queue.held !== null) return
  for (const lane of listDeques(queue)) {
    let head = first(lane)
    while (head !== undefined && head.expiresAt !== null && head.expiresAt <= io.now) {
      shift(lane)
      queue.bytes -= head.message.body.length
      deadLetter(broker, queue, head, 'expired')
      head = first(lane)
    }
    if (head !== undefined) return arm(broker, queue, head.expiresAt)
  }
  arm(broker, queue, null)
}

function arm({ io }: Broker, queue: Queue, at: Ns | null): void {
  if (queue.ttlTimer?.at === (at ?? undefined)) return
  if (queue.ttlTimer !== null) io.cancel(queue.ttlTimer.id)
  queue.ttlTimer = at === null ? null : { id: io.at(at, { ttl: queue.name }), at }
}
