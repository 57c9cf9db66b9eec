import { lagOf, type BrokerView, type Lane } from '../../../../views/reducers/index.ts'
import { SYSTEM } from './broker-terms.ts'
import { lanesOf } from './channels.ts'
import styles from './BusPanel.module.css'

/** The queues or partitions in one line, each with its readers and its backlog. Pressing one shows its messages. */
export function LaneStrip({
  broker,
  selected,
  onSelect,
}: {
  broker: BrokerView
  selected: string
  onSelect(id: string): void
}) {
  const lanes = lanesOf(broker)
  if (lanes.length === 0) return null
  return (
    <div className={styles.strip} role="group" aria-label={`Filter by ${SYSTEM[broker.system].lane.toLowerCase()}`}>
      {lanes.map((lane) => {
        const readers = [...new Set([...lane.readers.values()].map(({ owner }) => owner).filter(Boolean))]
        const waiting = backlogOf(lane)
        return (
          <button
            key={lane.id}
            type="button"
            aria-pressed={lane.id === selected}
            onClick={() => onSelect(lane.id === selected ? '' : lane.id)}
          >
            <b>{lane.partition === null ? lane.channel : `${lane.channel}/${lane.partition}`}</b>
            {readers.length > 0 && ` read by ${readers.join(', ')}`}
            {waiting > 0 && <span className={styles.unacked}>{` ${waiting} waiting`}</span>}
          </button>
        )
      })}
    </div>
  )
}

/** How many messages the slowest reader has yet to settle. */
const backlogOf = (lane: Lane): number =>
  lane.readers.size === 0 && lane.partition === null
    ? lane.inside.size
    : Math.max(0, ...[...lane.readers.values()].map((reader) => lagOf(lane, reader)))
