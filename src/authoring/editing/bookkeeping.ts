import { textOf, type FileEdits, type Files } from '../../contract/files.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import { failing } from '../results.ts'
import { TO_FILL_IN } from '../fix-mutant.ts'
import type { VariantReport } from '../variant-report.ts'
import { withPoints } from './edit-text.ts'
import { followingYaml, followsResults, MUTANT_YAML } from './mutant-files.ts'
import { checkNamesOf, firstCheckOf } from './view.ts'

/**
 * [AU6] What the editor keeps up to date besides what `check --fix` writes. Each function returns the edits, and the
 * lesson is checked again after them.
 */

const yamlOf = (name: string): string => `mutants/${name}/${MUTANT_YAML}`

/** A wrong solution that follows the results forgets a check that was renamed or deleted. */
export function withoutGoneChecks(draft: Files, { mutants }: LoadedLesson): FileEdits {
  const names = checkNamesOf(draft)
  const outdated = mutants.filter(
    ({ name, fails }) => names.length > 0 && followsResults(draft, name) && fails.some((one) => !names.includes(one)),
  )
  return Object.fromEntries(outdated.map(({ name }) => [yamlOf(name), followingYaml(firstCheckOf(draft))]))
}

/** The lesson is worth what its checks are worth, and a wrong solution forgets a hint that is no longer shown. */
export function afterReport(draft: Files, { lesson, mutants }: LoadedLesson, report: VariantReport): FileEdits {
  const { kind, name, broken, pointsMax, results } = report
  if (broken || lesson.sitting) return {}
  if (kind === 'solution' && pointsMax > 0 && pointsMax !== lesson.points)
    return { 'lesson.md': withPoints(textOf(draft, 'lesson.md')!, pointsMax) }
  const hint = kind === 'mutant' && followsResults(draft, name) && mutants.find((one) => one.name === name)?.hint
  const shown = failing(results).map((result) => result.hint)
  const isGone = hint && hint !== TO_FILL_IN && shown.length > 0 && !shown.some((one) => one.includes(hint))
  return isGone ? { [yamlOf(name)]: followingYaml(firstCheckOf(draft)) } : {}
}
