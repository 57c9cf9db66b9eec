import { ScrollText } from 'lucide-react'
import { useMemo, useRef, useState, type KeyboardEvent, type MouseEvent } from 'react'
import { useLessonStores, useUi } from '../../lab/index.ts'
import {
  clockText,
  countText,
  createEntryMatcher,
  firstFrom,
  growingFilter,
  logs,
  readLogFilter,
  settledEntries,
  toggleFilterTerm,
  traces,
  type LogEntry,
  type Span,
} from '../../../views/reducers/index.ts'
import { EmptyState } from '../../design/index.ts'
import { useLogName, useMoment, useWholeView, wholeView, type Moment } from '../../workbench/time/moment.ts'
import { NothingYet } from '../parts/NothingYet.tsx'
import { useCodeReferences } from '../parts/code-references.ts'
import { VirtualList } from '../parts/VirtualList.tsx'
import { copyAsWritten } from './copy-entries.ts'
import { EntryDetails } from './EntryDetails.tsx'
import { FilterBar } from './FilterBar.tsx'
import { foldedText } from './folded.ts'
import { Histogram } from './Histogram.tsx'
import { LogRow, countPrefixChars } from './LogRow.tsx'
import { isPlain, countWrappedLines, useRuler } from './line-wrapping.tsx'
import styles from './LogsPanel.module.css'

/** Heights of a line, and of the space around a traceback. They must match the style sheet. */
const LINE_PX = 16
const TRACEBACK_PX = 4

/** The output of the services, up to the moment in view. */
export function LogsPanel() {
  const moment = useMoment()
  if (moment.events.length === 0) {
    return (
      <NothingYet icon={<ScrollText />} title="No logs yet" meanwhile="What your services print appears here.">
        Run the lab to see what your services print.
      </NothingYet>
    )
  }
  return <Logs moment={moment} />
}

function Logs({ moment }: { moment: Moment }) {
  const { ui } = useLessonStores()
  const view = useWholeView(logs, moment)
  const { matching, settled, key, request, narrowed } = useMatching(moment)
  const [selected, setSelected] = useState<LogEntry | null>(null)
  const process = useUi((state) => state.selectedProcess)
  const workloads = [...useWholeView(logs, moment).workloads.values()]
  const showProcess = process === null || workloads.includes(process)
  const { columns, ruler } = useRuler()
  const places = useCodeReferences()
  const inView = useRef<readonly [number, number]>([0, 0])
  const list = useRef<HTMLDivElement>(null)

  const shown = countUpTo(matching, moment)
  const at = selected === null ? -1 : indexOf(matching, selected)
  const wanted = useUi((state) => state.logEntry)
  const opened = wanted === null ? -1 : matching.findLastIndex(({ seq, traceback }) => traceback && seq === wanted)
  const onKey = (event: KeyboardEvent) => {
    const [first, last] = inView.current
    const to = { ArrowDown: at < 0 ? first : at + 1, ArrowUp: at < 0 ? last : at - 1 }[event.key]
    if (event.key === 'Escape' && at >= 0) setSelected(null)
    else if (to === undefined) return
    else setSelected(matching[Math.max(0, Math.min(shown - 1, to))]!)
    event.preventDefault()
  }
  const addFilter = (name: string, value: string, sign?: '-') =>
    ui.getState().filterLogs(toggleFilterTerm(ui.getState().logFilter, name, value, sign))
  const onClick = ({ target }: MouseEvent) => {
    if (!(target instanceof Element) || !(document.getSelection()?.isCollapsed ?? true)) return
    const field = target.closest<HTMLElement>('[data-name]')?.dataset
    const row = target.closest<HTMLElement>('[data-row]')?.dataset['row']
    if (field) addFilter(field['name']!, field['value']!)
    else if (row !== undefined) setSelected(Number(row) === at ? null : matching[Number(row)]!)
  }
  const goTo = (t: number) => {
    const entry = matching[firstFrom(matching.length, (i) => matching[i]!.t, t)]
    if (entry) ui.getState().select(entry.seq, entry.t)
  }
  return (
    <div className={styles.panel}>
      <FilterBar
        view={view}
        request={request}
        counted={`${narrowed ? `${shown.toLocaleString('en')} of ` : ''}${countText(countUpTo(view.entries, moment), 'entry', 'entries')}`}
      >
        {matching.length > 0 && (
          <Histogram entries={matching} settled={settled} now={moment.now} end={moment.end} onMoment={goTo} />
        )}
      </FilterBar>
      {ruler}
      <div className={styles.body}>
        {shown === 0 ? (
          <div className={styles.empty}>
            <EmptyState icon={<ScrollText />} title={narrowed ? 'No results' : 'No output yet'}>
              {narrowed
                ? 'Clear the filter, or choose another service.'
                : `No service had printed anything by ${clockText(moment.now)}.`}
            </EmptyState>
          </div>
        ) : (
          <div ref={list} className={styles.list} onClick={onClick} onCopy={(event) => copyAsWritten(event, matching)}>
            <VirtualList
              label="Logs"
              items={matching}
              count={shown}
              settled={settled}
              layout={`${columns} ${showProcess} ${key}`}
              height={(entry) =>
                countWrappedLines(foldedText(entry), countPrefixChars(entry, showProcess), columns) * LINE_PX +
                (entry.traceback ? TRACEBACK_PX : 0)
              }
              guessed={(entry) => !isPlain(entry.shown)}
              row={(entry, index) => (
                <LogRow
                  entry={entry}
                  text={foldedText(entry)}
                  level={entry.level}
                  index={index}
                  columns={columns}
                  showProcess={showProcess}
                  isSelected={index === at}
                  places={places}
                />
              )}
              reveal={at < 0 ? opened : at}
              revealFrom={at < 0 ? opened : -1}
              onView={(first, last) => {
                inView.current = [first, last]
              }}
              onKey={onKey}
              follow={at < 0}
            />
          </div>
        )}
        {at >= 0 && at < shown && (
          <EntryDetails
            entry={selected!}
            moment={moment}
            onFilter={addFilter}
            onClose={() => {
              setSelected(null)
              list.current?.querySelector<HTMLElement>('[role=log]')?.focus()
            }}
          />
        )}
      </div>
    </div>
  )
}

/**
 * Returns the entries that match the filter, the service and the request. `key` changes with them, `settled` entries at
 * the front never change.
 */
function useMatching(moment: Moment) {
  const view = useWholeView(logs, moment)
  const process = useUi((state) => state.selectedProcess)
  const text = useUi((state) => state.logFilter).trim()
  const request = useRequest(moment)
  const filter = useRef(growingFilter<LogEntry>())
  const test = useMemo(() => readLogFilter(text), [text])
  const ofRequest = request && createEntryMatcher(request, moment.events)
  const key = `${process ?? ''} ${request?.id ?? ''} ${ofRequest?.size ?? ''} ${text}`
  const matching = filter.current.of(
    view.entries,
    settledEntries(view),
    key,
    (entry) =>
      (process === null || entry.process === process || view.workloads.get(entry.process) === process) &&
      (ofRequest === null || ofRequest.test(entry)) &&
      (test === null || test(entry)),
  )
  return {
    matching,
    settled: filter.current.settled(),
    key,
    request,
    narrowed: process !== null || test !== null || request !== null,
  }
}

/** The request whose entries the learner asked for, if it belongs to this log. */
function useRequest(moment: Moment): Span | null {
  const log = useLogName(moment)
  const wanted = useUi(({ logRequest }) => (logRequest?.log === log ? logRequest.span : null))
  return wanted === null ? null : (wholeView(traces, moment.events).spans[wanted] ?? null)
}

/** Returns the number of entries at the moment in view. A line belongs to the event that began it. */
const countUpTo = (entries: readonly LogEntry[], { count, events }: Moment): number =>
  count >= events.length ? entries.length : firstFrom(entries.length, (i) => entries[i]!.seq, count)

/** Several entries may have begun with the same event. */
function indexOf(entries: readonly LogEntry[], entry: LogEntry): number {
  for (let i = firstFrom(entries.length, (at) => entries[at]!.seq, entry.seq); entries[i]?.seq === entry.seq; i++)
    if (entries[i] === entry) return i
  return -1
}
