import { Fragment } from 'react'
import type { Demonstration } from '../../contract/course-front.ts'
import { countText, shareText } from '../../views/reducers/units.ts'
import { Mark } from '../design/Mark.tsx'
import { hasFailed, listCalls, nameFaultAt } from './recorded-calls.ts'
import styles from './RecordedMap.module.css'

/**
 * The recorded run at one moment, in the manner of a lab's map. That map would double the first page's code, and leave
 * this box empty until it had loaded.
 */
export function RecordedMap(moment: Moment) {
  const { services, areReady } = moment.run
  return (
    <div className={styles.map}>
      <span className={styles.you}>you</span>
      {services.map((name, i) => (
        <Fragment key={name}>
          <Calls from={services[i - 1] ?? 'you'} to={name} {...moment} />
          <span className={styles.service}>
            <b>{name}</b>{' '}
            {areReady && (
              <small>
                <Mark meaning="healthy" /> ready
              </small>
            )}
          </span>
        </Fragment>
      ))}
    </div>
  )
}

interface Moment {
  run: Demonstration
  now: number
  isPlaying: boolean
}

function Calls({ from, to, run, now, isPlaying }: Moment & { from: string; to: string }) {
  const calls = listCalls(run, to, now)
  const fault = nameFaultAt(run, to, now)
  const failed = calls.filter(hasFailed).length
  const latest = calls.at(-1)
  return (
    <span className={styles.calls} data-state={fault ? 'cut' : failed > 0 ? 'failing' : undefined}>
      <span className="visually-hidden">
        {' '}
        {from} to {to}:{' '}
      </span>
      <small>{fault ? <b>{fault}</b> : countText(calls.length, 'request')}</small>
      <span className={styles.line}>{isPlaying && latest && !fault && <i key={latest.t} />}</span>{' '}
      <small className={failed > 0 ? styles.failed : 'visually-hidden'}>
        {shareText(failed && failed / calls.length)} failed
      </small>{' '}
    </span>
  )
}
