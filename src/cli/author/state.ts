import type { LessonReport } from '../../authoring/check-lesson.ts'
import type { VariantReport } from '../../authoring/variant-report.ts'
import { listLearnerFeedback, type LearnerFeedback } from '../../authoring/learner-feedback.ts'
import { getCheckName } from '../../authoring/results.ts'

/** The content of the author's page. It is sent as a whole after each change. */
export interface AuthorState {
  id: string
  title: string
  /** Changes when the lesson's page has changed. */
  page: string
  isChecking: boolean
  /**
   * The number of checks that have run since the last save, each on every seed. The results of the others cannot have
   * changed.
   */
  ran: number
  /** The reasons why the lesson cannot be checked, each with file, line and way out. */
  broken: string[]
  variants: VariantView[]
  /** What learners read when they check the starter. */
  reads: LearnerFeedback[]
  /** What the lesson still lacks. */
  wants: string[]
}

export interface VariantView {
  kind: VariantReport['kind']
  name: string
  ok: boolean
  summary: string
  problems: string[]
  points: string
  checks: { name: string; title: string; seeds: { seed: number; outcome: string; message: string; hint: string }[] }[]
}

function shownVariant({ kind, name, ok, summary, problems, points, pointsMax, results }: VariantReport): VariantView {
  const checks = [...Map.groupBy(results, ({ id }) => id).values()].map((same) => ({
    name: getCheckName(same[0]!),
    title: same[0]!.title,
    seeds: same.map(({ seed, outcome, message, hint }) => ({ seed, outcome, message, hint })),
  }))
  return { kind, name, ok, summary, problems, points: `${points} of ${pointsMax}`, checks }
}

/** Updates one variant. The others keep their results from the last pass until they are checked again. */
export function withVariant(state: AuthorState, report: VariantReport): AuthorState {
  const shown = shownVariant(report)
  const isKnown = state.variants.some(({ name, kind }) => name === shown.name && kind === shown.kind)
  const variants = isKnown
    ? state.variants.map((one) => (one.name === shown.name && one.kind === shown.kind ? shown : one))
    : [...state.variants, shown]
  return { ...state, variants, reads: report.kind === 'starter' ? listLearnerFeedback(report.results) : state.reads }
}

export function withReport(state: AuthorState, report: LessonReport): AuthorState {
  const names = new Set(report.variants.map(({ kind, name }) => `${kind} ${name}`))
  return {
    ...state,
    isChecking: false,
    broken: report.broken,
    wants: report.wants,
    variants:
      report.broken.length > 0
        ? state.variants
        : state.variants.filter(({ kind, name }) => names.has(`${kind} ${name}`)),
  }
}
