import { useState, type ReactNode } from 'react'
import { Button, classes } from '../../../design/index.ts'
import common from '../../staff/teach.module.css'
import styles from './overview.module.css'

/** Shows the `first` few items, and the others on request. */
export function ShortList({ first, children: items }: { first: number; children: ReactNode[] }) {
  const [showsAll, setShowsAll] = useState(false)
  return (
    <div>
      <ul className={classes(common.list, styles.short)}>{showsAll ? items : items.slice(0, first)}</ul>
      {items.length > first && (
        <Button size="sm" variant="quiet" className={styles.more} onPress={() => setShowsAll(!showsAll)}>
          {showsAll ? 'Show fewer' : `Show ${items.length - first} more`}
        </Button>
      )}
    </div>
  )
}
