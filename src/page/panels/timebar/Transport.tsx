import { ChevronLeft, ChevronRight, Pause, Play, RedoDot } from 'lucide-react'
import type { Pace } from '../../../contract/commands.ts'
import { memo } from 'react'
import { useLessonStores, useRun, useStarting, isLive, type Speed } from '../../lab/index.ts'
import { IconButton } from '../../design/index.ts'
import { stepToEvent } from '../../workbench/time/next-event.ts'
import styles from './TimeBar.module.css'

const SPEEDS: readonly { title: string; name: string; speed: Speed }[] = [
  { title: '\u00d71', name: 'Real time', speed: { mode: 'paced', speed: 1 } },
  { title: '\u00d710', name: 'Ten times as fast as real time', speed: { mode: 'paced', speed: 10 } },
  { title: 'max', name: 'As fast as possible', speed: { mode: 'max' } },
]

/** Play or pause, a single step, and the speed. If the speed is changed during a pause, the run continues with it. */
export const Transport = memo(function Transport({ live, isOfCheck }: { live: boolean; isOfCheck: boolean }) {
  const stores = useLessonStores()
  const { run, ui } = stores
  const hasEvents = useRun((state) => state.events.length > 0 && state.version > 0)
  const status = useRun((state) => state.status)
  const starting = useStarting()
  const chosen = useRun((state) => state.speed)
  const going = isLive({ status })
  // If the services can go back to the moment in view, time continues from there.
  const canGoOn = useRun((state) => state.canGoBack) && !isOfCheck
  const play = () => {
    if (!going) return void run.getState().start()
    if (!live && canGoOn) return run.getState().togglePause()
    if (!live) ui.getState().backToNow()
    if (live || status === 'paused') run.getState().togglePause()
  }
  const running = status === 'running' && live
  const events = (
    <span className={styles.events}>
      <IconButton label="Previous event" keys="Alt+," isDisabled={!hasEvents} onPress={() => stepToEvent(stores, -1)}>
        <ChevronLeft aria-hidden />
      </IconButton>
      <IconButton label="Next event" keys="Alt+." isDisabled={!hasEvents} onPress={() => stepToEvent(stores, 1)}>
        <ChevronRight aria-hidden />
      </IconButton>
    </span>
  )
  // In a sitting, the rules decide how time passes.
  if (stores.kind === 'sitting') return <div className={styles.transport}>{events}</div>
  return (
    <div className={styles.transport}>
      <IconButton
        label={running ? 'Pause' : going ? 'Continue' : 'Play'}
        variant="secondary"
        isDisabled={starting}
        onPress={play}
      >
        {running ? <Pause fill="currentColor" aria-hidden /> : <Play fill="currentColor" aria-hidden />}
      </IconButton>
      <IconButton
        label="Step"
        isDisabled={status !== 'paused' || !(live || canGoOn)}
        onPress={() => run.getState().step()}
      >
        <RedoDot aria-hidden />
      </IconButton>
      {events}
      <div role="group" aria-label="Speed" className={styles.speeds}>
        {SPEEDS.map(({ title, name, speed }) => (
          <button
            key={title}
            type="button"
            className={styles.speed}
            aria-pressed={samePace(chosen, speed)}
            aria-label={`${title}: ${name}`}
            title={status === 'paused' ? `${name}, once the lab resumes` : name}
            onClick={() => run.getState().setSpeed(speed)}
          >
            {title}
          </button>
        ))}
      </div>
    </div>
  )
})

const samePace = (a: Pace, b: Pace) =>
  a.mode === b.mode && (a.mode !== 'paced' || b.mode !== 'paced' || a.speed === b.speed)
