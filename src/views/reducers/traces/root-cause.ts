import { isBrokerFault, isProcessFault } from '../../../contract/fault-targets.ts'
import { MS, type Ns } from '../../../lib/time.ts'
import { faultText } from '../fault-text.ts'
import { affectsProcess, affectsLink, type FaultsView } from '../faults.ts'
import { statusText } from '../response-status.ts'
import { blockedAt, type TimelineView } from '../timeline-view.ts'
import { clockText, durationText, whoText } from '../units.ts'
import { isOver, outcomeAt, type Span, type TracesView } from './model.ts'
import { explainLockWait, explainStatementTime } from './statement-cause.ts'
import { listChildSpans, criticalPath, lockWait, workedUntil, type PathSegment, type Stretch } from './span-timing.ts'
import type { SentencePart } from './sentence-part.ts'

/** The data from which an explanation is made. */
export interface RootCauseContext {
  traces: TracesView
  faults: FaultsView
  timeline: TimelineView
  now: Ns
}

/** Explains in sentences why a request was slow or failed: the call that caused it, and the fault behind that call. */
export function explainRootCause(span: Span, known: RootCauseContext): SentencePart[][] {
  const { now } = known
  const outcome = outcomeAt(span, now)
  const isOwn = span.kind === 'statement' && outcome !== 'waiting'
  const failure = outcome === 'ok' ? null : isOwn ? span : lastFailure(span, now)
  const sentences: SentencePart[][] = []
  if (failure)
    sentences.push(
      failed(failure, known),
      ...(lockWait(failure, now) ? [explainLockWait(failure, known.traces, now)] : []),
      ...behind(failure, { from: failure.start, to: failure.end ?? now }, known),
    )
  else {
    const path = criticalPath(span, now)
    const longest = longestOf(path)
    if (longest?.span.kind === 'statement') {
      const pieces = path.filter((piece) => reasonOf(piece) === reasonOf(longest))
      const during = { from: pieces[0]!.from, to: pieces.at(-1)!.to }
      sentences.push(...explainStatementTime(pieces, known.traces, now), ...behind(longest.span, during, known))
    } else if (longest) sentences.push(spent(longest, known), ...behind(longest.span, longest, known))
  }
  const idle = workedForNobody(span, now)
  if (idle)
    sentences.push([
      idle.late > 0
        ? `${idle.span.to} got the request ${durationText(idle.late)} after that, so its work was wasted`
        : `${idle.span.to} kept working for ${durationText(idle.time)} after its caller had stopped waiting`,
    ])
  return sentences
}

/** The failed call that caused this failure: the last of the innermost ones. Null if the request failed by itself. */
function lastFailure(span: Span, now: Ns): Span | null {
  const child = listChildSpans(span, now).findLast(
    (called) => called.kind !== 'message' && ['failed', 'gave up'].includes(outcomeAt(called, now)),
  )
  if (child) return lastFailure(child, now) ?? child
  return null
}

function failed(span: Span, { traces, now }: RootCauseContext): SentencePart[] {
  const { from, to, status, error, fault } = span
  const moment = { seq: span.endSeq ?? span.seq, t: span.end ?? now }
  const outcome = outcomeAt(span, now)
  const siblings =
    span.parent === null
      ? [span]
      : listChildSpans(traces.spans[span.parent]!, now).filter(
          (other) => other.to === to && outcomeAt(other, now) === outcome,
        )
  const times = siblings.length > 1 ? `, ${siblings.length} times` : ''
  if (outcome === 'gave up')
    return [
      `${whoText(from)} `,
      { text: `gave up on ${to}`, moment },
      ` after ${durationText(moment.t - span.start)}${times}`,
    ]
  const what = span.statement?.text ? `${span.name} in ${to}` : `The call to ${to}`
  if (error !== null) return [{ text: `${what} failed`, moment }, `${times}: ${error}`]
  return [
    { text: `${to} responded with ${span.grpcStatus ?? statusText(status!)}`, moment },
    fault === null ? times : `${times}: a fault sent that response`,
  ]
}

/** Pieces with the same reason count together. So does all the time that a service waits for one database. */
const reasonOf = ({ what, span: { kind, from, to } }: PathSegment): string =>
  `${kind === 'statement' ? kind : what} ${from} ${to}`

/** The piece that took most of the time. */
function longestOf(path: readonly PathSegment[]): (PathSegment & { time: Ns }) | null {
  const groups = new Map<string, PathSegment & { time: Ns }>()
  for (const piece of path) {
    const key = reasonOf(piece)
    const time = piece.to - piece.from
    const group = groups.get(key)
    if (!group) groups.set(key, { ...piece, time })
    else {
      group.time += time
      if (time > group.to - group.from) Object.assign(group, piece)
    }
  }
  return [...groups.values()].sort((a, b) => b.time - a.time)[0] ?? null
}

function spent(
  { span, what, time, from }: PathSegment & { time: Ns },
  { timeline, now }: RootCauseContext,
): SentencePart[] {
  const moment = { seq: span.sentSeq ?? span.seq, t: from }
  const [caller, callee] = [whoText(span.from), span.to]
  const took = durationText(time)
  if (outcomeAt(span, now) === 'gave up')
    return [
      `${caller} `,
      { text: `gave up on ${callee}`, moment: { seq: span.endSeq!, t: span.end! } },
      ` after ${took}`,
    ]
  if (what === 'way') return [{ text: `The network between ${caller} and ${callee}`, moment }, ` took ${took}`]
  if (what === 'lost')
    return [`${caller} `, { text: `waited for ${callee}`, moment }, ` for ${took} without a response`]
  const blocked = blockedAt(timeline, callee, from) ?? blockedAt(timeline, callee, from + time / 2)
  if (blocked)
    return [
      { text: `${callee} was blocked`, moment },
      ` for ${durationText(blocked.to - blocked.from)} by ${blocked.what}`,
    ]
  return [
    { text: `${callee} itself`, moment },
    isOver(span, now) || span.answered !== null ? ` took ${took}` : ` has been working for ${took}`,
  ]
}

/** The faults that were active on the link of a call, or in the called service. */
function behind({ from, to }: Span, during: Stretch, { traces, faults }: RootCauseContext): SentencePart[][] {
  const names = (process: string) => [process, traces.services.get(process) ?? process]
  const active = faults.all.filter(
    (fault) =>
      fault.armedAt <= during.to &&
      (fault.clearedAt ?? Infinity) >= during.from &&
      !isBrokerFault(fault.spec.type) &&
      (isProcessFault(fault.spec.type)
        ? affectsProcess(fault, names(to))
        : affectsLink(fault.scope, names(from), names(to))),
  )
  return active
    .slice(0, 2)
    .map((fault): SentencePart[] => [
      isProcessFault(fault.spec.type) ? `${to} has had ` : `The link from ${whoText(from)} to ${to} has had `,
      { text: `the fault \u201c${faultText(fault.spec)}\u201d`, fault },
      ` since ${clockText(fault.armedAt)}`,
    ])
}

/**
 * The longest work below a span that continued after its caller had given up. `late`: how long after that the request
 * arrived.
 */
function workedForNobody(span: Span, now: Ns): { span: Span; time: Ns; late: Ns } | null {
  let longest: { span: Span; time: Ns; late: Ns } | null = null
  const look = (at: Span): void => {
    const time = isOver(at, now) && at.error !== null && at.kind === 'call' ? workedUntil(at, now) - at.end! : 0
    // A service notices that the caller has gone only when the end of the connection arrives.
    if (time > MS && time > (longest?.time ?? 0))
      longest = { span: at, time, late: Math.max(0, (at.arrived ?? 0) - at.end!) }
    for (const child of listChildSpans(at, now)) look(child)
  }
  look(span)
  return longest
}
