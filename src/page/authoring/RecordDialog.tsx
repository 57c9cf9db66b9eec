import { useEffect, useMemo, useRef, useState } from 'react'
import type { LessonCheck } from '../../authoring/recording/try-on-lesson.ts'
import { extractActs, isHeldUp, type Act } from '../../checks/generate/acts.ts'
import { describeFit } from '../../checks/generate/fit-check.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { commandText } from '../../views/reducers/describe.ts'
import { useRun } from '../lab/index.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button, toast } from '../design/index.ts'
import { TextField } from '../panels/parts/fields.tsx'
import type { OpenDraft } from './stores/open-draft.ts'
import { addCheck, addExercise, addLinks } from './stores/record.ts'
import { useDraft, useDraftState } from './context.ts'
import styles from './Dialogs.module.css'

const RESULTS = {
  exercise: {
    title: 'An exercise',
    help: 'The exercise is complete when a learner repeats these steps and gets the same status codes. Record it on the starter to show a failure.',
  },
  check: { title: 'A check', help: 'Repeats these steps, and expects the same responses. Record it on the solution.' },
  link: { title: 'Links in the text', help: 'Adds a link for each request and fault to lesson.md.' },
}
type Result = keyof typeof RESULTS

function actText(act: Act): string {
  if (act.type !== 'http') return commandText(act)
  const statuses = [...new Set(act.outcomes.map(({ status }) => status || 'no response'))].join(', ')
  const body = act.request.body.replaceAll(/\s+/g, ' ')
  return `${act.request.method} ${act.request.url.replace('http://', '')}${body && ` ${body}`}${act.times > 1 ? ` ×${act.times}` : ''} → ${statuses || 'waiting'}`
}

/** The last event of each run that has been used, so that the next recording begins after it. */
const used = new WeakMap<OpenDraft, { runId: string; seq: number }>()

/** What came after the last recording, with the faults that were still active. If nothing did, the last one again. */
function proposed(acts: readonly Act[], seq: number): Act[] {
  const isActive = (act: Act): boolean =>
    act.type === 'arm' &&
    !acts.some((other) => other.type === 'clear' && other.id === act.id && other.seq > act.seq && other.seq <= seq)
  return acts.some((act) => act.seq > seq) ? acts.filter((act) => act.seq > seq || isActive(act)) : [...acts]
}

/** "Add from the lab": turns what the author has done in this run into an exercise, a check or links. */
export function RecordDialog({ onClose }: { onClose(): void }) {
  const draft = useDraft()
  const { events, version, runId } = useRun((run) => run)
  const acts = useMemo(() => (version < 0 ? [] : extractActs(events)), [events, version])
  const isOfSolution = useDraftState(({ focus }) => focus.kind === 'solution')
  const [chosen, setChosen] = useState(() => {
    const last = used.get(draft)
    return new Set(proposed(acts, last?.runId === runId ? last.seq : -1).map(({ seq }) => seq))
  })
  const [result, setResult] = useState<Result>(isOfSolution ? 'check' : 'exercise')
  const [title, setTitle] = useState('')
  const [hint, setHint] = useState('')
  const [isWithheld, setWithheld] = useState(false)
  const [limitsTime, setLimitsTime] = useState(false)
  /** The acts whose check has failed its trial. */
  const [failed, setFailed] = useState('')
  const choice = `${result} ${[...chosen].join()}`
  const isForced = failed === choice
  const [problem, setProblem] = useState('')
  const [isBusy, setBusy] = useState(false)
  const trial = useRef(new AbortController())
  useEffect(() => () => trial.current.abort(), [])

  async function add(): Promise<void> {
    const wanted = acts.filter(({ seq }) => chosen.has(seq))
    if (wanted.length === 0) throw new Error('Select at least one of your actions.')
    if (result === 'link') await addLinks(draft, wanted)
    else if (result === 'exercise') await addExercise(draft, wanted, title)
    else {
      trial.current = new AbortController()
      const fitted = await addCheck(
        draft,
        wanted,
        { title, hint, limitsTime, isWithheld, isForced },
        trial.current.signal,
      )
      if (fitted.problem !== null && !isForced) {
        setFailed(choice)
        throw new Error(fitted.problem)
      }
      toast(aboutCheck(fitted), fitted.problem === null ? undefined : 'degraded')
    }
    used.set(draft, { runId, seq: wanted.at(-1)!.seq })
    onClose()
  }
  const toggle = (seq: number) =>
    setChosen(new Set(chosen.has(seq) ? [...chosen].filter((one) => one !== seq) : [...chosen, seq]))
  if (acts.length === 0)
    return (
      <Dialog title="Add from the lab" isOpen onClose={onClose}>
        Nothing has happened in this run yet. Press Run, send requests in the Requests panel, and inject faults on the
        map or in the Faults panel. Then come back here to turn that into an exercise, a check or links.
      </Dialog>
    )
  return (
    <Dialog title="Add from the lab" isOpen onClose={onClose} size="md">
      <form
        className={styles.form}
        onSubmit={(event) => {
          event.preventDefault()
          setBusy(true)
          setProblem('')
          add()
            .catch((error: unknown) => setProblem(getErrorMessage(error)))
            .finally(() => setBusy(false))
        }}
      >
        <fieldset className={styles.acts}>
          <legend>What you did in this run</legend>
          {acts.map((act) => (
            <label key={act.seq} title={actText(act)}>
              <input type="checkbox" checked={chosen.has(act.seq)} onChange={() => toggle(act.seq)} />
              <span>{actText(act)}</span>
            </label>
          ))}
        </fieldset>
        <fieldset className={styles.choices}>
          <legend>Turn it into</legend>
          {(Object.keys(RESULTS) as Result[]).map((one) => (
            <label key={one}>
              <input type="radio" name="result" checked={one === result} onChange={() => setResult(one)} />
              {RESULTS[one].title}
            </label>
          ))}
          <p>{RESULTS[result].help}</p>
        </fieldset>
        {result !== 'link' && (
          <TextField
            label={result === 'check' ? 'What must be true' : 'Title'}
            value={title}
            onChange={setTitle}
            required
            autoFocus
          />
        )}
        {result === 'check' && (
          <>
            <TextField label="Hint for a learner who fails it" value={hint} onChange={setHint} required />
            {acts.some((act) => chosen.has(act.seq) && isHeldUp(act)) && (
              <label className={styles.option}>
                <input type="checkbox" checked={limitsTime} onChange={() => setLimitsTime(!limitsTime)} />
                Fail if slow requests take much longer than in this run. State the limit in the lesson.
              </label>
            )}
            {!draft.folder && (
              <label className={styles.option}>
                <input type="checkbox" checked={isWithheld} onChange={() => setWithheld(!isWithheld)} />
                Withhold this check: it runs only in grading, and learners never see it
              </label>
            )}
          </>
        )}
        <div className={styles.actions}>
          <p role="alert">
            {isBusy && result === 'check' ? 'Trying the check on the solution and the starter…' : problem}
          </p>
          <Button onPress={onClose}>Cancel</Button>
          <Button variant="primary" type="submit" isDisabled={isBusy}>
            {isForced ? 'Add it anyway' : 'Add'}
          </Button>
        </div>
      </form>
    </Dialog>
  )
}

function aboutCheck(fitted: LessonCheck): string {
  if (fitted.failure !== null) return 'Added the check, but the solution fails it. Fix the check or the solution.'
  const starter = fitted.problem === null ? 'the starter fails it' : 'so does the starter'
  return [`Added the check. The solution passes it, and ${starter}.`, ...describeFit(fitted)].join(' ')
}
