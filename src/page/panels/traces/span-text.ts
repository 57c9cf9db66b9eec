import type { Ns } from '../../../lib/time.ts'
import { countText, durationText, isOver, lockWait, outcomeAt, statusText } from '../../../views/reducers/index.ts'
import type { Span } from '../../../views/reducers/index.ts'
import type { Meaning } from '../../design/index.ts'
import { classifyCallError } from '../../../contract/call-error-kinds.ts'

/** Returns the meaning of a span's result, which is shown as a shape and a colour beside the word. */
export function meaningAt(span: Span, now: Ns): Meaning | null {
  const outcome = outcomeAt(span, now)
  if (outcome === 'failed' || outcome === 'gave up') return 'failed'
  if (lockWait(span, now)) return 'degraded'
  if (outcome === 'waiting') return null
  return span.status !== null && span.status >= 400 ? 'degraded' : span.status === null ? null : 'healthy'
}

/** Returns the result in a word: 503, gave up, refused, 3 rows. */
export function resultWord(span: Span, now: Ns): string {
  if (span.kind === 'message' && span.arrived === null) return span.error === null ? 'sent' : 'lost'
  const outcome = outcomeAt(span, now)
  if ((outcome === 'waiting' || outcome === 'ok') && lockWait(span, now)) return 'lock wait'
  if (outcome === 'waiting') return span.kind === 'message' ? 'at work' : 'waiting'
  if (outcome === 'gave up') return 'gave up'
  if (span.error !== null) return span.errorWord ?? classifyCallError(span.error)?.cause ?? 'failed'
  if (span.statement?.isNil) return 'nil'
  if (span.statement?.rows != null) return countText(span.statement.rows, 'row')
  return span.status === null ? 'done' : (span.grpcStatus ?? String(span.status))
}

/** Returns the result for the details. */
export const resultText = (span: Span, now: Ns): string =>
  isOver(span, now) && span.error !== null
    ? span.error
    : isOver(span, now) && span.status !== null
      ? (span.grpcStatus ?? statusText(span.status))
      : resultWord(span, now)

/**
 * Returns GET /orders/7, for example; for a connection that has carried nothing yet, it describes what the caller is
 * doing.
 */
export const whatText = (span: Span): string => span.name || 'connecting'

/** In a fast replay, events may arrive before the clock has reached them. */
export const getSpanDuration = (span: Span, now: Ns): Ns =>
  Math.max(0, (isOver(span, now) ? span.end! : now) - span.start)

export const tookText = (span: Span, now: Ns): string => durationText(getSpanDuration(span, now))
