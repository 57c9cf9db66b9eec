import type { InsertResult } from '../../../authoring/editing/edit-text.ts'
import { WITHHELD } from '../../../contract/withheld.ts'
import { listDraftChecks } from '../../../authoring/editing/editor-files.ts'
import { formatExercise, withExercise, withLinks } from '../../../authoring/recording/insert-recording.ts'
import type { LessonMarkdown } from '../../../authoring/recording/insert-recording.ts'
import { fitLessonCheck, type LessonCheck } from '../../../authoring/recording/try-on-lesson.ts'
import { extractActs, isWaiting, type Act } from '../../../checks/generate/acts.ts'
import { markForLesson, writeCheck } from '../../../checks/generate/write-check.ts'
import { getFileText, type Files } from '../../../contract/files.ts'
import type { Finding } from '../../../contract/swarm.ts'
import { slug } from '../../../course/lesson/slug.ts'
import { faultText, scopeText } from '../../../views/reducers/fault-text.ts'
import { reveal } from './navigate.ts'
import type { OpenDraft } from './open-draft.ts'

/** Turns what the author has done in the lab into parts of the lesson. Each function rejects with a message for them. */

async function textIn(draft: OpenDraft): Promise<LessonMarkdown> {
  const { draft: files, settled, isSettled } = await draft.read()
  if (!isSettled) throw new Error('Fix the frontmatter of lesson.md first: requests and faults are saved there.')
  return {
    ...settled,
    source: getFileText(files, 'lesson.md')!,
    cursor: draft.state.getState().cursor,
    faultName: ({ spec, scope }) => `${scopeText(scope, spec.type)}: ${faultText(spec)}`,
  }
}

function insert(draft: OpenDraft, { source, line }: InsertResult, others: Files = {}): void {
  draft.write({ ...others, 'lesson.md': source })
  reveal(draft, 'lesson.md', line)
}

export async function addLinks(draft: OpenDraft, acts: readonly Act[]): Promise<void> {
  const inserted = withLinks(await textIn(draft), acts)
  if (inserted === null)
    throw new Error('A link sends a request, injects a fault or runs kubectl. Select at least one such action.')
  insert(draft, inserted)
}

export const addExercise = async (draft: OpenDraft, acts: readonly Act[], title: string): Promise<void> =>
  insert(draft, withExercise(await textIn(draft), acts, title))

/** Returns a name that no check and no file of checks has, without `test_`. */
function freeCheckName(files: Files, wanted: string): string {
  const base = slug(wanted).split('-').slice(0, 14).join('_') || 'recorded'
  const isTaken = (name: string): boolean =>
    listDraftChecks(files).includes(`test_${name}`) ||
    ['checks', WITHHELD].some((folder) => `${folder}/test_${name}.py` in files)
  let name = base
  for (let number = 2; isTaken(name); number++) name = `${base}_${number}`
  return name
}

export interface NewCheck {
  title: string
  hint: string
  limitsTime: boolean
  isWithheld: boolean
  /** Add it even if its trial shows a problem. */
  isForced: boolean
}

/** Adds a check if the solution passes it and the starter fails it. Adds nothing, and never settles, once `signal` is aborted. */
export async function addCheck(
  draft: OpenDraft,
  acts: readonly Act[],
  { isWithheld, isForced, hint, ...about }: NewCheck,
  signal: AbortSignal,
): Promise<LessonCheck> {
  if (!acts.some((act) => act.type === 'http'))
    throw new Error('A check compares responses. Select at least one request.')
  if (acts.some(isWaiting))
    throw new Error('A request is still waiting for its response. Let the lab run, then try again.')
  const reading = await draft.read()
  const host = await draft.prover.hostFor(reading, signal)
  const name = freeCheckName(reading.draft, about.title)
  const earlier = extractActs(draft.run.getState().events).filter(
    (act) => act.seq < acts.at(-1)!.seq && !acts.some(({ seq }) => seq === act.seq) && !isWaiting(act),
  )
  const fitted = await fitLessonCheck(host, reading.loaded, { ...about, name, acts, earlier })
  signal.throwIfAborted()
  if (fitted.problem !== null && !isForced) return fitted
  const path = `${isWithheld ? WITHHELD : 'checks'}/test_${name}.py`
  draft.write({ [path]: markForLesson(writeCheck(fitted.recipe), name, hint) })
  reveal(draft, path)
  return fitted
}

/** [AU8] Adds an exercise that shows a finding, and if it has a good check, that check and a step that asks for the repair. */
export async function addFinding(draft: OpenDraft, finding: Finding): Promise<void> {
  const { tryCheck, open } = (await draft.breaks!()).getState()
  const hasGoodCheck = await tryCheck(finding.cause)
  await open(finding.cause)
  // The search also sends requests to see whether all is well again.
  const acts = extractActs(draft.run.getState().events).filter(
    (act) => act.type !== 'http' || act.request.id === finding.request || /^request-/.test(act.request.id),
  )
  const text = await textIn(draft)
  const title = finding.title.replace(/\.$/, '')
  if (finding.check === undefined || !hasGoodCheck) return insert(draft, withExercise(text, acts, title))
  const name = freeCheckName(draft.files.getState().files, finding.check.name)
  const check = markForLesson(finding.check.text, name, finding.advice ?? finding.story)
  const repair = formatExercise(
    `Repair it: ${title}`,
    [`check test_${name} passes`],
    'Change the code so that this no longer happens.',
  )
  insert(draft, withExercise(text, acts, title, [repair]), { [`checks/test_${name}.py`]: check })
}
