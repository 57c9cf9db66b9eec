import { LoaderCircle, Pause, Play } from 'lucide-react'
import { useStore } from 'zustand/react'
import { WITHHELD } from '../../contract/withheld.ts'
import { followsResults } from '../../authoring/editing/mutant-files.ts'
import { listDraftChecks } from '../../authoring/editing/editor-files.ts'
import { explainUncounted } from '../../authoring/results.ts'
import { isSameContent, type Files } from '../../contract/files.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import { untestedChecks } from '../../course/lesson/publish-requirements.ts'
import { foldersUnder } from '../../course/lesson/overlay.ts'
import { plural } from '../../lib/plural.ts'
import { Button, IconButton, InlineCode, Mark } from '../design/index.ts'
import { useCommand } from '../workbench/commands/use-command.ts'
import { followResults } from './stores/mutants.ts'
import { focusOn, reveal } from './stores/navigate.ts'
import { isSameRow, type ProofState, type Row } from './stores/proof.ts'
import { useDraft, useDraftState } from './context.ts'
import { StarterFeedback } from './StarterFeedback.tsx'
import styles from './ProofTable.module.css'

type Line = Pick<Row, 'kind' | 'name'>

const TITLES: Record<Row['kind'], (name: string) => string> = {
  starter: () => 'Starter',
  step: (name) => `Step: ${name}`,
  solution: (name) => (name === 'solution' ? 'Solution' : `Solution: ${name}`),
  mutant: (name) => `Mutant: ${name}`,
  text: (name) => `Text: ${name}`,
  review: (name) => `Review: ${name}`,
  withheld: () => 'Withheld checks',
}
const ORDER = Object.keys(TITLES)
const PLANNED: readonly Row['kind'][] = ['starter', 'solution', 'mutant', 'withheld']

/** The lines that the draft's files call for, and any others that have a result. */
function linesOf(files: Files, isSitting: boolean, results: readonly Row[]): Line[] {
  const planned: Line[] = [
    { kind: 'starter', name: 'starter' },
    { kind: 'solution', name: 'solution' },
    ...foldersUnder(files, 'mutants').map((name): Line => ({ kind: 'mutant', name })),
    ...(Object.keys(files).some((path) => path.startsWith(`${WITHHELD}/`))
      ? [{ kind: 'withheld', name: '' } as const]
      : []),
  ]
  return [...(isSitting ? [] : planned), ...results.filter(({ kind }) => isSitting || !PLANNED.includes(kind))]
    .filter((line, i, all) => all.findIndex((other) => isSameRow(line, other)) === i)
    .sort((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind))
}

function verdictOf(
  { status, rows, broken }: ProofState,
  problems: number,
): { text: string; meaning?: 'healthy' | 'failed' } {
  const wrong = problems + broken.length + rows.filter(({ ok }) => !ok).length
  if (status === 'running') return { text: 'Checking the lesson…' }
  if (status === 'unsaved') return { text: 'Not checked until your edits are saved' }
  if (wrong > 0) return { text: `${plural(wrong, 'problem')} to fix`, meaning: 'failed' }
  return status === 'paused' ? { text: 'Checking is paused' } : { text: 'The lesson works', meaning: 'healthy' }
}

/** [AU6] The table of `faultline check`, under the mistakes in the lesson's files. */
export function ProofTable({ onMutate }: { onMutate(): void }) {
  const draft = useDraft()
  const proof = useStore(draft.proof)
  const { reading } = useDraftState((state) => state)
  const { problems, lesson } = reading.loaded
  const { status, rows, earlier, broken, advice, setPaused } = proof
  const { text, meaning } = verdictOf(proof, problems.length)
  const hasChecks = listDraftChecks(reading.draft).length > 0 || lesson.sitting !== undefined
  const mutate = () => {
    onMutate()
    void draft.mutations.getState().search(reading)
  }
  return (
    <section className={styles.proof} aria-label="Proof of the lesson">
      <header>
        {meaning ? (
          <Mark meaning={meaning} size={10} />
        ) : (
          status === 'running' && <LoaderCircle className={styles.busy} aria-hidden />
        )}
        <p role="status">{text}</p>
        {setPaused && (
          <IconButton
            size="sm"
            label={status === 'paused' ? 'Check after each edit' : 'Pause checking'}
            onPress={() => setPaused(status !== 'paused')}
          >
            {status === 'paused' ? <Play /> : <Pause />}
          </IconButton>
        )}
      </header>
      <div className={styles.lines} tabIndex={0} role="group" aria-label="Results">
        {!hasChecks && (
          <p className={styles.advice}>
            To get a first check, choose <b>Solution</b>, press <b>Run</b>, send a request, and press{' '}
            <b>Add from the lab</b>.
          </p>
        )}
        {Object.keys(lesson.solution).length === 0 && !lesson.sitting && (
          <p className={styles.advice}>
            Choose <b>Solution</b>, and edit a file that learners have to change.
          </p>
        )}
        <ul>
          {problems.map(({ file, line, key, message, help }, i) => (
            <li key={i} className={styles.problem}>
              <Mark meaning="failed" />
              <div>
                <button type="button" onClick={() => reveal(draft, file, line)}>
                  {file}:{line}
                </button>{' '}
                <InlineCode text={`${key === '' ? '' : `${key}: `}${message}. ${help}`} />
              </div>
            </li>
          ))}
          {broken.map((reason) => (
            <li key={reason} className={styles.problem}>
              <Mark meaning="failed" />
              <div>
                <InlineCode text={reason} />
              </div>
            </li>
          ))}
          {status !== 'blocked' &&
            linesOf(reading.draft, lesson.sitting !== undefined, [...rows, ...earlier]).map((line) => {
              const [now, before] = [rows, earlier].map((some) => some.filter((row) => isSameRow(row, line)))
              const results = now!.length > 0 ? now! : before!
              const result = results.find(({ ok }) => !ok) ?? results[0]
              return (
                <Result key={`${line.kind} ${line.name}`} line={line} result={result} isEarlier={now!.length === 0} />
              )
            })}
        </ul>
        {status === 'done' && !lesson.sitting && !advice && <Untried loaded={reading.loaded} rows={rows} />}
        {status === 'done' &&
          advice?.map((line) => (
            <p key={line} className={styles.advice}>
              <InlineCode text={line} />
            </p>
          ))}
        {status === 'done' && !lesson.sitting && rows.some(({ kind, ok }) => kind === 'solution' && ok) && (
          <Button size="sm" onPress={mutate}>
            Find mutants that pass
          </Button>
        )}
      </div>
    </section>
  )
}

/** A check that no mutant fails may test nothing. */
function Untried({ loaded, rows }: { loaded: LoadedLesson; rows: readonly Row[] }) {
  const names = untestedChecks(loaded).map((name) => name + explainUncounted(rows, name))
  if (loaded.mutants.length === 0)
    return <p className={styles.advice}>Test your checks: add mutants (solutions with one deliberate mistake).</p>
  return names.length > 0 && <p className={styles.advice}>These checks catch no mutant: {names.join(', ')}.</p>
}

/** `isEarlier`: the result is for files that have changed since. */
function Result({ line, result, isEarlier }: { line: Line; result: Row | undefined; isEarlier: boolean }) {
  const draft = useDraft()
  const command = useCommand()
  const { kind, name } = line
  const { setPaused } = draft.proof.getState()
  const { lesson } = draft.state.getState().reading.loaded
  const isShowable = (kind === 'starter' || kind === 'solution' || kind === 'mutant') && !lesson.sitting
  const show = () => focusOn(draft, kind === 'mutant' ? { kind, name } : { kind: kind as 'starter' })
  const title = TITLES[kind](name)
  const isCaught = result?.results.some(({ outcome }) => outcome === 'failed') ?? false
  return (
    <li className={styles.result} data-earlier={isEarlier} aria-label={title}>
      {result && !isEarlier ? <Mark meaning={result.ok ? 'healthy' : 'failed'} /> : <i className={styles.waiting} />}
      <div>
        <p className={styles.line}>
          {isShowable ? (
            <button type="button" onClick={show}>
              {title}
            </button>
          ) : (
            <b>{title}</b>
          )}
          <span title={result?.summary}>
            {result && !isEarlier && (
              <span className="visually-hidden">{result.ok ? 'As expected: ' : 'To fix: '}</span>
            )}
            {kind === 'mutant' && result && !result.broken && !isCaught
              ? 'no check catches it'
              : (result?.summary ?? 'not checked yet')}
          </span>
        </p>
        {kind === 'starter' && result && <StarterFeedback results={result.results} />}
        {result?.ok === false && !isEarlier && (
          <>
            {problemsOf(result, lesson).map((problem) => (
              <p key={problem} className={styles.why}>
                <InlineCode text={problem} />
              </p>
            ))}
            <p className={styles.buttons}>
              {isShowable && kind !== 'starter' && (kind === 'solution' || isCaught) && (
                <Button size="sm" onPress={() => (show(), command('check'))}>
                  Open the failures
                </Button>
              )}
              {result.broken && setPaused && (
                <Button size="sm" onPress={() => setPaused(false)}>
                  Check again
                </Button>
              )}
              {kind === 'mutant' && isCaught && !followsResults(draft.files.getState().files, name) && (
                <Button size="sm" onPress={() => followResults(draft, name)}>
                  Accept these results
                </Button>
              )}
            </p>
          </>
        )}
      </div>
    </li>
  )
}

/** The command's advice names files and options. Where nothing fails that should, this names the editor's own ways. */
function problemsOf({ kind, broken, results, problems }: Row, { start, solution }: LoadedLesson['lesson']): string[] {
  if (broken || results.some(({ outcome }) => outcome !== 'passed')) return problems
  if (kind === 'mutant') return ['Add a check that catches this mutant, or delete the mutant if it has no bug.']
  if (kind !== 'starter') return problems
  if (Object.entries(solution).some(([path, file]) => !isSameContent(file, start[path])))
    return ['The starter already passes every check. Add a check that only the solution passes.']
  return [
    'Learners have nothing to do yet. Add their code to the solution, or remove it from the starter. Then add a check for it.',
  ]
}
