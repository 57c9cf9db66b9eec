import {
  requireAccessibleQueue,
  checkAccess,
  checkNaming,
  stripNewlines,
  refuseLockedQueue,
  resolveQueueName,
  encodeNameToken,
} from '../names.ts'
import { isQuorum, describeResource, type Broker, type Channel, type Queue } from '../state.ts'
import { getChannelPeer, emitDropped, emitQueue } from '../events.ts'
import { refuse } from '../wire/errors.ts'
import type { Args } from '../wire/methods.ts'
import type { Table } from '../wire/table.ts'
import { checkDeclared, checkSame, checkSameArguments, queueArguments } from './arguments.ts'
import { newDeque, countReady } from './message-deque.ts'
import { drainQueue, removeQueue, resetQueueExpiry } from './removal.ts'
import { parseQueueSettings } from './settings.ts'

interface QueueOf {
  name: string
  durable: boolean
  autoDelete: boolean
  owner: number | null
  args: Table
}

export function newQueue(of: QueueOf): Queue {
  const settings = parseQueueSettings(of.args)
  return {
    ...of,
    settings,
    lanes: Array.from({ length: (settings.maxPriority ?? 0) + 1 }, newDeque),
    returned: newDeque(),
    bytes: 0,
    nextPosition: 1,
    consumers: [],
    round: [],
    active: null,
    unacked: new Set(),
    ttlTimer: null,
    expiryTimer: null,
    refusing: false,
    held: null,
    epoch: 1,
    gone: false,
  }
}

export function declareQueue(broker: Broker, channel: Channel, args: Args<'queue.declare'>): Queue {
  const { io, state } = broker
  const fd = channel.connection.fd
  const given = stripNewlines(args.queue)
  if (args.passive) return resetQueueExpiry(broker, requireAccessibleQueue(broker, channel, given))
  const quorum = parseQueueSettings(args.arguments).type === 'quorum'
  if (given === '' && quorum)
    refuse('precondition_failed', 'Cannot declare a server-named queue for type rabbit_quorum_queue')
  const name = given === '' ? `amq.gen-${encodeNameToken(io.random(16))}` : given
  const durable = args.durable && !args.exclusive
  const found = state.queues.get(name)
  if (found !== undefined) {
    same(broker, found, args, durable, fd)
    return resetQueueExpiry(broker, found)
  }
  if (given.startsWith('amq.')) refuse('access_refused', `queue name '${given}' contains reserved prefix 'amq.*'`)
  checkNaming(args.arguments, 'x-dead-letter-exchange', describeResource(broker, 'queue', name))
  checkDeclared(broker, name, args.arguments)
  const impossible =
    quorum && (args.autoDelete ? 'auto-delete' : args.exclusive ? 'exclusive-owner' : durable ? null : 'non-durable')
  if (impossible)
    refuse('precondition_failed', `invalid property '${impossible}' for ${describeResource(broker, 'queue', name)}`)
  const queue = newQueue({
    name,
    durable,
    autoDelete: args.autoDelete,
    owner: args.exclusive ? fd : null,
    args: args.arguments,
  })
  state.queues.set(name, queue)
  emitQueue(broker, queue, 'created', getChannelPeer(broker, channel), fd)
  return resetQueueExpiry(broker, queue)
}

function same(broker: Broker, queue: Queue, args: Args<'queue.declare'>, durable: boolean, fd: number): void {
  if (queue.owner !== (args.exclusive ? fd : null)) refuseLockedQueue(broker, queue)
  checkSame(broker, 'queue', queue.name, 'durable', queue.durable, durable)
  checkSame(broker, 'queue', queue.name, 'auto_delete', queue.autoDelete, args.autoDelete)
  checkSameArguments(broker, 'queue', queue.name, queueArguments(queue.settings.type), queue.args, args.arguments)
}

/** Deletes a queue and returns how many messages it had. A queue that does not exist is not an error. */
export function deleteQueue(broker: Broker, channel: Channel, args: Args<'queue.delete'>): number {
  const queue = broker.state.queues.get(stripNewlines(resolveQueueName(channel, args.queue)))
  if (queue === undefined) return 0
  checkAccess(broker, queue, channel.connection.fd)
  const of = describeResource(broker, 'queue', queue.name)
  const flag = args.ifUnused ? 'if-unused' : args.ifEmpty ? 'if-empty' : null
  if (isQuorum(queue) && flag !== null)
    refuse(
      'not_implemented',
      `cannot delete ${of}. queue.delete operations with ${flag} flag set are not supported by quorum queues`,
    )
  const ready = countReady(queue)
  if (args.ifEmpty && ready > 0) refuse('precondition_failed', `${of} not empty`)
  if (args.ifUnused && queue.consumers.length > 0) refuse('precondition_failed', `${of} in use`)
  removeQueue(broker, queue, channel, 'its queue was deleted')
  return ready
}

export function purgeQueue(broker: Broker, channel: Channel, name: string): number {
  const queue = requireAccessibleQueue(broker, channel, name)
  const gone = drainQueue(queue)
  for (const stored of gone) emitDropped(broker, queue, stored, 'purged')
  return gone.length
}
