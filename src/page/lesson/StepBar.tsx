import { ArrowDown, ArrowUp, CircleDot } from 'lucide-react'
import { useEffect, useState } from 'react'
import type { LessonStep } from '../../contract/lesson-steps.ts'
import { useChecks, useLessonStores } from '../lab/index.ts'
import { listStepChecks } from '../../contract/check-names.ts'
import { findCurrentStep } from '../course/stores/passed-steps.ts'
import { Button } from '../design/index.ts'
import { checkStep } from './check-step.ts'
import { findExercise, showExercise } from './show-exercise.ts'
import { useDoneSteps } from './use-done-steps.ts'
import styles from './StepBar.module.css'

type Place = 'above' | 'in view' | 'below'

const ICONS = { above: ArrowUp, 'in view': CircleDot, below: ArrowDown }

/** The height of an exercise's buttons, px. */
const BUTTONS = 24

/** [U85] Names the current step and leads to it. While the step's own Check is out of view, there is one here. */
export default function StepBar({ isPassed }: { isPassed: boolean }) {
  const { lesson, ui } = useLessonStores()
  const { steps = [] } = lesson
  const step = findCurrentStep(steps, useDoneSteps())
  if (isPassed)
    return (
      <p className={styles.bar}>
        <span className={styles.step}>You have passed.</span>
        <Button size="sm" onPress={() => ui.getState().showSheet('prose')}>
          What comes next
        </Button>
      </p>
    )
  return step && <Current key={step.id} step={step} number={steps.indexOf(step) + 1} count={steps.length} />
}

function Current({ step, number, count }: { step: LessonStep; number: number; count: number }) {
  const stores = useLessonStores()
  const isRunning = useChecks(({ status }) => status === 'running')
  const place = usePlace(step.id)
  const names = listStepChecks(step)
  const Icon = ICONS[place]
  const title = step.title.replaceAll('`', '')
  return (
    <nav className={styles.bar} aria-label="Current step">
      <p className={styles.step} title={`Go to “${title}”`}>
        <Icon aria-hidden />
        <button type="button" onClick={() => showExercise(stores, step.id)}>
          Step {number} of {count}
        </button>{' '}
        <span className={styles.title}>{title}</span>
      </p>
      {names.length > 0 && place !== 'in view' && (
        <Button size="sm" isDisabled={isRunning} onPress={() => checkStep(stores, step.id, names)}>
          Check step {number}
        </Button>
      )}
    </nav>
  )
}

/** An exercise is in view if its end is, for that has its buttons. */
function usePlace(id: string): Place {
  const [place, setPlace] = useState<Place>('in view')
  useEffect(() => {
    const exercise = findExercise(id)
    const pane = exercise?.closest('article')?.parentElement
    if (!exercise || !pane) return
    const look = () => {
      const [{ bottom: end }, { top, bottom, height }] = [
        exercise.getBoundingClientRect(),
        pane.getBoundingClientRect(),
      ]
      setPlace(height === 0 || end < top + BUTTONS ? 'above' : end > bottom + 1 ? 'below' : 'in view')
    }
    const observer = new ResizeObserver(look)
    for (const element of [pane, exercise.closest('article')!]) observer.observe(element)
    pane.addEventListener('scroll', look, { passive: true })
    return () => {
      observer.disconnect()
      pane.removeEventListener('scroll', look)
    }
  }, [id])
  return place
}
