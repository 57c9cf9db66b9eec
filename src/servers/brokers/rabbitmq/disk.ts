import { flushAll } from './channel/flush.ts'
import { all, insert, push } from './queue/message-deque.ts'
import { dispatch } from './queue/dispatch.ts'
import { newQueue } from './queue/queues.ts'
import { resetQueueExpiry } from './queue/removal.ts'
import { isQuorum, type Broker, type Exchange, type Queue, type Rabbit, type QueuedMessage } from './state.ts'
import type { Account } from './config.ts'
import { emitExchange, emitQueue } from './events.ts'

/**
 * The data that a node finds at its next start (SPEC B2): its user and virtual host, durable exchanges and queues with
 * the bindings between them, persistent messages, and all messages in quorum queues. A confirm is sent only after the
 * message is on the disk, so SIGKILL loses no more than an orderly end.
 */
export interface Disk {
  account: Account
  exchanges: Exchange[]
  queues: (Pick<Queue, 'name' | 'args'> & { stored: QueuedMessage[] })[]
  messages: number
  /** Data that was not durable, and messages to deliver again. The next start logs both. */
  lost: { queues: string[]; messages: Place[]; out: Place[] }
}
interface Place {
  message: number
  channel: string
  queue: string
}

export function toDisk({ account, exchanges, queues, messages }: Rabbit): Disk {
  const kept = [...queues.values()].filter((queue) => queue.durable && queue.owner === null)
  const durable = [...exchanges.values()].filter((exchange) => exchange.durable)
  const survives = (kind: 'queue' | 'exchange', name: string): boolean =>
    kind === 'queue' ? kept.some((queue) => queue.name === name) : durable.some((exchange) => exchange.name === name)
  return {
    account,
    messages,
    exchanges: durable.map((exchange) => ({
      ...exchange,
      bindings: exchange.bindings.filter(({ kind, to }) => survives(kind, to)),
    })),
    queues: kept.map((queue) => ({
      name: queue.name,
      args: queue.args,
      stored: storedIn(queue).filter((stored) => isKept(queue, stored)),
    })),
    lost: {
      queues: [...queues.keys()].filter((name) => !survives('queue', name)),
      messages: [...queues.values()].flatMap((queue) =>
        storedIn(queue)
          .filter((stored) => !survives('queue', queue.name) || !isKept(queue, stored))
          .map((stored) => placeOf(queue, stored)),
      ),
      out: kept.flatMap((queue) =>
        [...queue.unacked].filter((stored) => isKept(queue, stored)).map((stored) => placeOf(queue, stored)),
      ),
    },
  }
}

const isKept = (queue: Queue, { message }: QueuedMessage): boolean => isQuorum(queue) || message.persistent
const placeOf = ({ name }: Queue, { message }: QueuedMessage): Place => ({
  message: message.number,
  channel: message.exchange,
  queue: name,
})

/** The messages of a queue. Unacknowledged ones are included, marked as redelivered. */
function storedIn(queue: Queue): QueuedMessage[] {
  const out = [...queue.unacked].map((stored) => ({ ...stored, redelivered: true, returns: stored.returns + 1 }))
  const held = (queue.held ?? []).map(({ message }, i) => ({
    message,
    position: queue.nextPosition + i,
    priority: 0,
    expiresAt: null,
    redelivered: false,
    returns: 0,
    attempts: 0,
  }))
  return [...all(queue.returned), ...out, ...queue.lanes.flatMap(all), ...held]
}

export function fromDisk(disk: Disk): Pick<Rabbit, 'account' | 'exchanges' | 'queues' | 'messages'> {
  const queues = disk.queues.map(({ name, args, stored }) => {
    const queue = newQueue({ name, args, durable: true, autoDelete: false, owner: null })
    for (const entry of stored) {
      if (isQuorum(queue) && entry.returns > 0) push(queue.returned, entry)
      else insert(queue.lanes[entry.priority]!, entry)
      queue.bytes += entry.message.body.length
      queue.nextPosition = Math.max(queue.nextPosition, entry.position + 1)
    }
    return queue
  })
  return {
    account: disk.account,
    messages: disk.messages,
    exchanges: new Map(disk.exchanges.map((exchange) => [exchange.name, exchange])),
    queues: new Map(queues.map((queue) => [queue.name, queue])),
  }
}

/** Logs after a restart which queues and exchanges still exist, and what was lost. */
export function logRecovery(broker: Broker, { lost }: Disk): void {
  const { io } = broker
  const system = 'rabbitmq'
  for (const place of lost.messages) io.emit({ kind: 'bus.drop', system, ...place, reason: 'it was not durable' })
  for (const place of lost.out) io.emit({ kind: 'bus.requeue', system, ...place, reason: 'its node started again' })
  for (const name of lost.queues)
    io.emit({ kind: 'bus.channel', system, what: 'queue', name, change: 'deleted', by: '', detail: {} })
  for (const exchange of broker.state.exchanges.values())
    if (exchange.name !== '' && !exchange.name.startsWith('amq.')) emitExchange(broker, exchange, 'created', '')
  for (const queue of [...broker.state.queues.values()]) {
    emitQueue(broker, queue, 'created', '')
    resetQueueExpiry(broker, queue)
    dispatch(broker, queue)
  }
  flushAll(broker)
}
