import { getConfigNumber } from '../config.ts'
import type { Broker, Caller, Transaction } from '../state.ts'
import { emitError } from '../events.ts'
import { ERRORS } from '../wire/errors.ts'
import { INIT_PRODUCER_ID } from '../wire/txn-apis.ts'
import type { Answer, RequestOf } from '../wire/api.ts'
import { fence } from './end.ts'
import { answerReplicated } from '../cluster/acks.ts'
import { coordinates, listTxnAckTargets, writeTransaction } from './transaction-log.ts'
import { PRODUCER_ID_BLOCK } from '../cluster/image.ts'
import { sendToController } from '../cluster/quorum.ts'

const MAX_EPOCH = 32_766
/** How long the replicas of a transaction's partition may take to write the new producer. */
const REPLICATION_MS = 5000

/**
 * Registers a producer. If it has a transactional id, its predecessor is fenced, and that one's open transaction is
 * aborted.
 */
export function initProducerId(
  broker: Broker,
  request: RequestOf<typeof INIT_PRODUCER_ID>,
  caller: Caller,
): Answer<typeof INIT_PRODUCER_ID> | null {
  const { state } = broker
  const refuse = (errorCode: number, detail: string): Answer<typeof INIT_PRODUCER_ID> => {
    emitError(broker, caller, errorCode, detail)
    return { errorCode, producerId: -1, producerEpoch: -1 }
  }
  const id = request.transactionalId
  if (id === null) {
    const producerId = nextProducerId(broker)
    return producerId === null
      ? refuse(ERRORS.COORDINATOR_LOAD_IN_PROGRESS, 'no producer ids are left here')
      : { errorCode: 0, producerId, producerEpoch: 0 }
  }
  if (id === '') return refuse(ERRORS.INVALID_REQUEST, 'an empty transactional id')
  const most = getConfigNumber(state.config, 'transaction.max.timeout.ms')
  if (request.transactionTimeoutMs <= 0 || request.transactionTimeoutMs > most) {
    return refuse(
      ERRORS.INVALID_TRANSACTION_TIMEOUT,
      `a transaction may take ${most} ms at most, not ${request.transactionTimeoutMs}`,
    )
  }
  if (!coordinates(broker, id)) return refuse(ERRORS.NOT_COORDINATOR, `this broker is not the coordinator of ${id}`)
  const known = state.transactions.get(id)
  const done = (transaction: Transaction): Answer<typeof INIT_PRODUCER_ID> | null => {
    writeTransaction(broker, transaction)
    const body = { errorCode: 0, producerId: transaction.producerId, producerEpoch: transaction.epoch }
    return answerReplicated(broker, caller, INIT_PRODUCER_ID, body, listTxnAckTargets(broker, id), REPLICATION_MS)
  }
  if (known === undefined) {
    const producerId = nextProducerId(broker)
    if (producerId === null) return refuse(ERRORS.COORDINATOR_LOAD_IN_PROGRESS, 'no producer ids are left here')
    const fresh: Transaction = {
      id,
      producerId,
      epoch: 0,
      timeoutMs: request.transactionTimeoutMs,
      state: 'Empty',
      partitions: new Set(),
      groups: new Set(),
      timer: null,
    }
    state.transactions.set(id, fresh)
    return done(fresh)
  }
  if (request.producerId >= 0 && (request.producerId !== known.producerId || request.producerEpoch < known.epoch)) {
    return refuse(
      caller.version < 4 ? ERRORS.INVALID_PRODUCER_EPOCH : ERRORS.PRODUCER_FENCED,
      `${id} has a newer producer`,
    )
  }
  if (known.state === 'Ongoing') fence(broker, known)
  // Other brokers are still writing the markers, so the client asks again.
  if (known.state === 'PrepareCommit' || known.state === 'PrepareAbort')
    return { errorCode: ERRORS.CONCURRENT_TRANSACTIONS, producerId: -1, producerEpoch: -1 }
  known.timeoutMs = request.transactionTimeoutMs
  known.state = 'Empty'
  if (known.epoch >= MAX_EPOCH) {
    known.producerId = nextProducerId(broker) ?? known.producerId
    known.epoch = 0
  } else known.epoch++
  return done(known)
}

/**
 * The next unused id from this broker's block. Unused ids are lost if the broker dies. Null while the broker waits for
 * its next block.
 */
function nextProducerId(broker: Broker): number | null {
  const ids = broker.state.producerIds
  if (ids.next === ids.end - PRODUCER_ID_BLOCK / 2) sendToController(broker, { kind: 'ids' })
  return ids.next < ids.end ? ids.next++ : null
}
