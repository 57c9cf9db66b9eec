import { namesOfChecks } from '../../contract/check-names.ts'
import { applyEdits, isSame, textsOf, type FileEdits, type Files } from '../../contract/files.ts'
import { PACKAGE_LOCK } from '../../contract/packages.ts'
import { drawIn, filesWith, variantsOf } from '../../course/lesson/draw-variants.ts'
import { MUTANT_DIFF } from '../../course/lesson/mutants.ts'
import { filesUnder, overlay } from '../../course/lesson/overlay.ts'
import { asRead } from '../../course/lesson/untrusted/read-folder.ts'
import { NOTE } from './draft.ts'
import { WITHHELD } from '../../contract/withheld.ts'
import { fitsSolution, MUTANT_YAML, mutantEdits, mutated } from './mutant-files.ts'

/** The version of the services that the author edits and runs. */
export type Focus = { kind: 'starter' | 'solution' } | { kind: 'mutant'; name: string }

export const isSameFocus = (a: Focus | undefined, b: Focus): boolean => JSON.stringify(a) === JSON.stringify(b)

/** What the folder's own files lie on: the template and earlier milestones. `model` lies over the starter. */
export interface Ground {
  start: Files
  model: Files
}

/** In a view, the folder's other files are under this name, so that they cannot clash with a service's. */
const REST = 'lesson'

const LAYERS = /^(start|solution|mutants)\//
const isAtTop = (path: string): boolean =>
  ['lesson.md', PACKAGE_LOCK].includes(path) || path.startsWith('checks/') || path.startsWith(`${WITHHELD}/`)

/** Returns the files of the services, as the starter, the solution or a mutant has them. */
function projectOf(draft: Files, focus: Focus, { start, model }: Ground): Files {
  const starter = overlay(start, filesUnder(draft, 'start'), model)
  if (focus.kind === 'starter') return starter
  const solved = overlay(starter, filesUnder(draft, 'solution'))
  return focus.kind === 'mutant' ? mutated(asRead(solved), asRead(draft), focus.name) : solved
}

/** Returns the draft as its first learner gets it, with the drawn values in their places. */
export function firstDrawOf(draft: Files): Files {
  const read = asRead(draft)
  const draw = drawIn(read)
  return draw === null ? read : filesWith(read, variantsOf(draw)[0]!)
}

/** Returns what the lab runs. */
export const runFilesOf = (draft: Files, focus: Focus, ground: Ground): Files => ({
  ...projectOf(firstDrawOf(draft), focus, ground),
  ...lockIn(draft),
})

export const lockIn = ({ [PACKAGE_LOCK]: lock }: Files): Files => (lock === undefined ? {} : { [PACKAGE_LOCK]: lock })

/** Returns where the editor shows a file of the folder, and the focus that it takes to see it. */
export function placeInView(path: string): { path: string; focus?: Focus } {
  const [layer, name = '', ...rest] = path.split('/')
  if (layer === 'mutants') return { path: rest.join('/'), focus: { kind: 'mutant', name } }
  if (LAYERS.test(path))
    return { path: [name, ...rest].join('/'), focus: { kind: layer === 'start' ? 'starter' : 'solution' } }
  return { path: isAtTop(path) ? path : `${REST}/${path}` }
}

/** Returns the path in the folder of a file that does not belong to the services; undefined for one that does. */
export function ownPathOf(path: string, focus: Focus): string | undefined {
  if (isAtTop(path)) return path
  if (path.startsWith(`${REST}/`)) return path.slice(REST.length + 1)
  const isOfMutant = focus.kind === 'mutant' && (path === MUTANT_YAML || path === MUTANT_DIFF)
  return isOfMutant ? `mutants/${focus.name}/${path}` : undefined
}

/** [AU5] Returns the files that the editor shows: one whole version of the services, beside the text and the checks. */
export function viewOf(draft: Files, focus: Focus, ground: Ground): Files {
  const project = Object.entries(projectOf(draft, focus, ground)).filter(([path]) => !ownPathOf(path, focus))
  const own = Object.entries(draft).flatMap(([path, file]) => {
    const shown = placeInView(path).path
    return path !== NOTE && ownPathOf(shown, focus) === path ? [[shown, file] as const] : []
  })
  return Object.fromEntries([...project, ...own])
}

/** [AU5] Says why edits of a view cannot be kept, or returns ''. They would replace a diff that the view cannot show. */
export function refusalOf(draft: Files, focus: Focus, ground: Ground, edits: FileEdits): string {
  if (focus.kind !== 'mutant' || Object.keys(edits).every((path) => ownPathOf(path, focus))) return ''
  return fitsSolution(asRead(projectOf(draft, { kind: 'solution' }, ground)), asRead(draft), focus.name)
    ? ''
    : `This wrong solution no longer fits the solution. Correct its ${MUTANT_DIFF}, or delete that file and make the mistake again.`
}

/** [AU5] Turns edits of a view into edits of the draft. Each goes into the layer in view. */
export function writtenBack(draft: Files, focus: Focus, ground: Ground, edits: FileEdits): FileEdits {
  const [written, ofProject]: [FileEdits, FileEdits] = [{}, {}]
  for (const [path, file] of Object.entries(edits)) {
    const own = ownPathOf(path, focus)
    if (own === undefined) ofProject[path] = file
    else written[own] = file
  }
  if (Object.keys(ofProject).length === 0) return written
  if (focus.kind === 'mutant') {
    const wrong = applyEdits(projectOf(draft, focus, ground), ofProject)
    const solved = asRead(projectOf(draft, { kind: 'solution' }, ground))
    return { ...mutantEdits(draft, focus.name, solved, asRead(wrong), firstCheckOf(draft)), ...written }
  }
  for (const [path, file] of Object.entries(ofProject)) {
    // The solution keeps its copy even while the starter is the same: the author may be about to strip that.
    if (focus.kind === 'solution') written[`solution/${path}`] = file
    else written[`start/${path}`] = isSame(file, ground.start[path]) ? null : file
  }
  return written
}

export const checkNamesOf = (draft: Files): string[] => namesOfChecks(textsOf(filesUnder(draft, 'checks')))

export const firstCheckOf = (draft: Files): string => checkNamesOf(draft)[0] ?? 'test_to_come'
