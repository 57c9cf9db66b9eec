import type { Broker, Exchange, Message, Queue } from '../state.ts'
import { getTableString } from '../wire/table.ts'
import { headersMatch, topicMatches } from './match.ts'

/**
 * The names of the queues to which a message is routed. It follows bindings between exchanges, and uses an alternate
 * exchange if there is no other route.
 */
export function route({ state }: Broker, exchange: Exchange, message: Pick<Message, 'keys' | 'properties'>): Queue[] {
  const found = new Set<string>()
  const seen = new Set([exchange.name])
  const open = [exchange]
  const follow = (name: string): void => {
    const next = seen.has(name) ? undefined : state.exchanges.get(name)
    seen.add(name)
    if (next !== undefined) open.push(next)
  }
  for (let current = open.pop(); current !== undefined; current = open.pop()) {
    // The default exchange has a binding to every queue, with the queue's name as the key.
    if (current.name === '') {
      for (const key of message.keys) found.add(key)
      continue
    }
    const taken = current.bindings.filter((binding) => matches(current, binding.key, binding.args, message))
    for (const { kind, to } of taken) {
      if (kind === 'queue') found.add(to)
      else follow(to)
    }
    const alternate = getTableString(current.args, 'alternate-exchange')
    if (taken.length === 0 && alternate !== undefined) follow(alternate)
  }
  return [...found].sort().flatMap((name) => state.queues.get(name) ?? [])
}

function matches(
  exchange: Exchange,
  key: string,
  args: Exchange['args'],
  message: Pick<Message, 'keys' | 'properties'>,
): boolean {
  switch (exchange.type) {
    case 'direct':
      return message.keys.includes(key)
    case 'fanout':
      return true
    case 'topic':
      return message.keys.some((one) => topicMatches(key, one))
    case 'headers':
      return headersMatch(args, message.properties.headers ?? [])
  }
}
