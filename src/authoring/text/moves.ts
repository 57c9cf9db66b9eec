import { applyEdits, computeFileEdits, getFileText, isSameContent, type Files } from '../../contract/files.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { Act, Cue, CueOf } from '../../contract/lesson-script.ts'
import { buildStarterFiles } from '../../contract/milestones.ts'
import { codingSteps } from '../../course/diff/coding-steps.ts'
import { addImpliedActs } from './implied-acts.ts'
import type { LabAct } from './performer.ts'

export type PlayedLesson = Pick<Lesson, 'start' | 'milestone' | 'solution' | 'steps' | 'requests' | 'faults'>

/** Something wrong in the text, at a line of lesson.md. */
export interface Mistake {
  line: number
  message: string
  help: string
}

/** A cue, or one of its acts, with the code as it is at that point. */
export interface Move {
  cue: Cue
  act?: LabAct
  files: Files
}

/**
 * [D60] Works out the learner's code along the text. A coding step's change is made where the step begins, unless a
 * do: link says where.
 */
export function planMoves(lesson: PlayedLesson, written: readonly Cue[]): { moves: Move[]; mistakes: Mistake[] } {
  const script = addImpliedActs(lesson, written)
  const starter = buildStarterFiles(lesson)
  const solved = { ...starter, ...lesson.solution }
  const coding = new Map(codingSteps(lesson).map((step) => [step.id, step]))
  const moves: Move[] = []
  const mistakes: Mistake[] = []
  let files = starter
  /** The change of the present step, if it is a coding step. */
  let change: { before: Files; after: Files } | undefined

  const write = (edits: Parameters<typeof applyEdits>[1]): void => {
    const next = applyEdits(files, edits)
    if (Object.keys(computeFileEdits(files, next)).length > 0) files = next
  }
  const solve = (): void => write(computeFileEdits(change?.before ?? starter, change?.after ?? solved))
  const edit = ({ path, replace }: Extract<Act, { do: 'edit' }>, line: number): void => {
    const text = getFileText(files, path) ?? ''
    if (replace === undefined) write({ [path]: (change?.after ?? solved)[path] ?? solved[path]! })
    else if (text.includes(replace[0])) write({ [path]: text.replace(replace[0], () => replace[1]) })
    else mistakes.push({ line, message: `${path} does not contain \`${replace[0]}\` at this point`, help: '' })
  }
  const begin = ({ step }: CueOf<'step'>, at: number): void => {
    const { id, when } = lesson.steps![step]!
    change = coding.get(id)
    const end = script.findIndex((cue, i) => i > at && cue.is === 'end of step')
    const acts = script.slice(at, end).flatMap((cue) => (cue.is === 'action' ? cue.acts : []))
    if (change && !acts.some((act) => act.do === 'solve')) solve()
    if (change || acts.some((act) => act.do === 'edit' || act.do === 'solve')) return
    for (const condition of when) if (condition.on === 'file') write({ [condition.path]: solved[condition.path]! })
  }
  const end = ({ step, lines }: CueOf<'end of step'>): void => {
    change = undefined
    const { title, when } = lesson.steps![step]!
    for (const [i, condition] of when.entries()) {
      if (condition.on !== 'file' || !isSameContent(starter[condition.path], files[condition.path])) continue
      mistakes.push({
        line: lines[i]!,
        message: `“${title}” waits for an edit of ${condition.path}, but nothing has changed that file by then`,
        help: `If the edit is not part of the solution, link its words to <do:edit ${condition.path} 'OLD' 'NEW'>.`,
      })
    }
  }

  for (const [at, cue] of script.entries()) {
    if (cue.is === 'step') begin(cue, at)
    if (cue.is === 'end of step') end(cue)
    if (cue.is !== 'action' || cue.acts.length === 0) moves.push({ cue, files })
    else
      for (const act of cue.acts) {
        if (act.do === 'solve') solve()
        else if (act.do === 'edit') edit(act, cue.line)
        else moves.push({ cue, act, files })
      }
  }
  return { moves, mistakes }
}
