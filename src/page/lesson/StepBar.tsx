import { ArrowDown, ArrowUp, ChevronDown, CircleDot } from 'lucide-react'
import { useEffect, useState } from 'react'
import type { LessonStep } from '../../contract/lesson-steps.ts'
import { useChecks, useLessonStores } from '../lab/index.ts'
import { listStepChecks } from '../../contract/check-names.ts'
import { findCurrentStep } from '../course/stores/passed-steps.ts'
import { Button, IconButton, Menu, type ButtonProps } from '../design/index.ts'
import { useCommand } from '../workbench/commands/use-command.ts'
import { useIsShown } from '../workbench/introduced-controls.ts'
import { checkStep } from './check-step.ts'
import { findExercise, showExercise } from './show-exercise.ts'
import { useDoneSteps } from './use-done-steps.ts'
import styles from './StepBar.module.css'

type Place = 'above' | 'in view' | 'below'

const ICONS = { above: ArrowUp, 'in view': CircleDot, below: ArrowDown }

/** The height of an exercise's buttons, px. */
const BUTTONS = 24

/** [U85] Names the current step and leads to it. Until a newcomer has met Check, it can also check that step. */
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
  const offersCheck = !useIsShown('check') && names.length > 0 && place !== 'in view'
  const Icon = ICONS[place]
  const title = step.title.replaceAll('`', '')
  return (
    <nav className={styles.bar} aria-label="Current step">
      <p className={styles.step} title={`Go to “${title}”`}>
        <Icon aria-hidden />
        <button type="button" onClick={() => showExercise(stores, step.id)}>
          Step {number} of {count}
        </button>{' '}
        <span className={styles.title} {...stores.lesson.language}>
          {title}
        </span>
      </p>
      {offersCheck && (
        <Button size="sm" isDisabled={isRunning} onPress={() => checkStep(stores, step.id, names)}>
          Check step {number}
        </Button>
      )}
    </nav>
  )
}

/** [U70] The arrow on the Check button, if the current step has checks of its own. */
export function CheckMenu(look: Pick<ButtonProps, 'variant' | 'isDisabled'>) {
  const stores = useLessonStores()
  const command = useCommand()
  const { steps = [] } = stores.lesson
  const step = findCurrentStep(steps, useDoneSteps())
  const names = step ? listStepChecks(step) : []
  if (!step || names.length === 0) return null
  const entries = [
    { id: 'step', title: `Check step ${steps.indexOf(step) + 1}`, onSelect: () => checkStep(stores, step.id, names) },
    { id: 'all', title: 'Check the whole lesson', keys: 'Ctrl+Enter', onSelect: () => command('check') },
  ]
  return (
    <Menu label="What to test" entries={entries}>
      <IconButton label="Choose what to test" {...look}>
        <ChevronDown />
      </IconButton>
    </Menu>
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
