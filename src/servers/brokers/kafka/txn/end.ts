import { msToNs } from '../../../../lib/time.ts'
import { answerReplicated } from '../cluster/acks.ts'
import { getConfigNumber } from '../config.ts'
import type { Broker, Caller, Transaction } from '../state.ts'
import { emitError } from '../events.ts'
import { ERRORS } from '../wire/errors.ts'
import { END_TXN } from '../wire/txn-apis.ts'
import type { Answer, RequestOf } from '../wire/api.ts'
import { writeTxnMarkers } from './markers.ts'
import { resolveTransaction } from './add-to-transaction.ts'
import { listTxnAckTargets, writeTransaction } from './transaction-log.ts'

/** How long the replicas of a transaction's partition may take to write its decision. */
const REPLICATION_MS = 5000

export function endTxn(
  broker: Broker,
  request: RequestOf<typeof END_TXN>,
  caller: Caller,
): Answer<typeof END_TXN> | null {
  const transaction = resolveTransaction(broker, request, caller)
  const errorCode = typeof transaction === 'number' ? transaction : decide(broker, transaction, request.committed)
  if (errorCode !== 0) emitError(broker, caller, errorCode, `end of transaction ${request.transactionalId}`)
  return answerReplicated(
    broker,
    caller,
    END_TXN,
    { errorCode },
    errorCode === 0 ? listTxnAckTargets(broker, request.transactionalId) : [],
    REPLICATION_MS,
  )
}

/** Decides a transaction. Repeating the same decision is allowed; a different one is an error. */
function decide(broker: Broker, transaction: Transaction, commit: boolean): number {
  if (transaction.state === (commit ? 'CompleteCommit' : 'CompleteAbort')) return 0
  if (transaction.state === (commit ? 'PrepareCommit' : 'PrepareAbort')) return ERRORS.CONCURRENT_TRANSACTIONS
  if (transaction.state !== 'Ongoing') return ERRORS.INVALID_TXN_STATE
  end(broker, transaction, commit)
  return 0
}

/** Ends a transaction because of a newer producer or a timeout. The epoch of its markers keeps the old producer out. */
export function fence(broker: Broker, transaction: Transaction): void {
  transaction.epoch++
  end(broker, transaction, false)
}

function end(broker: Broker, transaction: Transaction, commit: boolean): void {
  if (transaction.timer !== null) broker.io.cancel(transaction.timer)
  transaction.timer = null
  transaction.state = commit ? 'PrepareCommit' : 'PrepareAbort'
  writeTransaction(broker, transaction)
  writeTxnMarkers(broker, transaction)
}

/** Aborts a transaction after its timeout. The coordinator checks at intervals, so this happens a little later. */
export function transactionTimedOut(broker: Broker, id: string): void {
  const { io, state } = broker
  const transaction = state.transactions.get(id)
  if (transaction?.state !== 'Ongoing') return
  const every = msToNs(getConfigNumber(state.config, 'transaction.abort.timed.out.transaction.cleanup.interval.ms'))
  const look = Math.ceil(io.now / every) * every
  if (look > io.now) {
    transaction.timer = io.at(look, { transaction: id })
    return
  }
  transaction.timer = null
  fence(broker, transaction)
}
