import { groupBy } from '../../../lib/group-by.ts'
import type { Ns } from '../../../lib/time.ts'
import { countText, durationText } from '../units.ts'
import { isOver, type Span, type TracesView } from './model.ts'
import { fingerprintStatement } from './statement-summary.ts'
import { listChildSpans, lockWait, type PathSegment } from './span-timing.ts'
import type { SentencePart } from './sentence-part.ts'

/** From this many reads of one shape in a request on, a loop is the likely reason. */
const REPEATS = 5

const timeOf = (pieces: readonly PathSegment[]): Ns => pieces.reduce((sum, { from, to }) => sum + to - from, 0)

/** Says where the time went that a caller waited for one database. `pieces`: that part of the critical path. */
export function explainStatementTime(pieces: readonly PathSegment[], traces: TracesView, now: Ns): SentencePart[][] {
  const spans = [...new Set(pieces.map(({ span }) => span))]
  const of = (what: PathSegment['what']) => pieces.filter((piece) => piece.what === what)
  const most = (['lock', 'work', 'way', 'lost'] as const).map(of).sort((a, b) => timeOf(b) - timeOf(a))[0]!
  const { span, what, from: t } = most.reduce((a, b) => (b.to - b.from > a.to - a.from ? b : a))
  const { from, to, name } = span
  const subject = spans.length === 1 ? name : countText(spans.length, 'round trip')
  const place = {
    lock: 'waiting for a lock',
    work: `in ${to} itself`,
    way: 'on the network',
    lost: 'without a response',
  }
  const sentences: SentencePart[][] = [
    [
      `${from} ${spans.every((one) => isOver(one, now)) ? 'waited' : 'has waited'} ${durationText(timeOf(pieces))} for `,
      { text: to, moment: { seq: span.seq, t } },
      ` (${subject}), mostly ${place[what]}`,
    ],
  ]
  if (what === 'lock') sentences.push(explainLockWait(span, traces, now))
  else if (what === 'work' && spans.length > 1)
    sentences.push([`The slowest was ${name}, with ${durationText(timeOf(pieces.filter((one) => one.span === span)))}`])
  return [...sentences, ...repeated(span, traces, now)]
}

/** Says how long a statement waited for a lock, and behind which request. */
export function explainLockWait(span: Span, { spans }: TracesView, now: Ns): SentencePart[] {
  const { from, to } = lockWait(span, now)!
  const ahead = spans[span.statement!.lock!.behind ?? -1]
  const waited = `${span.name} was blocked for ${durationText(to - from)} by `
  if (!ahead) return [`${waited}another session`]
  if (ahead.id === span.parent) return [`${waited}another connection of the same request`]
  return [`${waited}another request, `, { text: ahead.name, moment: { seq: ahead.seq, t: ahead.start } }]
}

/** Names the read that the request of a statement repeated most often. */
function repeated({ parent, to }: Span, { spans }: TracesView, now: Ns): SentencePart[][] {
  const reads = listChildSpans(spans[parent!]!, now).filter(
    (one) => one.statement !== undefined && one.to === to && /^(?:SELECT|H?GET|HGETALL) /.test(one.name),
  )
  const [most = []] = [...groupBy(reads, fingerprintStatement).values()].sort((a, b) => b.length - a.length)
  if (most.length < REPEATS) return []
  const { name, seq, start } = most[0]!
  return [
    [
      { text: name, moment: { seq, t: start } },
      ` was repeated ${most.length} times, with only its values varying: this looks like an N+1 problem`,
    ],
  ]
}
