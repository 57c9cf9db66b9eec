import { Suspense } from 'react'
import { filterUndecided } from '../../contract/check-outcome.ts'
import { countText } from '../../views/reducers/units.ts'
import { describeEarlyFailures, summariseChecks } from '../shared/stores/progress/check-summary.ts'
import { isOwnProject, useCheckCount, useChecks, useLesson, useLessonStores, useRun, type Sheet } from '../lab/index.ts'
import { HOSTED_LESSON_ID } from '../shared/stores/reserved-lesson-ids.ts'
import { afterIdleWork } from '../shared/idle.ts'
import { useCommand } from '../workbench/commands/use-command.ts'
import { Button, Kbd, Mark } from '../design/index.ts'
import { anchorOf, useIsOwnLesson, useIsShown } from '../workbench/introduced-controls.ts'
import { useMainAction } from '../workbench/use-main-action.ts'
import { usePassed } from './use-passed.ts'
import { lazyOptional, lazyPart } from '../design/lazy.tsx'
import styles from './CheckBar.module.css'

const Passed = lazyPart(() => import('./Passed.tsx'))
const StepBar = lazyOptional(async () => {
  await afterIdleWork()
  return import('./StepBar.tsx')
})
const CheckMenu = lazyOptional(async () => {
  await afterIdleWork()
  return { default: (await import('./StepBar.tsx')).CheckMenu }
})

/** The current step or what the learner has achieved, and Check. A phone has it below the code and the lab too. */
export function CheckBar({ sheet = 'prose' }: { sheet?: Sheet }) {
  const { steps } = useLesson()
  const isPassed = usePassed()
  const hasSteps = useIsOwnLesson() && steps !== undefined
  const hasCheck = useIsShown('check')
  return (
    <>
      <Suspense fallback={!isPassed && <div className={styles.reserved} />}>
        {isPassed && sheet === 'prose' ? <Passed /> : hasSteps && <StepBar isPassed={isPassed} />}
      </Suspense>
      {hasCheck && sheet !== 'panels' && <CheckRow isPassed={isPassed} hasSteps={hasSteps} />}
    </>
  )
}

/** The Check button, with the result in a line; the panel has the details. */
function CheckRow({ isPassed, hasSteps }: { isPassed: boolean; hasSteps: boolean }) {
  const command = useCommand()
  const { id } = useLesson()
  const isRunning = useChecks((checks) => checks.status === 'running')
  const isMain = useMainAction() === 'check' && !isPassed
  const hasChecks = useCheckCount() > 0
  const look = { variant: isMain ? 'primary' : 'secondary', isDisabled: isRunning || !hasChecks } as const
  return (
    <div className={styles.bar} style={{ anchorName: anchorOf('check') }}>
      <div className={styles.split}>
        <Button {...look} onPress={() => command('check')}>
          {isRunning ? 'Checking…' : 'Check'}
        </Button>
        <Suspense>{hasSteps && !isPassed && <CheckMenu {...look} />}</Suspense>
      </div>
      {/* announce-lab.ts tells screen readers the result, without counting the runs aloud. */}
      <div className={styles.outcome} role="status" aria-live="off">
        {hasChecks ? (
          <Outcome />
        ) : id === HOSTED_LESSON_ID ? (
          'Run its checks on your computer: npx faultline test FOLDER.'
        ) : (
          'No checks yet: write def test_…(lab) in checks/test_NAME.py.'
        )}
      </div>
      {!isPassed && <Kbd keys="Ctrl+Enter" />}
    </div>
  )
}

function Outcome() {
  const status = useChecks((checks) => checks.status)
  const expected = useChecks((checks) => checks.expected)
  const results = useChecks((checks) => checks.results)
  const isStale = useChecks((checks) => checks.stale)
  const verdict = useChecks((checks) => checks.verdict)
  const faulty = useRun((run) => run.problems[0]?.file ?? 'compose.yaml')
  const isGraded = !isOwnProject(useLessonStores())
  const step = useChecks((checks) => checks.step)
  if (status === 'idle' || step) return null
  if (status === 'running') {
    return expected === null
      ? 'Starting the lab for the checks…'
      : `${results.length} of ${expected} runs done${describeEarlyFailures(results)}`
  }
  if (status === 'interrupted') return 'Your edit stopped the checks.'
  if (status === 'blocked')
    return (
      <>
        <Mark meaning="failed" /> {faulty} has problems: fix them first.
      </>
    )
  if (status === 'failed')
    return (
      <>
        <Mark meaning="failed" /> The checks could not run.
      </>
    )
  const failed = summariseChecks(results).filter((check) => check.outcome !== 'passed').length
  const undecided = new Set(filterUndecided(results).map(({ id }) => id)).size
  const tally = [failed > undecided && `${failed - undecided} failed`, undecided > 0 && `${undecided} undecided`]
    .filter(Boolean)
    .join(', ')
  const points = verdict === null || !isGraded ? '' : `, ${verdict.points} of ${countText(verdict.pointsMax, 'point')}`
  if (isStale) return `Edited since the last check (${failed === 0 ? 'all passed' : tally}).`
  if (failed === 0)
    return (
      <>
        <Mark meaning="healthy" /> All passed{points}.
      </>
    )
  return (
    <>
      <Mark meaning="failed" /> {tally}
      {points}.
    </>
  )
}
