import { reportProblem } from '../../../message-broker.ts'
import { route } from '../exchange/route.ts'
import type { Broker, Message } from '../state.ts'
import { emitPublished, emitUnroutable } from '../events.ts'
import { getTableString, type Field } from '../wire/table.ts'
import { enqueue } from './enqueue.ts'

/** Routes dead letters through their exchange, which may cause further ones. */
export function routeDeadLetters(broker: Broker): void {
  const { dead } = broker.state
  for (let letter = dead.shift(); letter !== undefined; letter = dead.shift())
    bury(broker, letter.message, letter.reason)
}

function bury(broker: Broker, message: Message, reason: string): void {
  const exchange = broker.state.exchanges.get(message.exchange)
  const routed = exchange === undefined ? [] : route(broker, exchange, message)
  const cycling = reason === 'rejected' ? [] : routed.filter((queue) => isCycle(queue.name, message.deaths))
  if (cycling.length > 0)
    reportProblem(
      broker,
      `a dead letter was dropped: it would go round for ever through ${cycling.map((queue) => queue.name).join(', ')}, without anybody having rejected it`,
    )
  const queues = routed.filter((queue) => !cycling.includes(queue))
  emitPublished(
    broker,
    message,
    queues.map((queue) => queue.name),
    '',
  )
  if (queues.length === 0)
    emitUnroutable(broker, message, cycling.length > 0 ? 'a cycle of dead letters' : 'unroutable')
  for (const queue of queues) enqueue(broker, queue, message, null)
}

/** Whether a dead letter goes in a circle: it was in this queue before, and no consumer has rejected it since. */
function isCycle(queue: string, deaths: Field[]): boolean {
  const at = deaths.findIndex((death) => death.type === 'table' && getTableString(death.value, 'queue') === queue)
  return (
    at >= 0 &&
    deaths
      .slice(0, at + 1)
      .every((death) => death.type === 'table' && getTableString(death.value, 'reason') !== 'rejected')
  )
}
