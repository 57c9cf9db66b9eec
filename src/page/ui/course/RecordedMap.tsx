import { Fragment, useLayoutEffect, useState } from 'react'
import { clockText } from '../../../views/reducers/units.ts'
import { LessonStoresProvider } from '../../stores/index.ts'
import { playBack, type Recording } from '../../stores/playback.ts'
import { Mark } from '../design/Mark.tsx'
import { ServiceMap } from '../panels/map/ServiceMap.tsx'
import recorded from './recorded-run.json'
import { end, speed } from './recorded-story.ts'
import styles from './RecordedRun.module.css'

/** JSON has no spaces, so this lets its lines break after commas. */
const withBreaks = (json: string) =>
  json.split(/(?<=,)/).map((piece, i) => (
    <Fragment key={i}>
      {piece}
      <wbr />
    </Fragment>
  ))

const recording = recorded as unknown as Recording
const responses = recording.events.flatMap((event) =>
  event.kind === 'http.response' && event.from === 'client' ? [event] : [],
)
const meaningOf = (status: number) => (status < 500 ? 'healthy' : 'failed')

/** They never change, so they are not rendered again as the clock moves. */
const MARKS = (
  <div className={styles.marks} aria-hidden="true">
    {responses.map(({ seq, t, status }) => (
      <span key={seq} style={{ left: `${(100 * t) / end}%` }}>
        <Mark meaning={meaningOf(status)} />
      </span>
    ))}
  </div>
)

/** Everything that is drawn from the recorded log: the map, a mark for each response, and the latest response. */
export default function RecordedMap({ now }: { now: number }) {
  const [playback] = useState(() => playBack(recording, speed))
  useLayoutEffect(() => playback.moveTo(now), [playback, now])
  const latest = responses.findLast(({ t }) => t <= now)
  return (
    <>
      <div className={styles.map} inert>
        <LessonStoresProvider stores={playback.stores}>
          <ServiceMap snug hasCaption={false} />
        </LessonStoresProvider>
      </div>
      <p className={styles.response}>
        <span className={styles.clock}>{clockText(now)}</span>
        {latest === undefined ? (
          <span>No response yet</span>
        ) : (
          <samp>
            <b data-meaning={meaningOf(latest.status)}>{latest.status}</b> {withBreaks(latest.body.text)}
          </samp>
        )}
      </p>
      {MARKS}
    </>
  )
}
