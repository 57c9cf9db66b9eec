import { msToNs } from '../../../../lib/time.ts'
import type { BrokerFault } from '../../../../contract/faults-broker.ts'
import { reportProblem } from '../../../message-broker.ts'
import { publishPoison } from '../manual-commands.ts'
import { flushAll } from '../channel/flush.ts'
import { unblockAll } from '../connection/input.ts'
import { enqueue, dispatchAndTrim } from '../queue/enqueue.ts'
import { dispatch } from '../queue/dispatch.ts'
import { isQuorum, type Broker, type QueuedMessage } from '../state.ts'
import { emitLeader, emitRequeued } from '../events.ts'
import { insert, push } from '../queue/message-deque.ts'

/** An election takes a second, unless the fault sets a time. */
const ELECTION_MS = 1000

export function faultBegins(broker: Broker, id: string, spec: BrokerFault): void {
  switch (spec.type) {
    case 'leader_election':
      return loseLeaders(broker, id, spec)
    case 'poison':
      return publishPoison(broker, id, spec)
    case 'rebalance':
      return reportProblem(
        broker,
        'rebalance means nothing to RabbitMQ: consumers share a queue message by message, and own no part of it',
      )
    case 'eviction':
      return reportProblem(
        broker,
        'eviction means nothing to RabbitMQ: messages go by acknowledgement, age or limits only',
      )
    case 'slow_broker':
    case 'redelivery':
    case 'lost_ack':
    case 'full_queue':
  }
}

export function faultEnds(broker: Broker, spec: BrokerFault): void {
  if (
    spec.type === 'full_queue' &&
    spec.channel === undefined &&
    !broker.io.faults('full_queue').some((one) => one.spec.channel === undefined)
  )
    unblockAll(broker)
}

/**
 * [F26] Takes the leader from quorum queues. They accept and deliver nothing, and publishes to them wait unconfirmed.
 */
function loseLeaders(broker: Broker, id: string, spec: Extract<BrokerFault, { type: 'leader_election' }>): void {
  const { io, state } = broker
  const queues = [...state.queues.values()].filter(
    (queue) => isQuorum(queue) && (spec.channel ?? queue.name) === queue.name && queue.held === null,
  )
  if (queues.length === 0)
    reportProblem(
      broker,
      `no leader was lost: only quorum queues have one, and ${spec.channel === undefined ? 'there is none' : `${spec.channel} is none`}`,
    )
  for (const queue of queues) {
    queue.held = []
    io.hit(id, `${queue.name} has no leader`)
    emitLeader(broker, queue, 'the leader is lost')
    io.at(io.now + msToNs(spec.downtime ?? ELECTION_MS), { elect: queue.name })
  }
}

export function elect(broker: Broker, name: string): void {
  const queue = broker.state.queues.get(name)
  if (queue === undefined || queue.held === null) return
  const waiting = queue.held
  queue.held = null
  queue.epoch++
  emitLeader(broker, queue, 'elected')
  for (const { message, confirm } of waiting) enqueue(broker, queue, message, confirm)
  dispatch(broker, queue)
  flushAll(broker)
}

/** [F29] Puts a message back into its old place in the queue. */
export function redeliver(broker: Broker, name: string, stored: QueuedMessage): void {
  const queue = broker.state.queues.get(name)
  if (queue === undefined) return
  stored.redelivered = true
  emitRequeued(broker, queue, stored, 'its acknowledgement was lost')
  queue.bytes += stored.message.body.length
  if (isQuorum(queue)) {
    stored.returns++
    push(queue.returned, stored)
  } else insert(queue.lanes[stored.priority]!, stored)
  dispatchAndTrim(broker, queue)
}
