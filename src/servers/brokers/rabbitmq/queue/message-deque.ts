import type { Queue, QueuedMessage, MessageDeque } from '../state.ts'

export const newDeque = (): MessageDeque => ({ items: [], head: 0 })
const length = (lane: MessageDeque): number => lane.items.length - lane.head
export const first = (lane: MessageDeque): QueuedMessage | undefined => lane.items[lane.head]
export const all = (lane: MessageDeque): QueuedMessage[] => lane.items.slice(lane.head)
export const push = (lane: MessageDeque, stored: QueuedMessage): void => {
  lane.items.push(stored)
}

export function shift(lane: MessageDeque): QueuedMessage | undefined {
  const stored = lane.items[lane.head]
  if (stored === undefined) return undefined
  lane.head++
  if (lane.head * 2 > lane.items.length) {
    lane.items.splice(0, lane.head)
    lane.head = 0
  }
  return stored
}

/** Inserts a message by its position. */
export function insert(lane: MessageDeque, stored: QueuedMessage): void {
  let low = lane.head
  let high = lane.items.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (lane.items[middle]!.position < stored.position) low = middle + 1
    else high = middle
  }
  lane.items.splice(low, 0, stored)
}

export function clear(lane: MessageDeque): QueuedMessage[] {
  const gone = all(lane)
  lane.items = []
  lane.head = 0
  return gone
}

/**
 * The deques of a queue in the order in which they are emptied. A quorum queue delivers returned messages first, a
 * classic queue higher priorities first.
 */
export const listDeques = (queue: Queue): MessageDeque[] =>
  queue.lanes.length === 1 ? [queue.returned, queue.lanes[0]!] : queue.lanes.toReversed()

export const countReady = (queue: Queue): number =>
  queue.lanes.reduce((sum, lane) => sum + length(lane), length(queue.returned))
export const isEmpty = (queue: Queue): boolean => listDeques(queue).every((lane) => length(lane) === 0)

export function takeHead(queue: Queue): QueuedMessage | undefined {
  for (const lane of listDeques(queue)) {
    const stored = shift(lane)
    if (stored === undefined) continue
    queue.bytes -= stored.message.body.length
    return stored
  }
  return undefined
}
