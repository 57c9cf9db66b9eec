import { Pause, SkipForward } from 'lucide-react'
import { SECOND } from '../../lib/time.ts'
import { minutesText } from '../../course/sitting/action-text.ts'
import type { SittingState } from './stores/state.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button } from '../design/index.ts'
import { useSitting } from './use-sitting.ts'
import styles from './scoring/sitting.module.css'

/** The time that is left, and what the rules let a candidate do about it. */
export function SittingClock() {
  const state = useSitting((all) => all)
  const { plan, phase, now, goal, pauseLeft, record, pause, resume, skip } = state
  const at = record.handedIn ?? Math.max(now, phase === 'catching-up' || phase === 'stuck' ? goal : 0)
  const isRunning = phase === 'running'
  return (
    <div className={styles.clock}>
      <p>
        <time role="timer" aria-label="Time left">
          {minutesText(Math.round((plan.limit - at) / SECOND) * SECOND)}
        </time>
        <small>{wordsOf(state)}</small>
      </p>
      {plan.tasks.some(({ mailed }) => mailed > at) && (
        <Button size="sm" icon={<SkipForward />} isDisabled={!isRunning} onPress={skip}>
          Next email
        </Button>
      )}
      {plan.rules.pause !== 0 && (
        <Button size="sm" icon={<Pause />} isDisabled={!isRunning || pauseLeft === 0} onPress={pause}>
          Pause
        </Button>
      )}
      <Dialog
        title="Paused"
        role="alertdialog"
        isOpen={phase === 'paused'}
        onClose={resume}
        actions={
          <Button variant="primary" autoFocus onPress={resume}>
            Resume
          </Button>
        }
      >
        <p className={styles.paused}>
          The platform is paused.{' '}
          {pauseLeft === null ? 'Take your time.' : `It resumes automatically in ${minutesText(pauseLeft * SECOND)}.`}
        </p>
      </Dialog>
    </div>
  )
}

function wordsOf({ phase, now, goal, replaying }: SittingState): string {
  const share = `${Math.min(99, Math.floor((100 * now) / Math.max(1, goal)))} %`
  switch (phase) {
    case 'catching-up':
      return now === 0 ? 'starting the lab…' : `${replaying === '' ? 'skipping ahead' : 'replaying'}: ${share}`
    case 'hands-off':
      return `running unattended: ${share}`
    case 'over':
      return 'working out your result…'
    case 'elsewhere':
      return 'running in another tab'
    case 'stuck':
      return 'start the lab again to continue'
    case 'running':
    case 'paused':
      return 'time left'
  }
}
