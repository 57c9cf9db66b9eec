import type { EventOf, LabEvent } from '../../contract/events.ts'
import type { Ns } from '../../lib/time.ts'
import { describeAbandonedConnect } from './topology.ts'

/** A requested connection on which no request has arrived. It may never have been established. */
export interface Attempt {
  conn: number
  from: string
  to: string
  seq: number
  t: Ns
  established: boolean
  ended: Ns | null
  /** The events that established it, that ended it, and that carried a request over it after all. */
  establishedSeq: number | null
  endSeq: number | null
  usedSeq: number | null
  /** Why it carried no request; null while it still may carry one. */
  error: string | null
  /** The exchange for which it was opened, if the log is unambiguous; otherwise null. */
  parent: number | null
}

/** Attempts that may still become an exchange, by connection. */
export type Attempts = Map<number, Attempt>

const isOfConnection = (
  event: LabEvent,
): event is EventOf<'net.connect' | 'net.established' | 'net.refused' | 'net.close' | 'net.reset'> =>
  event.kind === 'net.connect' ||
  event.kind === 'net.established' ||
  event.kind === 'net.refused' ||
  event.kind === 'net.close' ||
  event.kind === 'net.reset'

/** Follows connections. Returns the attempt that an event begins. */
export function trackAttempt(attempts: Attempts, event: Parameters<typeof isOfConnection>[0]): Attempt | null {
  if (event.kind === 'net.connect') {
    const attempt: Attempt = {
      conn: event.conn,
      from: event.from,
      to: event.to,
      seq: event.seq,
      t: event.t,
      established: false,
      ended: null,
      establishedSeq: null,
      endSeq: null,
      usedSeq: null,
      error: null,
      parent: null,
    }
    attempts.set(event.conn, attempt)
    return attempt
  }
  if (!isOfConnection(event)) return null
  const attempt = attempts.get(event.conn)
  if (!attempt) return null
  if (event.kind === 'net.established') {
    attempt.established = true
    attempt.establishedSeq = event.seq
  } else if (event.kind === 'net.close')
    endAttempt(attempts, attempt, event, attempt.established ? null : describeAbandonedConnect(event.t - attempt.t))
  else endAttempt(attempts, attempt, event, event.detail)
  return null
}

/** Ends an attempt. If the connection was established and closed without use, it is not a failure. */
export function endAttempt(
  attempts: Attempts,
  attempt: Attempt,
  { t, seq }: { t: Ns; seq: number },
  error: string | null,
): void {
  attempt.ended = t
  attempt.endSeq = seq
  attempt.error = error
  attempts.delete(attempt.conn)
}
