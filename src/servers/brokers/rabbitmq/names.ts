import { describeResource, type Broker, type Channel, type Exchange, type Queue } from './state.ts'
import { refuse } from './wire/errors.ts'
import { lookup, type Table } from './wire/table.ts'

/** Removes line ends, which a name cannot contain. */
export const stripNewlines = (name: string): string => name.replace(/[\r\n]/g, '')

/** Converts sixteen random bytes to the form that they have in generated names. */
export const encodeNameToken = (bytes: Uint8Array): string =>
  btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')

export function requireExchange(broker: Broker, name: string): Exchange {
  return broker.state.exchanges.get(name) ?? refuse('not_found', `no ${describeResource(broker, 'exchange', name)}`)
}

export function refuseDefaultExchange(...names: string[]): void {
  if (names.includes('')) refuse('access_refused', 'operation not permitted on the default exchange')
}

/** Checks an argument that names an exchange. */
export function checkNaming(table: Table, key: string, of: string): void {
  const field = lookup(table, key)
  if (field !== undefined && field.type !== 'longstr')
    refuse('precondition_failed', `invalid type '${field.type}' for arg '${key}' in ${of}`)
}

/** The queue that an empty name means. */
export function resolveQueueName(channel: Channel, name: string): string {
  if (name !== '') return name
  return channel.lastQueue === '' ? refuse('not_found', 'no previously declared queue') : channel.lastQueue
}

/** Refuses access to an exclusive queue from another connection. */
export function checkAccess(broker: Broker, queue: Queue, fd: number): void {
  if (queue.owner !== null && queue.owner !== fd) refuseLockedQueue(broker, queue)
}

export function refuseLockedQueue(broker: Broker, queue: Queue): never {
  return refuse(
    'resource_locked',
    `cannot obtain exclusive access to locked ${describeResource(broker, 'queue', queue.name)}. It could be originally declared on another connection or the exclusive property value does not match that of the original declaration.`,
  )
}

export function requireAccessibleQueue(broker: Broker, channel: Channel, name: string): Queue {
  const queue = broker.state.queues.get(name) ?? refuse('not_found', `no ${describeResource(broker, 'queue', name)}`)
  checkAccess(broker, queue, channel.connection.fd)
  return queue
}
