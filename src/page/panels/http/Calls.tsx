import { useMemo } from 'react'
import type { Ns } from '../../../lib/time.ts'
import { useLessonStores } from '../../lab/index.ts'
import {
  listChildSpans,
  durationText,
  isOver,
  responseText,
  fingerprintStatement,
  traces,
  whoText,
  type Attempt,
  type Exchange,
  type ExchangeLookup,
  type Span,
} from '../../../views/reducers/index.ts'
import { useMoment, useWholeView } from '../../workbench/time/moment.ts'
import { meaningAt, resultText } from '../traces/span-text.ts'
import styles from './Responses.module.css'
import { splitLostRequest } from '../../../contract/call-errors.ts'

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

/**
 * Returns the calls made on behalf of an exchange in order, including those that failed at their connection.
 * `statements`: its lines for databases, which already tell of connecting.
 */
export function callLines(exchange: Exchange, exchanges: ExchangeLookup, statements: CallLine[] = []): CallLine[] {
  const calls = exchange.children
    .map((id) => exchanges.byId.get(id))
    .filter((child) => child !== undefined)
    .map((call) => ofCall(call, exchange))
  const attempts = exchange.attempts
    .filter(({ to }) => !statements.some((line) => line.to === to))
    .map((attempt) => ofAttempt(attempt, exchange.ended !== null))
  return [...calls, ...attempts, ...statements].sort((a, b) => a.t - b.t || a.seq - b.seq)
}

/** Returns the statements of a request. Successful ones of the same shape in a row share a line. */
export function statementLines(request: Span, now: Ns): CallLine[] {
  const runs: Span[][] = []
  const isPlain = (span: Span) => span.kind === 'statement' && isOver(span, now) && meaningAt(span, now) === null
  for (const span of listChildSpans(request, now)) {
    const [before] = runs.at(-1) ?? []
    if (before && isPlain(before) && isPlain(span) && fingerprintStatement(before) === fingerprintStatement(span))
      runs.at(-1)!.push(span)
    else runs.push([span])
  }
  return runs
    .filter(([first]) => first!.kind === 'statement')
    .map((run) => {
      const first = run[0]!
      return {
        key: `s${first.id}`,
        from: first.from,
        to: first.to,
        what: first.name,
        result: run.length > 1 ? `${run.length} times` : resultText(first, now),
        failed: meaningAt(first, now) === 'failed',
        took: isOver(first, now) ? run.reduce((sum, { start, end }) => sum + end! - start, 0) : null,
        seq: first.seq,
        t: first.start,
      }
    })
}

/** [U118] A call takes as long as its caller waits, so it includes the connection that was opened for it. */
function tookOf({ seq, sent, ended }: Exchange, parent: Exchange): Ns | null {
  const connection = parent.used.find(({ usedSeq }) => usedSeq === seq)
  return ended === null ? null : ended - (connection?.t ?? sent)
}

const ofCall = (call: Exchange, parent: Exchange): CallLine => ({
  key: `e${call.id}`,
  from: call.from,
  to: call.to,
  what: `${call.request.method} ${call.request.path}`,
  result: call.response ? responseText(call.response) : (call.error ?? 'waiting'),
  failed: call.error !== null,
  took: tookOf(call, parent),
  seq: call.seq,
  t: call.request.t,
})

/**
 * `hasEnded`: the exchange has ended. A connection that is still open is then one that the service keeps, for example to
 * a broker.
 */
function ofAttempt({ conn, seq, from, to, t, ended, error, established }: Attempt, hasEnded: boolean): CallLine {
  const lost = splitLostRequest(error ?? '')
  const isKept = hasEnded && established && ended === null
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
  const moment = useMoment()
  const { spans } = useWholeView(traces, moment)
  const request = useMemo(
    () => spans.findLast(({ kind, sentSeq }) => kind === 'call' && sentSeq === exchange.seq),
    [spans, exchange.seq],
  )
  const lines = callLines(exchange, exchanges, request && statementLines(request, moment.now))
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
