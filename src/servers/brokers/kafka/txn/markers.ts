import { append } from '../data/append.ts'
import { isClustered } from '../cluster/quorum.ts'
import type { ReceivedMessage } from '../cluster/messages.ts'
import { sendToNode, sendToSelf } from '../cluster/peers.ts'
import { setOffset } from '../group/offsets.ts'
import { findGroupPartition } from '../group/group-log.ts'
import { writeBatch } from '../log/batch.ts'
import { findBatchIndex } from '../log/log.ts'
import { isInternal, leads, getPartition, type Broker, type Partition, type Transaction, after } from '../state.ts'
import { emitDropped } from '../events.ts'
import { writeTransaction } from './transaction-log.ts'

/** How long to wait for a leader's confirmation of the markers before asking again. */
const AGAIN_MS = 1000

/**
 * Carries out the decision on a transaction: writes markers to its partitions and commits the offsets of its groups,
 * here or through the brokers that lead them.
 */
export function writeTxnMarkers(broker: Broker, transaction: Transaction): void {
  for (const place of transaction.partitions) {
    const partition = at(broker, place)
    if (partition === undefined) transaction.partitions.delete(place)
    else if (leads(broker.state, partition)) {
      mark(broker, partition, transaction.producerId, transaction.epoch, transaction.state === 'PrepareCommit')
      transaction.partitions.delete(place)
    }
  }
  for (const id of transaction.groups) {
    const home = findGroupPartition(broker, id)
    if (home !== undefined && !leads(broker.state, home)) continue
    decideOffsets(broker, id, transaction.producerId, transaction.epoch, transaction.state === 'PrepareCommit')
    transaction.groups.delete(id)
  }
  askOthers(broker, transaction)
  completeIfMarked(broker, transaction)
}

function askOthers(broker: Broker, transaction: Transaction): void {
  if (transaction.partitions.size + transaction.groups.size === 0) return
  const nodes = new Map<number, { places: string[]; groups: string[] }>()
  const of = (partition: Partition | undefined): { places: string[]; groups: string[] } => {
    const node = partition?.leader ?? -1
    const asked = nodes.get(node) ?? { places: [], groups: [] }
    nodes.set(node, asked)
    return asked
  }
  for (const place of transaction.partitions) of(at(broker, place)).places.push(place)
  for (const id of transaction.groups) of(findGroupPartition(broker, id)).groups.push(id)
  for (const [node, asked] of nodes) {
    if (node < 0) continue
    sendToNode(broker, node, {
      kind: 'mark',
      id: transaction.id,
      producerId: transaction.producerId,
      epoch: transaction.epoch,
      commit: transaction.state === 'PrepareCommit',
      ...asked,
    })
  }
  broker.io.at(after(broker, AGAIN_MS), { marks: transaction.id })
}

export function retryTxnMarkers(broker: Broker, id: string): void {
  const transaction = broker.state.transactions.get(id)
  if (transaction?.state === 'PrepareCommit' || transaction?.state === 'PrepareAbort')
    writeTxnMarkers(broker, transaction)
}

/**
 * Writes the markers for another broker's transaction. That broker asks again elsewhere for partitions that this one no
 * longer leads.
 */
export function onMarkerRequest(broker: Broker, said: ReceivedMessage<'mark'>): void {
  const places = said.places.filter((place) => {
    const partition = at(broker, place)
    if (partition !== undefined && !leads(broker.state, partition)) return false
    if (partition !== undefined) mark(broker, partition, said.producerId, said.epoch, said.commit)
    return true
  })
  const groups = said.groups.filter((id) => {
    const home = findGroupPartition(broker, id)
    if (home === undefined || !leads(broker.state, home)) return false
    decideOffsets(broker, id, said.producerId, said.epoch, said.commit)
    return true
  })
  const answer = { kind: 'marked', id: said.id, epoch: said.epoch, places, groups } as const
  if (said.from === broker.state.config.nodeId) sendToSelf(broker, answer)
  else sendToNode(broker, said.from, answer)
}

export function onMarkersWritten(broker: Broker, said: ReceivedMessage<'marked'>): void {
  const transaction = broker.state.transactions.get(said.id)
  if (transaction === undefined || transaction.epoch !== said.epoch) return
  for (const place of said.places) transaction.partitions.delete(place)
  for (const id of said.groups) transaction.groups.delete(id)
  completeIfMarked(broker, transaction)
}

function completeIfMarked(broker: Broker, transaction: Transaction): void {
  if (transaction.partitions.size + transaction.groups.size > 0) return
  if (transaction.state === 'PrepareCommit') transaction.state = 'CompleteCommit'
  else if (transaction.state === 'PrepareAbort') transaction.state = 'CompleteAbort'
  else return
  writeTransaction(broker, transaction)
}

function at({ state }: Broker, place: string): Partition | undefined {
  const slash = place.lastIndexOf('/')
  return getPartition(state, place.slice(0, slash), Number(place.slice(slash + 1)))
}

function decideOffsets(broker: Broker, id: string, producerId: number, epoch: number, commit: boolean): void {
  const group = broker.state.groups.get(id)
  const pending = group?.pendingOffsets.get(producerId)
  if (group === undefined || pending === undefined) return
  group.pendingOffsets.delete(producerId)
  const home = findGroupPartition(broker, id)
  if (isClustered(broker) && home !== undefined) mark(broker, home, producerId, epoch, commit)
  if (commit)
    for (const [topic, partitions] of pending)
      for (const [index, committed] of partitions) setOffset(broker, group, topic, index, committed, null)
}

/** Writes the control record that ends the transaction in one partition. A repeated marker has no effect. */
function mark(broker: Broker, partition: Partition, producerId: number, epoch: number, commit: boolean): void {
  if (!commit) tellAborted(broker, partition, producerId)
  const bytes = writeBatch({
    records: [
      {
        delta: 0,
        timestamp: broker.io.wall,
        key: Uint8Array.of(0, 0, 0, commit ? 1 : 0),
        value: new Uint8Array(6),
        headers: [],
      },
    ],
    transactional: true,
    control: true,
    producerId,
    epoch,
  })
  append(broker, partition, bytes, [], { from: '' })
}

/**
 * Logs the records of an aborted transaction. They stay in the log, but readers of committed records never get them.
 */
function tellAborted(broker: Broker, partition: Partition, producerId: number): void {
  const from = partition.producers.get(producerId)?.openFrom ?? null
  if (from === null || isInternal(partition.topic)) return
  for (const batch of partition.log.batches.slice(findBatchIndex(partition.log, from))) {
    if (batch.header.producerId !== producerId || !batch.header.transactional) continue
    for (let offset = batch.base; offset <= batch.last; offset++)
      emitDropped(broker, partition, batch, offset, 'its transaction was aborted')
  }
}
