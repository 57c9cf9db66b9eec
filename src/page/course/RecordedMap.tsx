import { countText, shareText } from '../../views/reducers/units.ts'
import { Mark } from '../design/Mark.tsx'
import { hasFailed, isCutAt, listCalls } from './recorded-calls.ts'
import styles from './RecordedMap.module.css'

/**
 * The recorded run at one moment, in the manner of a lab's map. That map would double the first page's code, and leave
 * this box empty until it had loaded.
 */
export function RecordedMap({ now, isPlaying }: { now: number; isPlaying: boolean }) {
  return (
    <div className={styles.map}>
      <span className={styles.you}>you</span>
      <Calls from="you" to="orders" {...{ now, isPlaying }} />
      <Service name="orders" />
      <Calls from="orders" to="payments" isCut={isCutAt(now)} {...{ now, isPlaying }} />
      <Service name="payments" />
    </div>
  )
}

const Service = ({ name }: { name: string }) => (
  <span className={styles.service}>
    <b>{name}</b>{' '}
    <small>
      <Mark meaning="healthy" /> ready
    </small>
  </span>
)

interface CallsProps {
  from: string
  to: string
  now: number
  isPlaying: boolean
  isCut?: boolean
}

function Calls({ from, to, now, isPlaying, isCut = false }: CallsProps) {
  const calls = listCalls(to, now)
  const failed = calls.filter(hasFailed).length
  const latest = calls.at(-1)
  return (
    <span className={styles.calls} data-state={isCut ? 'cut' : failed > 0 ? 'failing' : undefined}>
      <span className="visually-hidden">
        {' '}
        {from} to {to}:{' '}
      </span>
      <small>{isCut ? <b>cut</b> : countText(calls.length, 'request')}</small>
      <span className={styles.line}>{isPlaying && latest && !isCut && <i key={latest.t} />}</span>{' '}
      <small className={failed > 0 ? styles.failed : 'visually-hidden'}>
        {shareText(failed && failed / calls.length)} failed
      </small>{' '}
    </span>
  )
}
