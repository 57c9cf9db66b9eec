import { History } from 'lucide-react'
import { clockText } from '../../../views/reducers/index.ts'
import { useStarting } from '../../lab/index.ts'
import type { Moment } from '../../workbench/time/moment.ts'
import styles from './Caption.module.css'

const SOURCES = { run: 'An earlier moment', check: 'A check’s run', left: 'The other run' }

/** [U33] The line below the map: what to do with it, or which moment the lab shows if that is not the present. */
export function Caption({ moment }: { moment: Moment }) {
  const isStarting = useStarting()
  const { kind } = moment.source
  if (!moment.live) {
    return (
      <p className={styles.caption} data-past>
        <History aria-hidden />
        <span className={styles.words} title={SOURCES[kind]}>
          {SOURCES[kind]}
          <span className={styles.more}>: the lab as it was at {clockText(moment.now)}</span>
        </span>
      </p>
    )
  }
  const [words, more] = isStarting
    ? ['The lab is starting.', '']
    : moment.events.length === 0
      ? ['The lab is not running.', 'Run it, then click a link or a service to inject a fault.']
      : ['Traffic in the last 10 s.', 'Click a link or a service to inject a fault.']
  return (
    <p className={styles.caption}>
      <span className={styles.words} title={`${words} ${more}`}>
        {words} <span className={styles.more}>{more}</span>
      </span>
    </p>
  )
}
