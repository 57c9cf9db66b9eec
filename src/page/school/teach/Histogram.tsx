import type { Distribution } from '../../../contract/school-teach.ts'
import { classes } from '../../design/index.ts'
import styles from './Histogram.module.css'

const rangeOf = (bin: number): string => `${bin * 10} to ${bin === 9 ? 100 : bin * 10 + 9}%`

/** How many grades fall into each tenth of the maximum. A small one fits a table's row, and has no figures. */
export function Histogram({ grades: { bins }, isSmall }: { grades: Distribution; isSmall?: boolean }) {
  const most = Math.max(1, ...bins)
  const words = bins.flatMap((count, bin) => (count === 0 ? [] : [`${count} with ${rangeOf(bin)}`])).join(', ')
  return (
    <div role="img" aria-label={words || 'No grades'} className={classes(styles.histogram, isSmall && styles.small)}>
      <div className={styles.bars}>
        {bins.map((count, bin) => (
          <div key={bin} title={`${rangeOf(bin)}: ${count}`}>
            {count > 0 && <i style={{ height: `${(count / most) * 100}%` }}>{!isSmall && <span>{count}</span>}</i>}
          </div>
        ))}
      </div>
      {!isSmall && (
        <div className={styles.axis}>
          <span>0%</span>
          <span>50%</span>
          <span>100%</span>
        </div>
      )}
    </div>
  )
}
