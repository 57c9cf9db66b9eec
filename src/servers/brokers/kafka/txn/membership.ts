import type { BatchHeader } from '../log/batch.ts'
import { type Broker, type Partition, topicPartitionKey, type Transaction } from '../state.ts'
import { coordinates } from './transaction-log.ts'

/**
 * Whether a transactional batch belongs to an open transaction that includes this partition (KIP-890). A batch that
 * arrives after its transaction was decided would stay undecided for ever. The sequence check recognises older epochs.
 */
export function inTransaction(
  broker: Broker,
  transactionalId: string | null,
  header: BatchHeader,
  partition: Partition,
): boolean {
  const known = partition.producers.get(header.producerId)
  if (known !== undefined && header.epoch < known.epoch) return true
  // If another broker coordinates the transaction, that broker has already checked the partition.
  if (!coordinates(broker, transactionalId ?? '')) return true
  const transaction = broker.state.transactions.get(transactionalId ?? '')
  return (
    transaction !== undefined &&
    transaction.state === 'Ongoing' &&
    transaction.producerId === header.producerId &&
    transaction.epoch === header.epoch &&
    writesTo(transaction, partition.topic, partition.index)
  )
}

const writesTo = (transaction: Transaction, topic: string, partition: number): boolean =>
  transaction.partitions.has(topicPartitionKey(topic, partition))
