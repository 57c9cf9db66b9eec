import { ListTree } from 'lucide-react'
import { useRef, useState, type KeyboardEvent } from 'react'
import type { LabEvent } from '../../../contract/events.ts'
import { useLessonStores, useUi } from '../../lab/index.ts'
import { bus, firstFrom, growingFilter, whoText } from '../../../views/reducers/index.ts'
import { EmptyState } from '../../design/index.ts'
import { useMoment, useWholeView } from '../../workbench/time/moment.ts'
import { Chips, fieldStyles, SelectField } from '../parts/fields.tsx'
import { NothingYet } from '../parts/NothingYet.tsx'
import { useRowHeight } from '../parts/row-height.ts'
import { indexAfterKey, VirtualList } from '../parts/VirtualList.tsx'
import { EventDetails } from './EventDetails.tsx'
import { StopField } from './StopField.tsx'
import { EventRow, rowId } from './EventRow.tsx'
import { FIRST_SHOWN, getEventGroup, GROUPS, type Group } from './groups.ts'
import styles from './EventsPanel.module.css'

/** Everything that happened, in order. Choosing an event shows its fields and moves the cursor to it. */
export function EventsPanel() {
  const moment = useMoment()
  const { ui } = useLessonStores()
  const hasBus = useWholeView(bus, moment).brokers.size > 0
  const selected = useUi((state) => state.selectedSeq)
  const [groups, setGroups] = useState<readonly Group[]>(FIRST_SHOWN)
  const [process, setProcess] = useState('')
  const filter = useRef(growingFilter<LabEvent>())
  const names = useRef(growingNames())
  const rowHeight = useRowHeight()

  if (moment.events.length === 0) {
    return (
      <NothingYet
        icon={<ListTree />}
        title="No events yet"
        meanwhile="Everything that happens in the lab is listed here."
      >
        Run the lab to see everything that happens in it.
      </NothingYet>
    )
  }
  // A selected event is shown even if the filter excludes it.
  const key = `${groups.join()} ${process} ${selected ?? ''}`
  const shown = filter.current.of(
    moment.events,
    moment.events.length,
    key,
    (event) =>
      !isBlank(event) &&
      (event.seq === selected ||
        (groups.includes(getEventGroup(event.kind)) && (process === '' || event.process === process))),
  )
  const processes = names.current(moment.events)
  const at = selected === null ? -1 : indexOfSeq(shown, selected)
  const choose = (event: LabEvent | undefined) => {
    if (event) ui.getState().select(event.seq, event.t)
  }
  const onKey = (event: KeyboardEvent) => {
    const to = indexAfterKey(event.key, at, shown.length)
    if (event.key === 'Escape' && selected !== null) ui.getState().backToNow()
    else if (to === undefined) return
    else choose(shown[to])
    event.preventDefault()
  }
  return (
    <div className={styles.panel}>
      <div className={fieldStyles.toolbar}>
        <div className={styles.kinds}>
          <Chips
            label="Kinds of events"
            choices={hasBus ? GROUPS : GROUPS.filter(({ id }) => id !== 'messages')}
            pressed={(id) => groups.includes(id as Group)}
            onToggle={(id) =>
              setGroups(groups.includes(id as Group) ? groups.filter((g) => g !== id) : [...groups, id as Group])
            }
          />
        </div>
        <div className={styles.process}>
          <SelectField
            label="Process"
            hideLabel
            value={process}
            onChange={setProcess}
            choices={[{ id: '', title: 'All processes' }, ...processes.map((id) => ({ id, title: whoText(id) }))]}
          />
        </div>
        {moment.source.kind === 'run' && <StopField hasBus={hasBus} />}
      </div>
      <div className={styles.split}>
        <div className={styles.list}>
          {shown.length === 0 ? (
            <EmptyState icon={<ListTree />} title="No results">
              Select more kinds of events above.
            </EmptyState>
          ) : (
            <VirtualList
              label="Events"
              role="listbox"
              items={shown}
              height={() => rowHeight}
              layout={String(rowHeight)}
              {...(at >= 0 ? { activeId: rowId(shown[at]!.seq) } : {})}
              reveal={at >= 0 ? at : moment.live ? -1 : lastOf(shown, moment.count)}
              onKey={onKey}
              follow={moment.live}
              row={(event, index) => (
                <EventRow
                  event={event}
                  position={index + 1}
                  size={shown.length}
                  selected={event.seq === selected}
                  future={event.seq >= moment.count}
                  onSelect={choose}
                />
              )}
            />
          )}
        </div>
        {at >= 0 && <EventDetails event={shown[at]!} onClose={() => ui.setState({ selectedSeq: null })} />}
      </div>
    </div>
  )
}

/** [IP10] A note without a text only holds the place of an event that is concealed. */
const isBlank = (event: LabEvent): boolean => event.kind === 'note' && event.text === ''

/** Returns the index of the last of these events among the first `count` of the log. */
const lastOf = (events: readonly LabEvent[], count: number) =>
  firstFrom(events.length, (i) => events[i]!.seq, count) - 1

function indexOfSeq(events: readonly LabEvent[], seq: number): number {
  let low = 0
  let high = events.length - 1
  while (low <= high) {
    const middle = (low + high) >>> 1
    const found = events[middle]!.seq
    if (found === seq) return middle
    if (found < seq) low = middle + 1
    else high = middle - 1
  }
  return -1
}

/** Collects the names of the processes in a growing log, in order of appearance. */
function growingNames() {
  let log: readonly LabEvent[] = []
  let read = 0
  let found = new Set<string>()
  return (events: readonly LabEvent[]): string[] => {
    if (events !== log) {
      log = events
      read = 0
      found = new Set()
    }
    for (; read < events.length; read++) if (events[read]!.process !== '') found.add(events[read]!.process)
    return [...found]
  }
}
