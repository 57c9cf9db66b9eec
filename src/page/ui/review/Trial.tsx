import { ArrowUp, Play, Plus, Trash2 } from 'lucide-react'
import { useEffect, useRef, useState, type ReactNode } from 'react'
import { TRIAL_LIMITS, type Action } from '../../../contract/review.ts'
import { hasDifference, type EffectComparison } from '../../../course/review/compare.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import type { ReviewerOptions, OpenPull } from '../../stores/review/daily-review.ts'
import { Button, IconButton } from '../design/Button.tsx'
import { Loaded } from './Loaded.tsx'
import shared from './Review.module.css'
import { StepFields } from './StepFields.tsx'
import { stepToAction, newSteps, actionToStep, type Step } from './steps.ts'
import styles from './Trial.module.css'

const NAMES: Record<Step['do'], string> = {
  send: 'Send a request',
  inject: 'Inject a fault',
  clear: 'Clear the faults',
  wait: 'Wait',
  restart: 'Crash and restart',
  kubectl: 'Run kubectl',
}

interface Props {
  pull: OpenPull
  /** The review's own proof, to begin with. */
  model?: readonly Action[]
  onProof?(): void
  /** Further buttons. */
  children?: ReactNode
}

/** [RV2] The learner's steps run on the project without the change and with it. A difference proves the bug. */
export function Trial(props: Props) {
  const box = useRef<HTMLElement>(null)
  useEffect(() => box.current?.focus(), [])
  return (
    <section ref={box} tabIndex={-1} className={styles.trial} aria-labelledby="trial">
      <h3 id="trial">{props.model ? 'A proof' : 'Prove it'}</h3>
      <p className={shared.soft}>
        These steps run in two fresh labs: on main, and with the change. Any difference in their outcome is a proof.
      </p>
      <Loaded load={props.pull.offers}>{(offers) => <Steps offers={offers} {...props} />}</Loaded>
    </section>
  )
}

type Run =
  | { state: 'idle' | 'running' }
  | { state: 'failed'; why: string }
  | { state: 'done'; compared: EffectComparison[][] }

function Steps({ pull, offers, model, onProof, children }: Props & { offers: ReviewerOptions }) {
  const kinds = newSteps(offers)
  const [steps, setSteps] = useState(model?.map(actionToStep) ?? kinds.slice(0, 1))
  const [run, setRun] = useState<Run>({ state: 'idle' })
  const list = useRef<HTMLOListElement>(null)
  const status = useRef<HTMLParagraphElement>(null)
  // The outcomes have pushed the status down.
  useEffect(() => {
    if (run.state === 'done') status.current?.scrollIntoView({ block: 'nearest' })
  }, [run.state])
  /** What a run reports to when it ends. An edit or leaving makes it void. */
  const awaited = useRef<object | null>(null)
  const latest = useRef(onProof)
  useEffect(() => {
    latest.current = onProof
  })
  useEffect(
    () => () => {
      awaited.current = null
    },
    [],
  )
  /** A void run still has to end before the next begins, so that two labs are never in memory together. */
  const previous = useRef<Promise<unknown>>(Promise.resolve())
  const [focused, setFocused] = useState<{ at: number } | null>(null)
  useEffect(() => {
    if (focused) (list.current?.children[focused.at] as HTMLElement | undefined)?.focus()
  }, [focused])

  const change = (next: Step[], at?: number) => {
    awaited.current = null
    setSteps(next)
    setRun({ state: 'idle' })
    if (at !== undefined) setFocused({ at })
  }
  const start = async () => {
    if (run.state === 'running') return
    const mine = (awaited.current = {})
    setRun({ state: 'running' })
    try {
      const actions = steps.map((step) => stepToAction(step, offers))
      const running = previous.current.then(() => pull.tryOut(actions))
      previous.current = running.catch(() => {})
      const compared = await running
      if (awaited.current !== mine) return
      setRun({ state: 'done', compared })
      if (pull.review.bug && hasDifference(compared)) latest.current?.()
    } catch (error) {
      if (awaited.current === mine) setRun({ state: 'failed', why: getErrorMessage(error) })
    }
  }
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        void start()
      }}
    >
      <ol ref={list} className={styles.steps}>
        {steps.map((step, i) => (
          <li key={i} tabIndex={-1}>
            <div role="group" aria-labelledby={`step-${i}`}>
              <div className={styles.head}>
                <b id={`step-${i}`}>
                  {i + 1}. {NAMES[step.do]}
                </b>
                {i > 0 && (
                  <IconButton
                    label="Move up"
                    onPress={() => change(steps.toSpliced(i - 1, 2, step, steps[i - 1]!), i - 1)}
                  >
                    <ArrowUp aria-hidden="true" />
                  </IconButton>
                )}
                {steps.length > 1 && (
                  <IconButton label="Remove" onPress={() => change(steps.toSpliced(i, 1), Math.max(0, i - 1))}>
                    <Trash2 aria-hidden="true" />
                  </IconButton>
                )}
              </div>
              <StepFields step={step} offers={offers} onChange={(next) => change(steps.with(i, next))} />
              {run.state === 'done' && <Outcome rows={run.compared[i]!} />}
            </div>
          </li>
        ))}
      </ol>
      <div role="group" aria-label="Add a step" className={styles.add}>
        {kinds.map((kind) => (
          <Button
            key={kind.do}
            size="sm"
            icon={<Plus aria-hidden="true" />}
            isDisabled={steps.length >= TRIAL_LIMITS.actions}
            onPress={() => change([...steps, kind], steps.length)}
          >
            {NAMES[kind.do]}
          </Button>
        ))}
      </div>
      <div className={shared.buttons}>
        <Button
          type="submit"
          variant="primary"
          icon={<Play aria-hidden="true" />}
          aria-disabled={run.state === 'running'}
        >
          Run on both
        </Button>
        {children}
      </div>
      <p ref={status} role="status" className={run.state === 'failed' ? shared.problem : undefined}>
        {statusOf(run, pull.review.bug !== undefined)}
      </p>
    </form>
  )
}

function statusOf(run: Run, hasBug: boolean): string {
  if (run.state === 'failed') return run.why
  if (run.state !== 'done') return run.state === 'running' ? 'Running both labs…' : ''
  if (!hasDifference(run.compared))
    return 'No difference. Try a boundary, a repeat, many requests at once, or a fault before the request.'
  return hasBug ? 'Proved: the outcomes differ.' : 'The outcomes differ. The verdict says whether that is a bug.'
}

/** What is the same on both sides is cut after this many characters. */
const MAX_UNCHANGED_LENGTH = 300

function Outcome({ rows }: { rows: EffectComparison[] }) {
  if (rows.length === 0) return null
  const cell = (lines: string[], isWhole: boolean) => (
    <td>
      {lines.map((line) => (
        <code key={line}>
          {isWhole || line.length <= MAX_UNCHANGED_LENGTH ? line : `${line.slice(0, MAX_UNCHANGED_LENGTH)}…`}
        </code>
      ))}
    </td>
  )
  return (
    <table className={styles.outcome}>
      <thead>
        <tr>
          <th scope="col">
            <span className="visually-hidden">Outcome</span>
          </th>
          <th scope="col">On main</th>
          <th scope="col">With the change</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ what, main, branch, differs }) => (
          <tr key={what} data-differs={differs || undefined}>
            <th scope="row">
              {what}
              {differs && <small>differs</small>}
            </th>
            {cell(main, differs)}
            {cell(branch, differs)}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
