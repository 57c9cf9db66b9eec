import { Pause, Play } from 'lucide-react'
import { Fragment, memo, useRef, useState } from 'react'
import { Link } from 'wouter'
import type { Demonstration, RecordedCall } from '../../contract/course-front.ts'
import { SECOND } from '../../lib/time.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { clockText } from '../../views/reducers/units.ts'
import { IconButton } from '../design/Button.tsx'
import { Mark } from '../design/Mark.tsx'
import { useMediaQuery } from '../shared/use-media-query.ts'
import { hasFailed, listResponses } from './recorded-calls.ts'
import { RecordedMap } from './RecordedMap.tsx'
import styles from './RecordedRun.module.css'
import { useClock } from './use-clock.ts'

/** Virtual seconds per second of playback. */
const SPEED = 3

const meaningOf = (call: RecordedCall) => (hasFailed(call) ? 'failed' : 'healthy')

/** They never change, so they are not rendered again as the clock moves. */
const Marks = memo(function Marks({ run }: { run: Demonstration }) {
  return (
    <div className={styles.marks} aria-hidden="true">
      {listResponses(run).map((response) => (
        <span key={response.t} style={{ left: `${(100 * response.t) / run.end}%` }}>
          <Mark meaning={meaningOf(response)} />
        </span>
      ))}
    </div>
  )
})

/**
 * A short recorded run that shows what the course is about. [K1] Its handle goes
 * to any moment, like that of a lab's time bar.
 */
export function RecordedRun({ run }: { run: Demonstration }) {
  const { lesson, chapters, end } = run
  const isHere = useAppStores().cards.some(({ id }) => id === lesson)
  const isStill = useMediaQuery('(prefers-reduced-motion: reduce)')
  const [isWanted, setWanted] = useState<boolean | null>(null)
  const isPlaying = isWanted ?? !isStill
  const box = useRef<HTMLElement>(null)
  const [now, moveTo] = useClock(box, isPlaying, { end, speed: SPEED, start: isStill ? chapters[1]!.shows : 0 })
  const at = chapters.findLastIndex(({ from }) => from <= now)
  const chapter = chapters[at]!
  return (
    <section ref={box} className={styles.run} aria-label="A recorded run of a lab">
      <p className={styles.head}>
        <span>
          <strong>Go back in time.</strong> Drag the handle below.
        </span>
        {isHere && <Link href={`/lesson/${lesson}`}>Open this lab</Link>}
      </p>
      <RecordedMap run={run} now={now} isPlaying={isPlaying} />
      <Response run={run} now={now} />
      <Marks run={run} />
      <div className={styles.play}>
        <IconButton
          label={isPlaying ? 'Pause the recorded run' : 'Play the recorded run'}
          onPress={() => setWanted(!isPlaying)}
        >
          {isPlaying ? <Pause /> : <Play />}
        </IconButton>
      </div>
      <input
        type="range"
        className={styles.handle}
        aria-label="Moment of the recorded run"
        aria-valuetext={`${(now / SECOND).toFixed(1)} seconds. ${chapter.title}`}
        min={0}
        max={end / SECOND}
        step={isPlaying ? 'any' : 0.5}
        value={now / SECOND}
        // A screen reader would read out every value of a slider that moves while it has the focus.
        onFocus={() => setWanted(false)}
        onChange={({ target }) => {
          setWanted(false)
          moveTo(target.valueAsNumber * SECOND)
        }}
      />
      <ol className={styles.chapters}>
        {chapters.map(({ title, from, shows }, i) => (
          <li key={title} style={{ flexGrow: ((chapters[i + 1]?.from ?? end) - from) / SECOND }}>
            <button
              type="button"
              aria-current={i === at ? 'step' : undefined}
              onClick={() => moveTo(isPlaying ? from : shows)}
            >
              {title}
            </button>
          </li>
        ))}
      </ol>
      <p className={styles.said} aria-live={isPlaying ? 'off' : 'polite'} {...chapter.language}>
        {chapter.said}
      </p>
    </section>
  )
}

function Response({ run, now }: { run: Demonstration; now: number }) {
  const latest = listResponses(run).findLast(({ t }) => t <= now)
  return (
    <p className={styles.response}>
      <span className={styles.clock}>{clockText(now)}</span>
      {latest === undefined ? (
        <span>No response yet</span>
      ) : (
        <samp>
          <b data-meaning={meaningOf(latest)}>{latest.status || 'No response:'}</b> {withBreaks(latest.body ?? '')}
        </samp>
      )}
    </p>
  )
}

/** JSON has no spaces, so this lets its lines break after commas. */
const withBreaks = (json: string) =>
  json.split(/(?<=,)/).map((piece, i) => (
    <Fragment key={i}>
      {piece}
      <wbr />
    </Fragment>
  ))
