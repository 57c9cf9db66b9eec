import { Check, FlaskConical, Undo2 } from 'lucide-react'
import { Suspense, useState, type ReactNode } from 'react'
import { INCIDENT_COSTS } from '../../contract/incident.ts'
import { Button, InlineCode } from '../design/index.ts'
import { lazyDialog } from '../design/lazy.tsx'
import { useUi } from '../lab/index.ts'
import { Changes, useRevealChange } from './Changes.tsx'
import { Complaint, TraceButton } from './Complaint.tsx'
import styles from './IncidentPane.module.css'
import { listDoneSteps, STEPS, type Step } from './stores/steps.ts'
import { canAct, useResponse } from './use-response.ts'

const TestsDialog = lazyDialog(() => import('./TestsDialog.tsx'))

const TITLES: Record<Step, string> = {
  stop: 'Stop the harm',
  cause: 'Find the guilty change',
  repair: 'Repair it, and keep the other changes',
  test: 'Add a test that would have caught it',
}

/** The variant of a step's button. Only one button of the page is highlighted. */
type Emphasis = { variant: 'primary' | 'secondary' }

type BodyProps = Emphasis & { onWriteTest(): void }

const BODIES: Record<Step, (props: BodyProps) => ReactNode> = { stop: Stop, cause: Cause, repair: Repair, test: Test }

/** The four things to do, in any order. The first that is not done is open, until the learner opens another. */
export function Steps() {
  const { open, undeployed } = useResponse((state) => state)
  const done = listDoneSteps(open)
  const next = STEPS.find((step) => !done.includes(step))
  const [choice, setChoice] = useState<{ step: Step | undefined; deployments: number }>()
  // A deployment that ends may fold the test's step, which must not close the dialog.
  const [isTesting, setTesting] = useState(false)
  const deployments = open.deployments.length
  const opened = choice?.deployments === deployments ? choice.step : next
  const choose = (step: Step | undefined) => setChoice({ step, deployments })
  const hasBegun = useUi(({ traced }) => traced !== null) || deployments > 0
  const variant = hasBegun && undeployed.length === 0 && next !== undefined ? 'primary' : 'secondary'
  return (
    <ol className={styles.steps} aria-label="What to do">
      {STEPS.map((step, i) => {
        const Body = BODIES[step]
        return (
          <li key={step} data-done={done.includes(step)}>
            <h3>
              <button
                type="button"
                aria-expanded={step === opened}
                onClick={() => choose(step === opened ? undefined : step)}
              >
                <i>{done.includes(step) ? <Check role="img" aria-label="Done:" /> : i + 1}</i> {TITLES[step]}
              </button>
            </h3>
            {step === opened && (
              // A step stays open while the learner works in it, even once that has made it done.
              <div onFocus={() => choose(step)}>
                <Body
                  variant={step === 'stop' || step === next || step === 'cause' ? variant : 'secondary'}
                  onWriteTest={() => setTesting(true)}
                />
              </div>
            )}
            {step === 'test' && isTesting && (
              <Suspense>
                <TestsDialog onClose={() => setTesting(false)} />
              </Suspense>
            )}
          </li>
        )
      })}
    </ol>
  )
}

function Stop({ variant }: Emphasis) {
  const state = useResponse((all) => all)
  const isRolledBack = state.open.deployments.at(-1)?.isRollback === true
  return (
    <>
      <p>
        A rollback brings back the version from before the release. It costs no points, and the panels keep the
        evidence.
      </p>
      <Button
        size="sm"
        variant={isRolledBack ? 'secondary' : variant}
        icon={<Undo2 aria-hidden="true" />}
        isDisabled={!canAct(state) || isRolledBack}
        onPress={() => void state.rollBack()}
      >
        Roll back the release
      </Button>
    </>
  )
}

function Cause({ variant }: Emphasis) {
  const accused = useResponse(({ open }) => open.accused)
  const reveal = useRevealChange()
  return (
    <>
      <p>
        The release has these changes. Choose the one that explains what the customer saw. You will learn whether you
        are right when you close the incident.
      </p>
      <Changes />
      {accused !== null && (
        <Button size="sm" variant={variant} onPress={() => reveal(accused)}>
          Repair it in the editor
        </Button>
      )}
    </>
  )
}

function Repair({ variant }: Emphasis) {
  const { open, shown } = useResponse((state) => state)
  const reveal = useRevealChange()
  const { problem = '', symptom } = open.deployments.at(-1)?.outcome ?? {}
  return (
    <>
      <p>
        Edit the code, and press <b>Deploy</b>. Each deployment that undoes a harmless change costs{' '}
        {INCIDENT_COSTS.guess} points.
      </p>
      {problem !== '' && (
        <p className={styles.problem}>
          <InlineCode text={problem} />
        </p>
      )}
      {symptom && (
        <Complaint symptom={symptom}>
          {shown === open.deployments.length - 1 && <TraceButton symptom={symptom} isMain={false} />}
        </Complaint>
      )}
      <Button size="sm" variant={variant} onPress={() => reveal(open.accused ?? 0)}>
        Open the editor
      </Button>
    </>
  )
}

function Test({ variant, onWriteTest }: BodyProps) {
  return (
    <>
      <p>It has to fail on the release, and pass once the mistake is repaired.</p>
      <Button size="sm" variant={variant} icon={<FlaskConical aria-hidden="true" />} onPress={onWriteTest}>
        Write the test
      </Button>
    </>
  )
}
