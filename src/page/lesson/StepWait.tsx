import type { RefObject } from 'react'
import { createPortal } from 'react-dom'
import type { Wait } from './stores/steps.ts'
import { useDoneSteps } from './use-done-steps.ts'
import { useExercises } from './use-exercises.ts'
import styles from './StepButtons.module.css'
import { ENGLISH } from '../../contract/language.ts'

/** [D1] Says why the exercise that the learner is working on has no tick yet. Later ones may use the same request. */
export function StepWait({ text, waits }: { text: RefObject<HTMLElement | null>; waits: readonly Wait[] }) {
  const done = useDoneSteps()
  const wait = waits.find(({ step }) => !done.includes(step))
  const exercise = useExercises(text).get(wait?.step)
  return (
    wait &&
    exercise &&
    createPortal(
      <p className={styles.wait} {...ENGLISH}>
        This step is waiting for {wait.what}.
      </p>,
      exercise,
    )
  )
}
