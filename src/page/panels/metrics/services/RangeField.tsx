import { SelectField } from '../../parts/fields.tsx'
import type { Moment } from '../../../workbench/time/moment.ts'
import type { RangeName } from '../panel-state.ts'
import { rangeText, useChosenRange } from './range.ts'
import styles from './services.module.css'

const RANGES: readonly { id: RangeName; title: string }[] = [
  { id: 'latest', title: 'Latest traffic' },
  { id: 'whole', title: 'Whole run' },
  { id: 'zoom', title: 'Time bar’s range' },
]

/** Names the range of the services' table, and offers the others. */
export function RangeField({ moment }: { moment: Moment }) {
  const { name, range, isZoomed, choose } = useChosenRange(moment)
  return (
    <div className={styles.range}>
      {range !== null && (
        <span>
          {rangeText(range)}
          {name === 'zoom' && !isZoomed && '. Zoom in on the time bar to narrow it.'}
        </span>
      )}
      <SelectField label="Range" hideLabel choices={RANGES} value={name} onChange={(id) => choose(id as RangeName)} />
    </div>
  )
}
