import { checkNaming, stripNewlines, requireExchange, refuseDefaultExchange } from '../names.ts'
import { checkSame, checkSameArguments } from '../queue/arguments.ts'
import {
  EXCHANGE_TYPES,
  describeResource,
  type Broker,
  type Channel,
  type Exchange,
  type ExchangeType,
  type Rabbit,
} from '../state.ts'
import { getChannelPeer, emitExchange } from '../events.ts'
import { refuse } from '../wire/errors.ts'
import type { Args } from '../wire/methods.ts'
import { removeExchange } from './removal.ts'

/** The exchanges of a new virtual host. */
export function createDefaultExchanges(): Rabbit['exchanges'] {
  const own: [string, ExchangeType][] = [
    ['', 'direct'],
    ['amq.direct', 'direct'],
    ['amq.fanout', 'fanout'],
    ['amq.topic', 'topic'],
    ['amq.headers', 'headers'],
    ['amq.match', 'headers'],
    ['amq.rabbitmq.trace', 'topic'],
  ]
  return new Map(
    own.map(([name, type]) => [
      name,
      newExchange(name, type, { durable: true, autoDelete: false, internal: name === 'amq.rabbitmq.trace', args: [] }),
    ]),
  )
}

const newExchange = (
  name: string,
  type: ExchangeType,
  rest: Pick<Exchange, 'durable' | 'autoDelete' | 'internal' | 'args'>,
): Exchange => ({ name, type, ...rest, bindings: [] })

export function declareExchange(broker: Broker, channel: Channel, args: Args<'exchange.declare'>): void {
  const { state } = broker
  const name = stripNewlines(args.exchange)
  if (args.passive) {
    refuseDefaultExchange(name)
    requireExchange(broker, name)
    return
  }
  const type =
    EXCHANGE_TYPES.find((one) => one === args.type) ?? refuse('command_invalid', `unknown exchange type '${args.type}'`)
  refuseDefaultExchange(name)
  const found = state.exchanges.get(name)
  if (found !== undefined) return same(broker, found, type, args)
  if (name.startsWith('amq.')) refuse('access_refused', `exchange name '${name}' contains reserved prefix 'amq.*'`)
  checkNaming(args.arguments, 'alternate-exchange', describeResource(broker, 'exchange', name))
  const exchange = newExchange(name, type, {
    durable: args.durable,
    autoDelete: args.autoDelete,
    internal: args.internal,
    args: args.arguments,
  })
  state.exchanges.set(name, exchange)
  emitExchange(broker, exchange, 'created', getChannelPeer(broker, channel), channel.connection.fd)
}

function same(broker: Broker, exchange: Exchange, type: ExchangeType, args: Args<'exchange.declare'>): void {
  const check = (key: string, current: unknown, received: unknown): void =>
    checkSame(broker, 'exchange', exchange.name, key, current, received)
  check('type', exchange.type, type)
  check('durable', exchange.durable, args.durable)
  check('auto_delete', exchange.autoDelete, args.autoDelete)
  check('internal', exchange.internal, args.internal)
  checkSameArguments(broker, 'exchange', exchange.name, ['alternate-exchange'], exchange.args, args.arguments)
}

export function deleteExchange(broker: Broker, channel: Channel, args: Args<'exchange.delete'>): void {
  const name = stripNewlines(args.exchange)
  refuseDefaultExchange(name)
  if (name.startsWith('amq.'))
    refuse('access_refused', `deletion of system ${describeResource(broker, 'exchange', name)} not allowed`)
  const exchange = broker.state.exchanges.get(name)
  if (exchange === undefined) return
  if (args.ifUnused && exchange.bindings.length > 0)
    refuse('precondition_failed', `${describeResource(broker, 'exchange', name)} in use`)
  removeExchange(broker, exchange, channel)
}
