import { listStepChecks } from '../../contract/check-names.ts'
import { computeFileEdits, type Files } from '../../contract/files.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { buildStarterFiles } from '../../contract/milestones.ts'
import type { LessonStep } from '../../contract/lesson-steps.ts'
import { applyHunks } from './apply-diff.ts'

/** [D40] An exercise that waits for checks, or that has a solution of its own. */
export interface CodingStep {
  id: string
  title: string
  /** The names of its checks. Null stands for all checks of the lesson. */
  checks: string[] | null
  /** The whole project before and after the step's solution. They are one object if it changes nothing. */
  before: Files
  after: Files
  /** Its solution is a diff in steps/, and not the rest of the lesson's solution. */
  hasDiff: boolean
}

const checksOf = (step: LessonStep): string[] | null =>
  step.when.some((condition) => condition.on === 'check' && condition.name === null) ? null : listStepChecks(step)

/** The first coding step after the last diff gets the rest of the lesson's solution. */
export function codingSteps(lesson: Pick<Lesson, 'start' | 'milestone' | 'solution' | 'steps'>): CodingStep[] {
  const steps = (lesson.steps ?? []).filter((step) => step.change || checksOf(step)?.length !== 0)
  const finishing = steps.findLastIndex(({ change }) => change) + 1
  const starter = buildStarterFiles(lesson)
  const solved = { ...starter, ...lesson.solution }
  let files = starter
  return steps.map((step, i) => {
    const before = files
    if (step.change) files = applyHunks(files, step.change)
    else if (i === finishing && Object.keys(computeFileEdits(files, solved)).length > 0) files = solved
    const { id, title, change } = step
    return { id, title, checks: checksOf(step), before, after: files, hasDiff: change !== undefined }
  })
}

/** The checks that these steps wait for, or null if one of them waits for all. */
export const checksOfSteps = (steps: readonly CodingStep[]): string[] | null =>
  steps.some(({ checks }) => checks === null) ? null : [...new Set(steps.flatMap(({ checks }) => checks ?? []))]
