/** The queues of a storage account, by their names. Times are in ms since 1970. */
export type Queues = Map<string, Message[]>

/** `receipt`: who took it last, and may delete it. `visible`: from when on others see it. */
export interface Message {
  id: string
  text: string
  inserted: number
  expires: number
  visible: number
  receipt: string
  count: number
}

/** The first messages that anybody can take now, those that have waited longest first. Removes those that have expired. */
export function listVisibleMessages(queue: Message[], now: number, most: number): Message[] {
  const first: Message[] = []
  let kept = 0
  for (const message of queue) {
    if (message.expires <= now) continue
    queue[kept++] = message
    if (message.visible > now || message.visible >= (first[most - 1]?.visible ?? Infinity)) continue
    first.splice(first.findLastIndex(({ visible }) => visible <= message.visible) + 1, 0, message)
    first.length = Math.min(most, first.length)
  }
  queue.length = kept
  return first
}

/** What all queues hold together. */
export function measureQueues(queues: Queues): { messages: number; characters: number } {
  const content = { messages: 0, characters: 0 }
  for (const queue of queues.values()) {
    content.messages += queue.length
    for (const { text } of queue) content.characters += text.length
  }
  return content
}
