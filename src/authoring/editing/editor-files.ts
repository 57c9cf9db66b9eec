import { namesOfChecks } from '../../contract/check-names.ts'
import { applyEdits, isSameContent, selectTextFiles, type FileEdits, type Files } from '../../contract/files.ts'
import { PACKAGE_LOCK } from '../../contract/packages.ts'
import { readDraw, substituteDrawnValues, listVariantValues } from '../../course/lesson/draw-variants.ts'
import { HARMLESS_FILE } from '../../course/lesson/harmless-mutations.ts'
import { MUTANT_DIFF } from '../../course/lesson/mutants.ts'
import { filesUnder, overlay } from '../../course/lesson/overlay.ts'
import { normaliseLessonFiles } from '../../course/lesson/untrusted/read-folder.ts'
import { DRAFT_NOTE_FILE } from './draft.ts'
import { WITHHELD } from '../../contract/withheld.ts'
import { fitsSolution, MUTANT_YAML, mutantEdits, applyMutantFiles } from './mutant-files.ts'

/** The version of the services that the author edits and runs. */
export type Focus = { kind: 'starter' | 'solution' } | { kind: 'mutant'; name: string }

export const isSameFocus = (a: Focus | undefined, b: Focus): boolean => JSON.stringify(a) === JSON.stringify(b)

/** What the folder's own files lie on: the template and earlier milestones. `model` lies over the starter. */
export interface BaseLayers {
  start: Files
  model: Files
}

/** In a view, the folder's other files are under this name, so that they cannot clash with a service's. */
const REST = 'lesson'

const LAYERS = /^(start|solution|mutants)\//
const isAtTop = (path: string): boolean =>
  ['lesson.md', PACKAGE_LOCK].includes(path) || path.startsWith('checks/') || path.startsWith(`${WITHHELD}/`)

/** Returns the files of the services, as the starter, the solution or a mutant has them. */
function projectOf(draft: Files, focus: Focus, { start, model }: BaseLayers): Files {
  const starter = overlay(start, filesUnder(draft, 'start'), model)
  if (focus.kind === 'starter') return starter
  const solved = overlay(starter, filesUnder(draft, 'solution'))
  return focus.kind === 'mutant'
    ? applyMutantFiles(normaliseLessonFiles(solved), normaliseLessonFiles(draft), focus.name)
    : solved
}

/** Returns the draft as its first learner gets it, with the drawn values in their places. */
export function applyFirstDraw(draft: Files): Files {
  const read = normaliseLessonFiles(draft)
  const draw = readDraw(read)
  return draw === null ? read : substituteDrawnValues(read, listVariantValues(draw)[0]!)
}

/** Returns what the lab runs. */
export const buildRunFiles = (draft: Files, focus: Focus, ground: BaseLayers): Files => ({
  ...projectOf(applyFirstDraw(draft), focus, ground),
  ...pickPackageLock(draft),
})

export const pickPackageLock = ({ [PACKAGE_LOCK]: lock }: Files): Files =>
  lock === undefined ? {} : { [PACKAGE_LOCK]: lock }

/** Returns where the editor shows a file of the folder, and the focus that it takes to see it. */
export function placeInView(path: string): { path: string; focus?: Focus } {
  const [layer, name = '', ...rest] = path.split('/')
  if (path === HARMLESS_FILE) return { path: `${REST}/${path}` }
  if (layer === 'mutants') return { path: rest.join('/'), focus: { kind: 'mutant', name } }
  if (LAYERS.test(path))
    return { path: [name, ...rest].join('/'), focus: { kind: layer === 'start' ? 'starter' : 'solution' } }
  return { path: isAtTop(path) ? path : `${REST}/${path}` }
}

/** Returns the path in the folder of a file that does not belong to the services; undefined for one that does. */
export function toLessonPath(path: string, focus: Focus): string | undefined {
  if (isAtTop(path)) return path
  if (path.startsWith(`${REST}/`)) return path.slice(REST.length + 1)
  const isOfMutant = focus.kind === 'mutant' && (path === MUTANT_YAML || path === MUTANT_DIFF)
  return isOfMutant ? `mutants/${focus.name}/${path}` : undefined
}

/** [AU5] Returns the files that the editor shows: one whole version of the services, beside the text and the checks. */
export function buildEditorFiles(draft: Files, focus: Focus, ground: BaseLayers): Files {
  const project = Object.entries(projectOf(draft, focus, ground)).filter(([path]) => !toLessonPath(path, focus))
  const own = Object.entries(draft).flatMap(([path, file]) => {
    const shown = placeInView(path).path
    return path !== DRAFT_NOTE_FILE && toLessonPath(shown, focus) === path ? [[shown, file] as const] : []
  })
  return Object.fromEntries([...project, ...own])
}

/** [AU5] Says why edits of a view cannot be kept, or returns ''. They would replace a diff that the view cannot show. */
export function explainRejectedEdits(draft: Files, focus: Focus, ground: BaseLayers, edits: FileEdits): string {
  if (focus.kind !== 'mutant' || Object.keys(edits).every((path) => toLessonPath(path, focus))) return ''
  return fitsSolution(
    normaliseLessonFiles(projectOf(draft, { kind: 'solution' }, ground)),
    normaliseLessonFiles(draft),
    focus.name,
  )
    ? ''
    : `This mutant no longer applies to the solution. Fix its ${MUTANT_DIFF}, or delete that file and make the mistake again.`
}

/** [AU5] Turns edits of a view into edits of the draft. Each goes into the layer in view. */
export function toDraftEdits(draft: Files, focus: Focus, ground: BaseLayers, edits: FileEdits): FileEdits {
  const [written, ofProject]: [FileEdits, FileEdits] = [{}, {}]
  for (const [path, file] of Object.entries(edits)) {
    const own = toLessonPath(path, focus)
    if (own === undefined) ofProject[path] = file
    else written[own] = file
  }
  if (Object.keys(ofProject).length === 0) return written
  if (focus.kind === 'mutant') {
    const wrong = applyEdits(projectOf(draft, focus, ground), ofProject)
    const solved = normaliseLessonFiles(projectOf(draft, { kind: 'solution' }, ground))
    return {
      ...mutantEdits(draft, focus.name, solved, normaliseLessonFiles(wrong), getFirstCheckName(draft)),
      ...written,
    }
  }
  for (const [path, file] of Object.entries(ofProject)) {
    // The solution keeps its copy even while the starter is the same: the author may be about to strip that.
    if (focus.kind === 'solution') written[`solution/${path}`] = file
    else written[`start/${path}`] = isSameContent(file, ground.start[path]) ? null : file
  }
  return written
}

export const listDraftChecks = (draft: Files): string[] => namesOfChecks(selectTextFiles(filesUnder(draft, 'checks')))

export const getFirstCheckName = (draft: Files): string => listDraftChecks(draft)[0] ?? 'test_to_come'
