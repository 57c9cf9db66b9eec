import { formatProblem } from '../../contract/usage-error.ts'
import type { LessonFiles } from '../lesson-host.ts'
import type { VariantReport } from '../variant-report.ts'
import type { Mistake } from './moves.ts'

export interface Judgement {
  summary: string
  mistakes: Mistake[]
}

export const formatMistake = (files: LessonFiles, mistake: Mistake): string =>
  formatProblem({ ...mistake, file: files.pathOf('lesson.md'), key: '' })

/** Returns the report on one part of a lesson's text, such as a prediction or a figure. */
export function reportOnText(files: LessonFiles, name: string, { summary, mistakes }: Judgement): VariantReport {
  const problems = mistakes.toSorted((a, b) => a.line - b.line).map((mistake) => formatMistake(files, mistake))
  const ok = problems.length === 0
  return { kind: 'text', name, ok, broken: false, summary, problems, points: 0, pointsMax: 0, wallMs: 0, results: [] }
}
