import { isFailure, isProvedFailure } from '../../contract/check-outcome.ts'
import { nameOfCheck } from '../../contract/check-names.ts'
import type { Files } from '../../contract/files.ts'
import type { CheckResult } from '../../contract/grade.ts'
import type { LocatedLesson, LocateRequest } from '../../contract/location.ts'
import { buildStarterFiles } from '../../contract/milestones.ts'
import { codingSteps, type CodingStep } from '../../course/diff/coding-steps.ts'

/** One check on one seed. */
export type Run = Pick<CheckResult, 'id' | 'seed' | 'isGenerated'>
export type Outcome = LocateRequest['results'][number]

/** What a change has to achieve. */
export interface Goal {
  /** These have to pass. The cheapest comes first. */
  failing: Run[]
  /** These must not break. */
  passing: Run[]
  /** Solutions to borrow from: that of the unfinished step, if any, and the lesson's. */
  models: Files[]
}

/** A learner whose code passes at least this share of the later steps' checks has worked on those steps. */
const BEGUN = 1 / 3

/** The length of a failure's log, as far as its result tells. */
const costOf = ({ isGenerated, events = [] }: Outcome): number => (isGenerated ? Infinity : Math.max(0, ...events))

/** [G71] `stepId`: the step that was checked, if not the whole lesson was. */
export function chooseGoal(lesson: LocatedLesson | null, outcomes: readonly Outcome[], stepId?: string): Goal {
  const failures = outcomes.filter(isProvedFailure)
  const steps = lesson ? codingSteps(lesson).filter(({ checks }) => checks?.length) : []
  const passedAtFirst = [...(lesson?.guards ?? []), ...(lesson?.milestone?.inherited ?? [])]
  const unfinished = findUnfinishedStep(steps, outcomes, passedAtFirst)
  const asked = steps.find(({ id }) => id === stepId)?.checks
  const names = asked ?? (unfinished && [...unfinished.checks!, ...passedAtFirst])
  const wanted = failures.filter(({ id }) => names?.includes(nameOfCheck(id)) ?? true)
  // Each seed needs a start of its own, so one is used wherever possible.
  const bySeed = Map.groupBy(wanted, ({ seed }) => seed)
  const [seed] = [...bySeed.keys()].sort((a, b) => bySeed.get(b)!.length - bySeed.get(a)!.length)
  const once = (all: Outcome[]): Outcome[] =>
    [...Map.groupBy(all, ({ id }) => id).values()].map((runs) => runs.find((one) => one.seed === seed) ?? runs[0]!)
  const passes = outcomes.filter(
    ({ id, outcome }) => outcome === 'passed' && !outcomes.some((one) => one.id === id && isFailure(one)),
  )
  return {
    failing: once(wanted)
      .sort((a, b) => Number(a.seed !== seed) - Number(b.seed !== seed) || costOf(a) - costOf(b))
      .map(toRun),
    passing: once(passes).map(toRun),
    models: lesson ? listModels(lesson, unfinished) : [],
  }
}

const toRun = ({ id, seed, isGenerated }: Run): Run => ({ id, seed, ...(isGenerated && { isGenerated }) })

/** Returns the first step that fails, if the learner has not gone on to the later ones. */
function findUnfinishedStep(
  steps: CodingStep[],
  outcomes: readonly Outcome[],
  passedAtFirst: string[],
): CodingStep | undefined {
  const fails = (name: string): boolean => outcomes.some((one) => nameOfCheck(one.id) === name && isProvedFailure(one))
  const own = ({ checks }: CodingStep): string[] => checks!.filter((name) => !passedAtFirst.includes(name))
  const at = steps.findIndex((step) => own(step).some(fails))
  const later = steps
    .slice(at + 1)
    .map(own)
    .filter(({ length }) => length > 0)
  if (at < 0 || later.length === 0 || later.some((names) => !names.some(fails))) return undefined
  return later.flat().filter((name) => !fails(name)).length < BEGUN * later.flat().length ? steps[at] : undefined
}

function listModels(lesson: LocatedLesson, step: CodingStep | undefined): Files[] {
  if (lesson.hidesSolution || Object.keys(lesson.solution).length === 0) return []
  const solved = { ...buildStarterFiles(lesson), ...lesson.solution }
  return step?.hasDiff ? [step.after, solved] : [solved]
}
