import type { BusMessage } from '../../../contract/bus.ts'
import type { BrokerView, Lane } from '../../../views/reducers/index.ts'

/** The queues or partitions of a broker by name, without its internal ones, which start with two underscores. */
export const listVisibleLanes = ({ lanes }: BrokerView): Lane[] =>
  [...lanes.values()]
    .filter((lane) => !lane.channel.startsWith('__'))
    .sort((a, b) => a.channel.localeCompare(b.channel) || (a.partition ?? 0) - (b.partition ?? 0))

/**
 * Returns the channels to which a message can be published: queues or topics, or exchanges and subjects if the system
 * has them.
 */
export function listPublishChannels({ system, lanes, list, channels }: BrokerView): string[] {
  if (system === 'rabbitmq')
    return [...channels.values()].filter(({ what, name }) => what === 'exchange' && name !== '').map(({ name }) => name)
  if (system === 'nats')
    return [...new Set(list.slice(-500).map(({ channel }) => channel))].filter((channel) => !channel.startsWith('$'))
  if (system === 'aws')
    return [...channels.values()].filter(({ what }) => what === 'queue' || what === 'topic').map(({ name }) => name)
  return [...new Set([...lanes.values()].map(({ channel }) => channel))].filter((channel) => !channel.startsWith('__'))
}

/**
 * Returns the form's initial values: for RabbitMQ, the first queue through the default exchange; otherwise, the first
 * channel.
 */
export function defaultMessage(broker: BrokerView): BusMessage {
  const blank: BusMessage = { channel: '', key: null, headers: [], body: '' }
  if (broker.system === 'rabbitmq') return { ...blank, routing: [...broker.lanes.values()][0]?.channel ?? '' }
  return { ...blank, channel: listPublishChannels(broker)[0] ?? '' }
}
