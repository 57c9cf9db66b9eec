import { memo } from 'react'
import type { LabEvent } from '../../../contract/events.ts'
import { escapeBidi } from '../../../lib/escape-bidi.ts'
import { clockText, describeEvent, whoText } from '../../../views/reducers/index.ts'
import { classes, Mark } from '../../design/index.ts'
import { kindWord, getEventMeaning } from './groups.ts'
import styles from './EventsPanel.module.css'
import { KIND_PREFIXES } from '../../../views/reducers/describe.ts'

export const rowId = (seq: number): string => `event-${seq}`

export const EventRow = memo(
  function EventRow({
    event,
    position,
    size,
    selected,
    future,
    onSelect,
  }: {
    event: LabEvent
    position: number
    size: number
    selected: boolean
    /** The event comes after the moment in view. */
    future: boolean
    onSelect(event: LabEvent): void
  }) {
    const meaning = getEventMeaning(event)
    const text = escapeBidi(describeEvent(event))
    const said = KIND_PREFIXES[event.kind] ?? ''
    return (
      <div
        id={rowId(event.seq)}
        role="option"
        data-testid="event"
        aria-selected={selected}
        aria-posinset={position}
        aria-setsize={size}
        className={classes(styles.row, future && styles.future)}
        onClick={() => onSelect(event)}
      >
        <time className={styles.time}>{clockText(event.t)}</time>
        <span className={styles.name} title={whoText(event.process)}>
          {shortName(event.process) || '\u2013'}
        </span>
        <span className={classes(styles.kind, meaning !== null && styles[meaning])}>
          {meaning !== null && <Mark meaning={meaning} />}
          {kindWord(event.kind)}
        </span>
        <span className={styles.text} title={text}>
          <b>{shortName(event.process)}</b>
          {said !== '' && <span className="visually-hidden">{said}</span>}
          {text.slice(said.length)}
        </span>
      </div>
    )
  },
  (a, b) =>
    a.event === b.event &&
    a.selected === b.selected &&
    a.future === b.future &&
    a.position === b.position &&
    (a.size === b.size || !b.selected),
)

/** The ReplicaSet's hash in the name of a Deployment's pod. Generated names have no vowels. */
const REPLICA_SET = /-[b-df-hj-np-tv-z\d]{6,10}-(?=[b-df-hj-np-tv-z\d]{5}$)/

/** The column is narrow, and pods differ only at the end of their names. */
const shortName = (process: string): string => whoText(process).replace(REPLICA_SET, '\u2026')
