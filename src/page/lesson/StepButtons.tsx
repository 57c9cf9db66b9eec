import { CircleCheckBig, Scale } from 'lucide-react'
import { useMemo, type RefObject } from 'react'
import { createPortal } from 'react-dom'
import { codingSteps, type CodingStep } from '../../course/diff/coding-steps.ts'
import { describeEarlyFailures, summariseChecks } from '../shared/stores/progress/check-summary.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { useChecks, useLessonStores } from '../lab/index.ts'
import { showStepSolution } from './stores/solution-question.ts'
import { Button, Mark } from '../design/index.ts'
import { useHasSolution } from '../workbench/SolutionButton.tsx'
import { checkStep } from './check-step.ts'
import { useDoneSteps } from './use-done-steps.ts'
import { useExercises } from './use-exercises.ts'
import styles from './StepButtons.module.css'
import { ENGLISH } from '../../contract/language.ts'

/** [U70] Gives each coding step of the text its own Check and Solution. */
export function StepButtons({ text }: { text: RefObject<HTMLElement | null> }) {
  const { lesson } = useLessonStores()
  const steps = useMemo(() => codingSteps(lesson), [lesson])
  const exercises = useExercises(text)
  return steps.map((step) => {
    const exercise = exercises.get(step.id)
    return exercise && createPortal(<Buttons step={step} />, exercise, step.id)
  })
}

function Buttons({ step }: { step: CodingStep }) {
  const [app, stores] = [useAppStores(), useLessonStores()]
  const isRunning = useChecks(({ status }) => status === 'running')
  const hasSolution = useHasSolution() && step.before !== step.after
  const { id, title, checks: names } = step
  // The step that waits for all checks has the Check button below the text.
  const hasChecks = names !== null && names.length > 0
  if (!hasChecks && !hasSolution) return null
  return (
    <div className={styles.buttons} {...ENGLISH} role="group" aria-label={`Step: ${title}`}>
      {hasChecks && (
        <Button
          size="sm"
          icon={<CircleCheckBig aria-hidden />}
          isDisabled={isRunning}
          onPress={() => checkStep(stores, id, names)}
        >
          Check this step
        </Button>
      )}
      {hasSolution && (
        <Button
          size="sm"
          variant="quiet"
          icon={<Scale aria-hidden />}
          onPress={() => showStepSolution(app, stores, id)}
        >
          Show me how
        </Button>
      )}
      <Outcome id={id} />
    </div>
  )
}

/** The panel has the details, and announce-lab.ts tells screen readers. */
function Outcome({ id }: { id: string }) {
  const wasDone = useDoneSteps().includes(id)
  const { status, results, step, stale } = useChecks((state) => state)
  if (step?.id !== id || stale) return null
  if (status === 'running') return <span className={styles.outcome}>Checking…{describeEarlyFailures(results)}</span>
  const isDone = status === 'done' && summariseChecks(results).every(({ outcome }) => outcome === 'passed')
  return (
    <span className={styles.outcome}>
      <Mark meaning={isDone ? 'healthy' : 'failed'} /> {isDone ? 'Passed' : wasDone ? 'No longer passes' : 'Not yet'}
    </span>
  )
}
