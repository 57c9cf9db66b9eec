import type { BusMessage, BusReplay } from '../../../contract/bus.ts'
import type { BrokerFault } from '../../../contract/faults-broker.ts'
import { parseJson } from '../../../lib/parse-json.ts'
import { reportProblem } from '../../message-broker.ts'
import { encodeUtf8 } from '../../payload.ts'
import { route } from './exchange/route.ts'
import { enqueue, requeue } from './queue/enqueue.ts'
import { takeHead } from './queue/message-deque.ts'
import type { Broker, Exchange, Message } from './state.ts'
import { PROPERTIES, emitDropped, emitPublished, emitUnroutable } from './events.ts'
import { writeProperties, type Properties } from './wire/properties.ts'
import { text, type Table } from './wire/table.ts'

/** Bytes that are neither JSON nor text. */
const POISON = Uint8Array.of(0xff, 0xfe, 0x00, 0x7b, 0x22, 0x70, 0x6f, 0x69, 0x73, 0x6f, 0x6e)

/**
 * Publishes a learner's message (SPEC B4) to an exchange, or directly to the queue of that name. It is persistent, and
 * its content type is guessed from the text.
 */
export function publishManually(broker: Broker, message: BusMessage): void {
  put(broker, message.channel, message.routing ?? message.key ?? '', propertiesOf(message), encodeUtf8(message.body))
}

/**
 * The properties of a message. When the learner publishes a message again, its headers contain the properties, and
 * those that a server has added.
 */
function propertiesOf({ headers, body }: BusMessage): Properties {
  const properties: Properties = {
    contentType: parseJson(body) !== undefined ? 'application/json' : 'text/plain',
    deliveryMode: 2,
  }
  const rest: Table = []
  for (const [name, value] of headers) {
    const property = PROPERTIES.find(([, label]) => label === name)?.[0]
    if (property === 'deliveryMode' || property === 'priority') properties[property] = Number(value) & 0xff
    else if (property !== undefined) properties[property] = value
    else if (!/^x-(death|first-death-.*|delivery-count)$/.test(name)) rest.push([name, text(value)])
  }
  return rest.length === 0 ? properties : { ...properties, headers: rest }
}

/** [F31] Publishes a message that no consumer can read. */
export function publishPoison(broker: Broker, id: string, spec: Extract<BrokerFault, { type: 'poison' }>): void {
  broker.io.hit(id, `a message that cannot be read lies in ${spec.channel}`)
  put(
    broker,
    spec.channel,
    spec.key ?? '',
    { contentType: 'application/json', deliveryMode: 2 },
    spec.body === undefined ? POISON : encodeUtf8(spec.body),
    id,
  )
}

function put(
  broker: Broker,
  channel: string,
  key: string,
  properties: Properties,
  body: Uint8Array,
  fault?: string,
): void {
  const { state } = broker
  const exchange = state.exchanges.get(channel)
  // If no exchange has this name, it is the name of a queue.
  const [through, routing] =
    exchange === undefined && state.queues.has(channel) ? [state.exchanges.get('')!, channel] : [exchange, key]
  if (through === undefined)
    return reportProblem(broker, `nothing was published: there is no exchange and no queue ${channel}`)
  send(
    broker,
    through,
    {
      number: 0,
      exchange: through.name,
      keys: [routing],
      properties,
      raw: writeProperties(properties),
      body,
      persistent: true,
      deaths: [],
    },
    fault,
  )
}

function send(broker: Broker, exchange: Exchange, message: Message, fault?: string): void {
  const queues = route(broker, exchange, message)
  message.number = ++broker.state.messages
  emitPublished(
    broker,
    message,
    queues.map((queue) => queue.name),
    '',
    undefined,
    fault,
  )
  if (queues.length === 0) emitUnroutable(broker, message, 'unroutable')
  for (const queue of queues) enqueue(broker, queue, message, null)
}

/**
 * Makes a queue deliver messages again. RabbitMQ does not keep acknowledged messages, so this only returns
 * unacknowledged deliveries to their queue, or moves the messages of another queue (of dead letters) to it, like "move
 * messages" on the management page.
 */
export function replayManually(broker: Broker, from: BusReplay): void {
  const { state } = broker
  const [source, target] = [state.queues.get(from.channel), state.queues.get(from.queue)]
  if (target === undefined) return reportProblem(broker, `nothing to replay: there is no queue ${from.queue}`)
  if (source === undefined || source === target) {
    reportProblem(
      broker,
      `RabbitMQ keeps no message that was acknowledged, so ${target.name} cannot read from an offset; its open deliveries go back to it instead`,
    )
    // Their channels keep the delivery tags. Those must settle nothing now, so copies go back.
    const copies = [...target.unacked].map((stored) => ({ ...stored }))
    target.unacked.clear()
    return requeue(broker, target, copies, 'by hand')
  }
  reportProblem(broker, `RabbitMQ has no offsets: all that waits in ${source.name} moves to ${target.name} instead`)
  for (let stored = takeHead(source); stored !== undefined; stored = takeHead(source)) {
    emitDropped(broker, source, stored, `moved to ${target.name} by hand`)
    send(broker, state.exchanges.get('')!, { ...stored.message, exchange: '', keys: [target.name], deaths: [] })
  }
}
