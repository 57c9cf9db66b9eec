import { isClustered } from '../cluster/quorum.ts'
import { listCoordinatorAckTargets } from '../group/group-log.ts'
import { type AckTarget, TRANSACTIONS_TOPIC, type Broker, type Partition, type Transaction, after } from '../state.ts'
import { append } from '../data/append.ts'
import { coordinatorPartition } from '../data/topics.ts'
import { readRecords, writeBatch } from '../log/batch.ts'
import { encodeUtf8, decodeUtf8 } from '../../../payload.ts'

/**
 * The partition of __transaction_state in which a transactional id's state is written, so that the next coordinator
 * finds it there. It is stored as JSON, because no client reads it.
 */
function homeOf({ state }: Broker, id: string): Partition | undefined {
  const partitions = state.topics.get(TRANSACTIONS_TOPIC)?.partitions
  return partitions?.[coordinatorPartition(id, partitions.length)]
}

/** Whether this broker leads the id's partition and so answers for it. */
export const coordinates = (broker: Broker, id: string): boolean =>
  !isClustered(broker) || homeOf(broker, id)?.leader === broker.state.config.nodeId

export function writeTransaction(broker: Broker, transaction: Transaction): void {
  const home = homeOf(broker, transaction.id)
  if (!isClustered(broker) || home === undefined) return
  const value = JSON.stringify({
    ...transaction,
    partitions: [...transaction.partitions],
    groups: [...transaction.groups],
    timer: null,
  })
  append(
    broker,
    home,
    writeBatch({
      records: [
        { delta: 0, timestamp: broker.io.wall, key: encodeUtf8(transaction.id), value: encodeUtf8(value), headers: [] },
      ],
    }),
    [],
    { from: '' },
  )
}

/** The place in the id's partition that has to be replicated before an answer may be sent. */
export function listTxnAckTargets(broker: Broker, id: string): AckTarget[] {
  return listCoordinatorAckTargets(broker, homeOf(broker, id), [])
}

/**
 * Loads the ids in a partition when this broker becomes their coordinator. Open transactions continue, and missing
 * markers of decided ones are written.
 */
export function loadTransactions(broker: Broker, partition: Partition): void {
  const { io, state } = broker
  const found = new Map<string, Transaction>()
  for (const batch of partition.log.batches) {
    for (const { value } of readRecords(batch.bytes, batch.header) ?? []) {
      const transaction = JSON.parse(decodeUtf8(value!)) as Transaction & { partitions: unknown; groups: unknown }
      found.set(transaction.id, {
        ...transaction,
        partitions: new Set(transaction.partitions as unknown as string[]),
        groups: new Set(transaction.groups as unknown as string[]),
      })
    }
  }
  for (const [id, transaction] of found) {
    state.transactions.set(id, transaction)
    if (transaction.state === 'Ongoing')
      transaction.timer = io.at(after(broker, transaction.timeoutMs), { transaction: id })
    else if (transaction.state === 'PrepareCommit' || transaction.state === 'PrepareAbort') io.at(io.now, { marks: id })
  }
}
