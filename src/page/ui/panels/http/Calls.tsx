import type { Ns } from '../../../../lib/time.ts'
import { useLessonStores } from '../../../stores/index.ts'
import {
  durationText,
  duration,
  responseText,
  whoText,
  type Attempt,
  type Exchange,
  type ExchangeLookup,
} from '../../../../views/reducers/index.ts'
import styles from './Responses.module.css'
import { splitLostRequest } from '../../../../contract/call-errors.ts'

const SHOWN = 20

/** One line for each request: caller, service, method and path, and the outcome. */
interface CallLine {
  key: string
  from: string
  to: string
  what: string
  result: string
  failed: boolean
  took: Ns | null
  seq: number
  t: Ns
}

/** Returns the calls made on behalf of an exchange in order, including those that failed at their connection. */
export function callLines(exchange: Exchange, exchanges: ExchangeLookup): CallLine[] {
  const calls = exchange.children
    .map((id) => exchanges.byId.get(id))
    .filter((child) => child !== undefined)
    .map(ofCall)
  return [...calls, ...exchange.attempts.map((attempt) => ofAttempt(attempt, exchange.ended !== null))].sort(
    (a, b) => a.t - b.t || a.seq - b.seq,
  )
}

const ofCall = (call: Exchange): CallLine => ({
  key: `e${call.id}`,
  from: call.from,
  to: call.to,
  what: `${call.request.method} ${call.request.path}`,
  result: call.response ? responseText(call.response) : (call.error ?? 'waiting'),
  failed: call.error !== null,
  took: duration(call),
  seq: call.seq,
  t: call.request.t,
})

/**
 * `isOver`: the exchange has ended. A connection that is still open is then one that the service keeps, for example to
 * a broker.
 */
function ofAttempt({ conn, seq, from, to, t, ended, error, established }: Attempt, isOver: boolean): CallLine {
  const lost = splitLostRequest(error ?? '')
  const isKept = isOver && established && ended === null
  return {
    key: `c${conn} ${seq}`,
    from,
    to,
    seq,
    t,
    failed: error !== null,
    what: lost.request ?? (isKept ? 'connection' : established ? 'request' : 'connect'),
    result:
      lost.request !== null
        ? `did not arrive: ${lost.error}`
        : (error ?? (ended !== null ? 'closed unused' : isKept ? 'open' : established ? 'in flight' : 'connecting')),
    // If a request used an older connection, its start time is unknown.
    took: ended === null || ended === t ? null : ended - t,
  }
}

/** The calls made on behalf of this exchange, if the log identifies them without doubt. */
export function Calls({ exchange, exchanges }: { exchange: Exchange; exchanges: ExchangeLookup }) {
  const { ui } = useLessonStores()
  const lines = callLines(exchange, exchanges)
  if (lines.length === 0) return null
  return (
    <div className={styles.calls}>
      <h4>Downstream calls</h4>
      <ul>
        {lines.slice(0, SHOWN).map(({ key, from, to, what, result, failed, took, seq, t }) => (
          <li key={key}>
            <button type="button" onClick={() => ui.getState().select(seq, t)}>
              <span>
                {whoText(from)} {'\u2192'} {to}
              </span>
              <code title={what}>{what}</code>
              <span className={failed ? styles.cause : undefined}>{result}</span>
              <span>{took === null ? '' : durationText(took)}</span>
            </button>
          </li>
        ))}
      </ul>
      {lines.length > SHOWN && <p className={styles.note}>and {lines.length - SHOWN} more</p>}
    </div>
  )
}
