import { countText, type EnvironmentState, type FleetCounts } from '../../../views/reducers/index.ts'
import { classes } from '../../design/index.ts'
import styles from './ServiceMap.module.css'

const STATES: readonly EnvironmentState[] = ['busy', 'starting', 'warm']
/** More marks than this nobody counts. */
const MAX_MARKS = 12

/** The environments of a function at a glance: one mark each, or how many of all are in each state. */
export function Fleet({ counts }: { counts: FleetCounts }) {
  const all = counts.busy + counts.starting + counts.warm
  const present = STATES.filter((state) => counts[state] > 0)
  return (
    <span className={classes(styles.fleet, all > MAX_MARKS && styles.shares)} aria-hidden="true">
      {all > MAX_MARKS
        ? present.map((state) => <i key={state} data-state={state} style={{ flexGrow: counts[state] }} />)
        : present.flatMap((state) =>
            Array.from({ length: counts[state] }, (_, i) => <i key={`${state}${i}`} data-state={state} />),
          )}
    </span>
  )
}

/** What matters most, in a few words: 12 throttled; 3 busy, 1 cold; 4 warm. */
export function fleetText({ busy, starting, warm, throttled }: FleetCounts): string {
  if (throttled > 0) return `${countText(throttled, 'throttled', 'throttled')}`
  const parts = [
    busy > 0 && countText(busy, 'busy', 'busy'),
    starting > 0 && countText(starting, 'cold', 'cold'),
    warm > 0 && countText(warm, 'warm', 'warm'),
  ].filter((part) => part !== false)
  return parts.length === 0 ? 'no environment' : parts.slice(0, 2).join(', ')
}

/** The same in full, for people who read or hear it. */
export function describeFleet({ busy, starting, warm, throttled }: FleetCounts): string {
  const parts = [
    busy > 0 && `${busy} busy`,
    starting > 0 && `${starting} in a cold start`,
    warm > 0 && `${warm} warm`,
  ].filter((part) => part !== false)
  const away = throttled > 0 ? `; ${countText(throttled, 'request')} throttled in the last 10 s` : ''
  return `${parts.length === 0 ? 'none' : parts.join(', ')}${away}`
}
