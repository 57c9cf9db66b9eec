import type { LabEvent } from '../../contract/events.ts'
import type { LogEntry } from './logs.ts'
import { parseTraceId } from './parent-request.ts'
import { firstFrom } from './binary-search.ts'
import type { Span, TracesView } from './traces/model.ts'

const TRACE_ID = /trace[._]?(?:id|parent)"?\s*[=:]\s*"?(?:00-)?([0-9a-f]{32})(?![0-9a-f])/i

/** The trace id that a line names: `trace_id`, `otelTraceID` or `traceparent`. */
const traceIn = ({ text }: LogEntry): string | null => TRACE_ID.exec(text)?.[1]?.toLowerCase() ?? null

/**
 * The trace to which a request belongs, from its header or from the span that its service exported; '' if there is
 * none.
 */
function traceIdOf({ exported, sentSeq }: Span, events: readonly LabEvent[]): string {
  const event = sentSeq === null ? undefined : events[sentSeq]
  return exported?.trace ?? (event?.kind === 'http.request' ? parseTraceId(event.headers) : '')
}

/** The request on which a service was working when it printed an entry, or the one whose trace id the entry names. */
export function findEntryRequest(entry: LogEntry, { spans }: TracesView, events: readonly LabEvent[]): Span | null {
  const worked = spans.findLast(
    ({ seq, lines }) =>
      seq <= entry.seq && lines[firstFrom(lines.length, (i) => lines[i]!.seq, entry.seq)]?.seq === entry.seq,
  )
  const trace = worked ? null : traceIn(entry)
  if (trace === null) return worked ?? null
  const named = spans.filter((span) => traceIdOf(span, events) === trace)
  const own = named.find(({ to }) => to === entry.process)
  // A service that begins a trace has it only in the calls that it makes.
  const call = named.find(({ from, parent }) => from === entry.process && parent !== null)
  return own ?? (call ? spans[call.parent!]! : (named[0] ?? null))
}

/** Returns a test for the entries of a request and of all that it caused. `size` grows with them. */
export function createEntryMatcher(
  span: Span,
  events: readonly LabEvent[],
): { test(entry: LogEntry): boolean; size: number } {
  const seqs = new Set<number>()
  const traces = new Set<string>()
  const add = (one: Span): void => {
    for (const { seq } of one.lines) seqs.add(seq)
    const trace = traceIdOf(one, events)
    if (trace !== '') traces.add(trace)
    one.children.forEach(add)
  }
  add(span)
  return {
    test: (entry) => seqs.has(entry.seq) || (traces.size > 0 && traces.has(traceIn(entry) ?? '')),
    size: seqs.size + traces.size,
  }
}
