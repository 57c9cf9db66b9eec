import { Fragment } from 'react'
import type { BrokerView } from '../../../views/reducers/index.ts'
import { BROKER_TERMS } from './broker-terms.ts'
import { listVisibleLanes } from './channels.ts'
import { listReaderLags } from './lag.ts'
import styles from './BusPanel.module.css'

/** The queues or partitions in one line, each with its readers and their lag. Pressing one shows its messages. */
export function LaneStrip({
  broker,
  selected,
  onSelect,
}: {
  broker: BrokerView
  selected: string
  onSelect(id: string): void
}) {
  const lanes = listVisibleLanes(broker)
  if (lanes.length === 0) return null
  return (
    <div
      className={styles.strip}
      role="group"
      aria-label={`Filter by ${BROKER_TERMS[broker.system].lane.toLowerCase()}`}
    >
      {lanes.map((lane) => {
        const lags = listReaderLags(lane)
        return (
          <button
            key={lane.id}
            type="button"
            aria-pressed={lane.id === selected}
            onClick={() => onSelect(lane.id === selected ? '' : lane.id)}
          >
            <b>{lane.partition === null ? lane.channel : `${lane.channel}/${lane.partition}`}</b>
            {lags.map(({ reader, waiting }, i) => (
              <Fragment key={reader}>
                {reader !== '' && `${i === 0 ? ' read by' : ','} ${reader}`}
                {waiting > 0 ? (
                  <span className={styles.unacked}>{` (${waiting} waiting)`}</span>
                ) : (
                  lags.length > 1 && !lane.transient && ' (up to date)'
                )}
              </Fragment>
            ))}
          </button>
        )
      })}
    </div>
  )
}
