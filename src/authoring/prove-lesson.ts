import type { LoadedLesson } from '../contract/lesson.ts'
import type { Cache } from './cache-port.ts'
import { checkLesson, isWholeCheck, type CheckOptions, type LessonReport } from './check-lesson.ts'
import { checkReviews } from './check-reviews.ts'
import type { LessonHost } from './lesson-host.ts'
import { checkText } from './text/check-text.ts'
import type { VariantReport } from './variant-report.ts'

export interface ProofOptions extends CheckOptions {
  /** Check only the pull requests to review. */
  reviews?: boolean
  /** Check only the text: its links, steps and predictions. */
  text?: boolean
  /** Replaces `results` for the runs of the text. */
  textResults?: Cache
}

export interface ProofListener {
  variant(report: VariantReport): void
  /** The reports that follow are about another draw of the lesson's values. `index` counts from 0. */
  drawn?(values: Record<string, string>, index: number, count: number): void
}

/** Proves all of a lesson, as `faultline check` does: its checks, its text, each further draw of its values, and then its reviews. */
export async function proveLesson(
  host: LessonHost,
  loaded: LoadedLesson,
  options: ProofOptions,
  listener: ProofListener,
): Promise<LessonReport> {
  const add = async (report: LessonReport, running: Promise<VariantReport>[]): Promise<LessonReport> => {
    for (const promise of running) {
      const variant = await promise
      listener.variant(variant)
      report.variants.push(variant)
      report.ok &&= variant.ok
    }
    return report
  }
  const withReviews = (report: LessonReport) => add(report, checkReviews(host, loaded, options.results))
  const withText = (
    report: LessonReport,
    { reports, notes } = checkText(host, loaded, options.textResults ?? options.results),
  ) => add({ ...report, notes: [...report.notes, ...notes] }, reports)
  const { id, title } = loaded.lesson
  const empty: LessonReport = { id, title, broken: [], variants: [], ok: true, wants: [], notes: [] }
  const isSound = loaded.problems.length === 0
  if (options.text && isSound) return withText(empty)
  if (options.reviews && isSound) return withReviews(empty)
  const checking = checkLesson(host, loaded, options, listener.variant)
  // The text takes the first sandbox that the checks leave free.
  const text =
    isSound && isWholeCheck(options) ? checkText(host, loaded, options.textResults ?? options.results) : undefined
  const checked = await checking
  if (checked.broken.length > 0) return checked
  const report = text ? await withText(checked, text) : checked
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
