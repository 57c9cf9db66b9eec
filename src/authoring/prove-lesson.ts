import type { LoadedLesson } from '../contract/lesson.ts'
import { checkLesson, isWholeCheck, type CheckOptions, type LessonReport } from './check-lesson.ts'
import { checkReviews } from './check-reviews.ts'
import type { LessonHost } from './lesson-host.ts'
import type { VariantReport } from './variant-report.ts'

export interface ProofOptions extends CheckOptions {
  /** Check only the pull requests to review. */
  reviews?: boolean
}

export interface ProofListener {
  variant(report: VariantReport): void
  /** The reports that follow are about another draw of the lesson's values. `index` counts from 0. */
  drawn?(values: Record<string, string>, index: number, count: number): void
}

/** Proves all of a lesson, as `faultline check` does: each draw of its values, and then its reviews. */
export async function proveLesson(
  host: LessonHost,
  loaded: LoadedLesson,
  options: ProofOptions,
  listener: ProofListener,
): Promise<LessonReport> {
  const withReviews = async (report: LessonReport): Promise<LessonReport> => {
    for (const running of checkReviews(host, loaded, options.results)) {
      const review = await running
      listener.variant(review)
      report.variants.push(review)
      report.ok &&= review.ok
    }
    return report
  }
  const { id, title } = loaded.lesson
  if (options.reviews && loaded.problems.length === 0)
    return withReviews({ id, title, broken: [], variants: [], ok: true, wants: [], notes: [] })
  const report = await checkLesson(host, loaded, options, listener.variant)
  if (report.broken.length > 0) return report
  const draws = loaded.variants ?? []
  for (const [i, other] of draws.entries()) {
    if (i === 0) continue
    listener.drawn?.(other.drawn ?? {}, i, draws.length)
    const { variants, ok } = await checkLesson(
      host,
      options.mutant === undefined ? mutantsInTurn(other, i, draws.length) : other,
      { ...options, isFurtherVariant: true },
      listener.variant,
    )
    report.variants.push(...variants)
    report.ok &&= ok
  }
  return isWholeCheck(options) ? withReviews(report) : report
}

/** [G20] The first variant is proved with every mutant, and the others with some of them each. */
function mutantsInTurn(loaded: LoadedLesson, variant: number, count: number): LoadedLesson {
  return { ...loaded, mutants: loaded.mutants.filter((_, i) => i % (count - 1) === variant - 1) }
}
