import { msToNs } from '../../../../lib/time.ts'
import type { BrokerFault } from '../../../../contract/faults-broker.ts'
import { POISON, reportProblem } from '../../../message-broker.ts'
import { publishManually } from '../manual-commands.ts'
import { sendToController } from '../cluster/quorum.ts'
import { maybeRebalance } from '../group/rebalance.ts'
import { leads, type Broker } from '../state.ts'

/** An election takes a second, unless the fault sets a time. */
const ELECTION_MS = 1000

export function faultBegins(broker: Broker, id: string, spec: BrokerFault): void {
  switch (spec.type) {
    case 'leader_election':
      return loseLeaders(broker, id, spec)
    case 'rebalance':
      return rebalance(broker, id)
    case 'poison':
      broker.io.hit(id, `a message that cannot be read lies in ${spec.channel}`)
      return publishManually(
        broker,
        { channel: spec.channel, key: spec.key ?? null, headers: [], body: spec.body ?? POISON },
        id,
      )
    case 'eviction':
      return reportProblem(broker, 'eviction means nothing to Kafka: records go by retention or compaction only')
    case 'slow_broker':
    case 'redelivery':
    case 'lost_ack':
    case 'full_queue':
  }
}

function loseLeaders(broker: Broker, id: string, spec: Extract<BrokerFault, { type: 'leader_election' }>): void {
  const { io, state } = broker
  for (const topic of state.topics.values()) {
    if (spec.channel !== undefined && spec.channel !== topic.name) continue
    for (const partition of topic.partitions) {
      if ((spec.partition ?? partition.index) !== partition.index || !leads(state, partition)) continue
      io.hit(id, `${topic.name}/${partition.index} has no leader`)
      sendToController(broker, {
        kind: 'resign',
        topic: topic.name,
        index: partition.index,
        ms: spec.downtime ?? ELECTION_MS,
      })
    }
  }
}

/** Makes all members of the named groups rejoin, at the fault's interval as long as it lasts. */
export function rebalance(broker: Broker, id: string): void {
  const fault = broker.io.faults('rebalance').find((one) => one.id === id)
  if (fault === undefined) return
  for (const group of broker.state.groups.values()) {
    if ((fault.spec.queue ?? group.id) !== group.id || group.members.size === 0) continue
    broker.io.hit(id, `group ${group.id} rebalances`)
    maybeRebalance(broker, group, 'a fault')
  }
  if (fault.spec.every !== undefined && fault.spec.every > 0)
    broker.io.at(broker.io.now + msToNs(fault.spec.every), { rebalance: id })
}
