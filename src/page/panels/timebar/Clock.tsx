import { SkipForward } from 'lucide-react'
import { memo, useEffect, useState } from 'react'
import { useLessonStores, useRun, type LogSource } from '../../lab/index.ts'
import { clockText, whoText } from '../../../views/reducers/index.ts'
import { Button, classes } from '../../design/index.ts'
import type { Moment } from '../../workbench/time/moment.ts'
import { useEventWords } from './lazy-modules.ts'
import { speedText, withSample, type Sample } from './measured-speed.ts'
import styles from './TimeBar.module.css'

/**
 * The present virtual time, with a line below it: the effect of the last step, a note that the run is slower than
 * requested, or a link back to the present.
 */
export function Clock({ moment }: { moment: Moment }) {
  const away = moment.past || moment.source.kind !== 'run'
  return (
    <div className={classes(styles.clock, away && styles.away)}>
      <time className={styles.time} aria-label={`Virtual time ${clockText(moment.now)}`}>
        {clockText(moment.now)}
      </time>
      {away ? <Away kind={moment.source.kind} end={clockText(moment.end)} /> : <Present />}
    </div>
  )
}

/** The line under the clock while it shows another moment than the present. */
const Away = memo(function Away({ kind, end }: { kind: LogSource['kind']; end: string }) {
  const { ui } = useLessonStores()
  return (
    <span className={styles.under}>
      <span className={styles.of}>
        {kind === 'check' ? 'a check' : kind === 'left' ? 'the other run' : `of ${end}`}
      </span>
      <Button
        variant="quiet"
        size="sm"
        className={styles.back!}
        icon={<SkipForward aria-hidden />}
        onPress={() => ui.getState().backToNow()}
      >
        {kind === 'check' ? 'Back to the run' : 'Back to now'}
      </Button>
    </span>
  )
})

/** The line under the clock while a run continues. */
function Present() {
  const status = useRun((state) => state.status)
  const did = useRun((state) => state.clock.did)
  const idle = useRun((state) => state.clock.idle)
  const stoppedAt = useRun((state) =>
    state.clock.stoppedAt === undefined ? undefined : state.events[state.clock.stoppedAt],
  )
  const isLent = useRun((state) => state.clock.isLent)
  const speed = useSpeedWords()
  const describe = useEventWords(status === 'paused')?.describeEvent
  if (status === 'paused' || isLent) {
    const words = isLent
      ? 'paused for the checks'
      : stoppedAt !== undefined
        ? `Stopped: ${whoText(stoppedAt.process)} ${describe?.(stoppedAt) ?? ''}`
        : did === undefined
          ? idle
            ? NOTHING
            : 'paused'
          : did === ''
            ? NOTHING
            : did.replace(/\bclient\b/, 'you')
    return (
      <span className={classes(styles.under, styles.words)} role="status" title={words}>
        {words}
      </span>
    )
  }
  // Not announced to screen readers, because it changes twice a second.
  if (status === 'running' && speed !== '')
    return <span className={classes(styles.under, speed.startsWith('Slow') && styles.busy)}>{speed}</span>
  return <span className={styles.under}>virtual time</span>
}

const NOTHING = 'Nothing more happens until you act.'

/** Measures the speed twice a second while the run continues. */
function useSpeedWords(): string {
  const { run } = useLessonStores()
  const runId = useRun((state) => state.runId)
  const pace = useRun((state) => state.pace)
  const running = useRun((state) => state.status === 'running')
  const [words, setWords] = useState('')
  useEffect(() => {
    setWords('')
    if (!running) return
    let samples: readonly Sample[] = []
    let heardAt = performance.now()
    const unsubscribe = run.subscribe((now, before) => {
      if (now.clock !== before.clock) heardAt = performance.now()
    })
    const look = setInterval(() => {
      const { clock, events, isUnattended } = run.getState()
      // The clock of an unattended run may be a second old, which must not count as slowness.
      const wall = isUnattended ? heardAt : performance.now()
      // Do not measure while the lab starts, or while nothing is left to happen at "as fast as possible".
      if (events.length === 0 || document.hidden || (clock.idle && pace.mode === 'max')) samples = []
      else samples = withSample(samples, { wall, now: clock.now })
      setWords(speedText(samples, pace))
    }, 500)
    return () => {
      clearInterval(look)
      unsubscribe()
    }
  }, [run, runId, pace, running])
  return words
}
