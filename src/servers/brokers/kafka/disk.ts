import { type Broker, type Kafka, after } from './state.ts'
import { resetSessionTimer } from './group/members.ts'
import { newQuorum } from './cluster/quorum.ts'

/**
 * The data that a broker finds at its next start (SPEC B2): logs, offsets, transactions, stable groups and the agreed
 * image. Kafka writes them to the page cache before it answers. They survive the end of the process, even if it is
 * killed.
 */
export type Disk = Pick<
  Kafka,
  'clusterId' | 'topics' | 'groups' | 'transactions' | 'producerIds' | 'messages' | 'image' | 'quorum'
>

export const toDisk = ({
  clusterId,
  topics,
  groups,
  transactions,
  producerIds,
  messages,
  image,
  quorum: { term, votedFor, draft },
}: Kafka): Disk => ({
  clusterId,
  topics,
  groups,
  transactions,
  producerIds,
  messages,
  image,
  quorum: { ...newQuorum(), term, votedFor, draft },
})

/**
 * Restores the state. The broker leads and follows nothing until its cluster says so. In a cluster, the coordinators'
 * state is in replicated logs and is read from there.
 */
export function recover(broker: Broker): void {
  const { state } = broker
  for (const topic of state.topics.values()) {
    for (const partition of topic.partitions)
      Object.assign(partition, { leader: -1, leaderEpoch: -1, waiting: new Set(), followers: new Map() })
  }
  if (state.config.voters.length === 0) return recoverCoordinator(broker)
  state.groups = new Map()
  state.transactions = new Map()
}

/** Restores groups and transactions. Their timeouts start again, and requests that waited for an answer are dropped. */
function recoverCoordinator(broker: Broker): void {
  const { io, state } = broker
  for (const group of state.groups.values()) {
    group.pending.clear()
    group.timer = null
    group.waiting = null
    for (const member of group.members.values()) {
      member.joining = null
      member.syncing = null
      member.timer = null
      // Only a stable generation was written to the disk.
      if (group.state === 'Stable') resetSessionTimer(broker, group, member)
      else group.members.delete(member.id)
    }
    if (group.state !== 'Stable')
      Object.assign(group, { state: 'Empty', leader: null, protocol: null, instances: new Map() })
  }
  for (const transaction of state.transactions.values()) {
    transaction.timer =
      transaction.state === 'Ongoing'
        ? io.at(after(broker, transaction.timeoutMs), { transaction: transaction.id })
        : null
  }
}
