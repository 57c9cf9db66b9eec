import { ChartNoAxesGantt } from 'lucide-react'
import { useMemo, useState, type KeyboardEvent } from 'react'
import { useLessonStores, useUi } from '../../lab/index.ts'
import {
  criticalPath,
  faults,
  timeline,
  topology,
  traces,
  type Span,
  type TracesView,
} from '../../../views/reducers/index.ts'
import { EmptyState } from '../../design/index.ts'
import { useLogName, useMoment, useWholeView, type Moment } from '../../workbench/time/moment.ts'
import { NothingYet } from '../parts/NothingYet.tsx'
import { useRowHeight } from '../parts/row-height.ts'
import { useColours } from '../parts/colours.ts'
import { VirtualList } from '../parts/VirtualList.tsx'
import { Axis, Background } from './Axis.tsx'
import { BarsLayer } from './BarsLayer.tsx'
import { Details } from './Details.tsx'
import { FilterField } from './FilterField.tsx'
import { rowAt, type Row } from './rows.ts'
import { assignServiceColours, SERVICE_COLOURS } from './service-colours.ts'
import { useTimes } from './times.ts'
import { isOnFold } from './row-markers.ts'
import { rowId, TraceRow } from './TraceRow.tsx'
import styles from './TracesPanel.module.css'
import { useShown } from './use-shown.ts'
import { meaningAt, resultWord, tookText, whatText } from './span-text.ts'
import { useKeyedMemo } from '../../shared/use-keyed-memo.ts'

/** Every request of the run as a bar, with all the requests that it caused below it. */
export function TracesPanel() {
  const moment = useMoment()
  const log = useLogName(moment)
  if (moment.events.length === 0) {
    return (
      <NothingYet
        icon={<ChartNoAxesGantt />}
        title="No requests yet"
        meanwhile="Each request appears here as a bar that grows while it waits."
      >
        Run the lab and send a request to see where its time goes.
      </NothingYet>
    )
  }
  return <Traces key={log} moment={moment} log={log} />
}

function Traces({ moment, log }: { moment: Moment; log: string }) {
  const { now } = moment
  const view = useWholeView(traces, moment)
  const known = { traces: view, faults: useWholeView(faults, moment), timeline: useWholeView(timeline, moment), now }
  const colourOf = assignServiceColours(useWholeView(topology, moment), Object.values(useColours(SERVICE_COLOURS)))
  const { ui } = useLessonStores()
  const selected = useUi(({ traced }) => (traced?.log === log ? traced.span : null))
  /** The request that was last selected in this list. Any other was asked for by a link. */
  const [picked, setPicked] = useState<number | null>(null)
  const asked = selected === null || selected === picked ? undefined : view.spans[selected]
  const setSelected = (span: number | null) => {
    setPicked(span)
    ui.getState().selectRequest(span === null ? null : { span, log })
  }
  const [closed, setClosed] = useState<ReadonlySet<number>>(new Set())
  const folded = useMemo(() => {
    const above = asked ? ancestorsOf(view, asked).map(({ id }) => id) : []
    return new Set([...closed].filter((id) => !above.includes(id)))
  }, [closed, asked, view])
  const rowHeight = useRowHeight()
  const text = useUi((state) => state.traceFilter)
  const [beside, setBeside] = useState<Span | null>(null)
  const zoomed = useUi((state) => state.range)
  const {
    lines,
    look,
    shown: { places, failed, waiting },
    error,
  } = useShown(view, { text, zoomed, folded }, moment)
  const at = selected === null ? -1 : places.findIndex((place) => lines.spans[place]!.id === selected)
  const span = at < 0 ? null : lines.spans[places[at]!]!
  const root = span === null ? null : (ancestorsOf(view, span)[0] ?? span)
  const path = useKeyedMemo(() => (root === null ? [] : criticalPath(root, now)), [root, view.version, now])
  const rowsBetween = (begin: number, end: number) => places.slice(begin, end).map((place) => rowAt(lines, place, look))
  const { times, onView } = useTimes(root, now, (first, last) => rowsBetween(first, last + 1))

  const fold = (span: number) => {
    const next = new Set(folded)
    if (!next.delete(span)) next.add(span)
    setClosed(next)
    setPicked(selected)
  }
  const rootBefore = (index: number) => places.findLastIndex((place, i) => i <= index && lines.depth[place] === 0)
  const onPress = (index: number, x: number) => {
    const { span, depth, hasMore } = rowAt(lines, places[index]!, look)
    if (hasMore && isOnFold(x, depth)) fold(span.id)
    else setSelected(span.id)
  }
  const onKey = (event: KeyboardEvent) => {
    const to = target(event.key, places.length, at, (index) => rowAt(lines, places[index]!, look), fold)
    if (to === undefined) return
    setSelected(to)
    event.preventDefault()
  }
  return (
    <div className={styles.frame}>
      <div className={styles.panel}>
        <div className={styles.traces}>
          <FilterField
            text={text}
            error={error}
            failed={failed}
            waiting={waiting}
            onChange={ui.getState().filterTraces}
          />
          <Axis times={times} />
          {places.length === 0 &&
            (text.trim() !== '' || zoomed !== null ? (
              <EmptyState icon={<ChartNoAxesGantt />} title="No results">
                {text.trim() === ''
                  ? 'No request was in progress in the time range that is selected on the time bar.'
                  : 'Clear the filter above.'}
              </EmptyState>
            ) : (
              <EmptyState icon={<ChartNoAxesGantt />} title="No requests yet">
                Each request appears here as a bar that grows while it waits.
              </EmptyState>
            ))}
          <div className={styles.list} hidden={places.length === 0}>
            <Background times={times} faults={known.faults} now={now} />
            <VirtualList
              label="Requests, with the calls that each caused"
              role="tree"
              items={places}
              height={() => rowHeight}
              layout={String(rowHeight)}
              recycled={rowHeight}
              onPress={onPress}
              follow={moment.live && selected === null}
              anchor={rootBefore(places.length - 1)}
              reveal={at}
              revealFrom={asked ? rootBefore(at) : -1}
              onView={onView}
              onKey={onKey}
              {...(span === null ? {} : { activeId: rowId(span.id) })}
              row={(place, index) => {
                const { span, depth, hasMore, isOpen } = rowAt(lines, place, look)
                return (
                  <TraceRow
                    id={span.id}
                    depth={depth}
                    hasMore={hasMore}
                    isOpen={isOpen}
                    kind={span.kind}
                    from={span.from}
                    to={span.to}
                    colour={colourOf(span.to)}
                    what={whatText(span)}
                    result={resultWord(span, now)}
                    meaning={meaningAt(span, now)}
                    took={tookText(span, now)}
                    position={index + 1}
                    size={places.length}
                    isSelected={span.id === selected}
                  />
                )
              }}
              over={(begin, end) => (
                <BarsLayer
                  rows={rowsBetween(begin, end)}
                  rowHeight={rowHeight}
                  now={now}
                  path={path}
                  times={times}
                  colourOf={colourOf}
                />
              )}
            />
          </div>
        </div>
        {root !== null && (
          <Details
            span={span!}
            root={root}
            log={log}
            beside={beside}
            known={known}
            events={moment.events}
            onCompare={setBeside}
            onClose={() => setSelected(null)}
          />
        )}
      </div>
    </div>
  )
}

/** Returns the requests that led to this one, the root first. */
function ancestorsOf(view: TracesView, { parent }: Span): Span[] {
  return parent === null ? [] : [...ancestorsOf(view, view.spans[parent]!), view.spans[parent]!]
}

/**
 * Returns the request to which a key moves from the row `at`, or null to select none; undefined if the key does
 * something else.
 */
function target(
  key: string,
  count: number,
  at: number,
  rowOf: (index: number) => Row,
  fold: (span: number) => void,
): number | null | undefined {
  const row = at < 0 ? undefined : rowOf(at)
  if (key === 'Escape') return row ? null : undefined
  if (row && ((key === 'ArrowRight' && row.hasMore && !row.isOpen) || (key === 'ArrowLeft' && row.isOpen))) {
    fold(row.span.id)
    return row.span.id
  }
  if (key === 'ArrowLeft') return row?.span.parent ?? row?.span.id
  const to = {
    ArrowDown: at + 1,
    ArrowRight: at + 1,
    ArrowUp: at < 0 ? count - 1 : at - 1,
    Home: 0,
    End: count - 1,
    PageDown: at + 12,
    PageUp: at - 12,
  }[key]
  return to === undefined || count === 0 ? undefined : rowOf(Math.max(0, Math.min(count - 1, to))).span.id
}
