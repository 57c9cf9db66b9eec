import { Pause, Play } from 'lucide-react'
import { lazy, Suspense, useRef, useState } from 'react'
import { Link } from 'wouter'
import { SECOND } from '../../../lib/time.ts'
import { useAppStores } from '../../stores/index.ts'
import { IconButton } from '../design/Button.tsx'
import { whenIdle } from '../common/idle.ts'
import { useMediaQuery } from '../common/use-media-query.ts'
import { chapters, end, lesson, speed } from './recorded-story.ts'
import styles from './RecordedRun.module.css'
import { useClock } from './use-clock.ts'

const MissingMap = () => <p className={styles.map}>The map could not be downloaded. Reload the page to try again.</p>

/** The map loads after the page, because nobody waits for it. Its space is reserved. */
const RecordedMap = lazy(async () => {
  await new Promise<void>((resolve) => {
    whenIdle(resolve, 2000)
  })
  return import('./RecordedMap.tsx').catch(() => ({ default: MissingMap }))
})

/**
 * A short recorded run that shows what the course is about: a service loses a dependency and fails, then is fixed and
 * copes. [K1] Its handle goes to any moment, like that of a lab's time bar.
 */
export function RecordedRun() {
  const isHere = useAppStores().cards.some(({ id }) => id === lesson)
  const isStill = useMediaQuery('(prefers-reduced-motion: reduce)')
  const [isWanted, setWanted] = useState<boolean | null>(null)
  const isPlaying = isWanted ?? !isStill
  const box = useRef<HTMLElement>(null)
  const [now, moveTo] = useClock(box, isPlaying, { end, speed, start: isStill ? chapters[1]!.shows : 0 })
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
      <Suspense>
        <RecordedMap now={now} />
      </Suspense>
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
      <p className={styles.said} aria-live={isPlaying ? 'off' : 'polite'}>
        {chapter.said}
      </p>
    </section>
  )
}
