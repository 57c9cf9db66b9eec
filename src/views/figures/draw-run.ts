import type { LabEvent } from '../../contract/events.ts'
import type { Drawing, FigureView, Level, Ms, TimeMark } from '../../contract/figure.ts'
import type { Ns } from '../../lib/time.ts'
import { bus } from '../reducers/bus/bus.ts'
import { traces } from '../reducers/traces/traces.ts'
import { whoText } from '../reducers/units.ts'
import { listArrows } from './arrows.ts'
import { listSpans, listTraceRows, serviceOf, toDrawnCall, toMs, type Window } from './calls.ts'
import { sumChanges } from './levels.ts'
import { listMarks } from './marks.ts'
import { listParticipants } from './participants.ts'

export interface FigureRun extends Window {
  events: readonly LabEvent[]
  /** The saved requests that were sent. */
  sent: { t: Ns; name: string; host: string }[]
  /** A chart's time axis then runs to the end, even if nothing more happens. */
  endsWithWait: boolean
}

/** What still fits the column of a lesson's text. */
const MOST = { calls: 1000, levels: 1000, arrows: 24, participants: 4, rows: 16 }

/** [D91] Returns what a view shows of a run. */
export function drawRun(view: FigureView, run: FigureRun): Drawing {
  const marks = [...listMarks(run.events, run), ...markRequests(view, run)].sort((a, b) => a.at - b.at)
  const framed = (moments: Ms[]): { length: Ms; marks: TimeMark[] } => {
    const last =
      run.endsWithWait && isChart(view)
        ? toMs(run.to, run)
        : [...moments, ...marks.map(({ at }) => at)].reduce(later, 0)
    return { length: last, marks: marks.map((mark) => (mark.until! > last ? { ...mark, until: last } : mark)) }
  }
  if (view.is === 'backlog') {
    const levels = listBacklog(view.channel, run)
    return { ...view, levels, ...framed(levels.map(([at]) => at)) }
  }
  const traced = traces.apply(traces.create(), run.events)
  if (view.is === 'sequence') {
    const arrows = listArrows(run.events, traced, run, view.among)
    return { is: view.is, arrows, ...framed(arrows.map(({ at }) => at)) }
  }
  const spans = listSpans(traced, run)
  if (view.is === 'trace') {
    // The lab cannot always tell which of several requests has sent a message.
    const roots = spans.filter(({ from, kind, parent }) => parent === null && (from === 'client' || kind === 'message'))
    const rows = listTraceRows(traced, roots, run)
    return { is: view.is, rows, ...framed(rows.flatMap(({ calls }) => calls.map(({ end }) => end))) }
  }
  const { is, service } = view
  const calls = spans
    .filter(({ kind, to }) => kind !== 'message' && serviceOf(traced, to) === service)
    .filter(({ from }) => view.from === undefined || serviceOf(traced, from) === view.from)
    .map((span) => toDrawnCall(span, run))
  return { is, service, calls, ...framed(calls.map(({ start, end }) => (is === 'calls in progress' ? end : start))) }
}

const isChart = (view: FigureView) => view.is !== 'sequence' && view.is !== 'trace'

const later = (a: Ms, b: Ms): Ms => Math.max(a, b)

/** A request that is sent once and is not drawn itself, such as one that switches a failure on, explains a chart. */
function markRequests(view: FigureView, run: FigureRun): TimeMark[] {
  if (!isChart(view)) return []
  const isDrawn = (host: string): boolean =>
    view.is !== 'backlog' && host === view.service && (view.from ?? 'client') === 'client'
  return run.sent
    .filter(({ name, host }) => !isDrawn(host) && run.sent.filter((other) => other.name === name).length === 1)
    .map(({ t, name }) => ({ at: toMs(t, run), label: name, isFault: false }))
}

/** Counts the messages of a topic or a queue that its slowest consumers have not settled. */
function listBacklog(channel: string, run: FigureRun): Level[] {
  const lanes = [...bus.apply(bus.create(), run.events).brokers.values()].flatMap(({ lanes: all }) => [...all.values()])
  return sumChanges(
    lanes
      .filter((lane) => lane.channel === channel)
      .flatMap(({ readers, series }) => {
        const lags = [...readers.values()].map(({ lag }) => lag)
        const points = lags.toSorted((a, b) => (b.at(-1)?.n ?? 0) - (a.at(-1)?.n ?? 0))[0] ?? series
        return points.map(({ t, n }, i): Level => [Math.max(0, toMs(t, run)), n - (points[i - 1]?.n ?? 0)])
      }),
  )
}

export function isEmpty(drawing: Drawing): boolean {
  if (drawing.is === 'backlog') return drawing.levels.every(([, count]) => count === 0)
  return (
    (drawing.is === 'sequence' ? drawing.arrows : drawing.is === 'trace' ? drawing.rows : drawing.calls).length === 0
  )
}

/** Says what a drawing has too many of, if anything. */
export function findExcess(drawing: Drawing): string | undefined {
  const over = (count: number, what: keyof typeof MOST, which = ''): string | undefined =>
    count > MOST[what] ? `${count} ${what}${which}, but at most ${MOST[what]} fit` : undefined
  if (drawing.is === 'backlog') return over(drawing.levels.length, 'levels')
  if (drawing.is === 'trace')
    return over(drawing.rows.length, 'rows') ?? over(drawing.rows.flatMap(({ calls }) => calls).length, 'calls')
  if (drawing.is !== 'sequence') return over(drawing.calls.length, 'calls')
  const names = listParticipants(drawing.arrows).map(whoText)
  return over(names.length, 'participants', ` (${names.join(', ')})`) ?? over(drawing.arrows.length, 'arrows')
}
