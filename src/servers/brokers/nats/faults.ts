import type { BrokerFault } from '../../../contract/faults-broker.ts'
import { msToNs } from '../../../lib/time.ts'
import { POISON, reportProblem } from '../../message-broker.ts'
import { publishManually } from './manual-commands.ts'
import { releaseWaiting } from './consumer/pull.ts'
import { markReady } from './consumer/consumer.ts'
import type { Broker, Stream } from './state.ts'
import { emitLeader } from './events.ts'
import { matches } from './subjects.ts'

/** An election takes a second, unless the fault sets a time. */
const ELECTION_MS = 1000

export function faultBegins(broker: Broker, id: string, spec: BrokerFault): void {
  switch (spec.type) {
    case 'leader_election':
      return loseLeaders(broker, id, spec)
    case 'poison':
      broker.io.hit(id, `a message that cannot be read lies in ${spec.channel}`)
      return publishManually(broker, { channel: spec.channel, key: null, headers: [], body: spec.body ?? POISON }, id)
    case 'rebalance':
      return reportProblem(
        broker,
        'rebalance means nothing to NATS: a queue group has no owners; who gets a message is drawn anew for each',
      )
    case 'eviction':
      return reportProblem(broker, 'eviction means nothing to NATS: a stream drops messages by its limits only')
    case 'slow_broker':
    case 'redelivery':
    case 'lost_ack':
    case 'full_queue':
  }
}

const isTargeted = ({ config }: Stream, channel: string | undefined): boolean =>
  channel === undefined || config.name === channel || config.subjects.some((subject) => matches(subject, channel))

/**
 * Takes the leader from streams. Such a stream does not answer: publishers get "no responders", pull requests end with
 * 409, and the API is unavailable.
 */
function loseLeaders(
  broker: Broker,
  id: string,
  { channel, downtime }: Extract<BrokerFault, { type: 'leader_election' }>,
): void {
  const { io, state } = broker
  for (const stream of state.streams.values()) {
    if (stream.leaderless || !isTargeted(stream, channel)) continue
    stream.leaderless = true
    io.hit(id, `stream ${stream.config.name} has no leader`)
    emitLeader(broker, stream, false, 'the leader is lost')
    for (const consumer of stream.consumers.values()) releaseWaiting(broker, consumer, '409 Leadership Change')
    io.at(io.now + msToNs(downtime ?? ELECTION_MS), { elect: stream.config.name })
  }
}

export function elect(broker: Broker, stream: Stream): void {
  stream.leaderless = false
  emitLeader(broker, stream, true, 'elected')
  for (const consumer of stream.consumers.values()) markReady(broker, stream, consumer)
}
