import { getFileText, selectTextFiles, type FileEdits, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import { filterFailed } from '../results.ts'
import { TO_FILL_IN } from '../fix-mutant.ts'
import type { VariantReport } from '../variant-report.ts'
import { WITHHELD } from '../../contract/withheld.ts'
import { withPoints } from './edit-text.ts'
import { pendingMutantYaml, followsResults, MUTANT_YAML } from './mutant-files.ts'
import { listDraftChecks, getFirstCheckName } from './editor-files.ts'

/**
 * [AU6] What the editor keeps up to date besides what `check --fix` writes. The lesson is checked again after
 * these edits.
 */

const yamlOf = (name: string): string => `mutants/${name}/${MUTANT_YAML}`

/** A mutant that follows the results forgets a check that was renamed or deleted. */
export function withoutRemovedChecks(draft: Files, { mutants }: LoadedLesson): FileEdits {
  const names = listDraftChecks(draft)
  const outdated = mutants.filter(
    ({ name, fails }) => names.length > 0 && followsResults(draft, name) && fails.some((one) => !names.includes(one)),
  )
  return Object.fromEntries(outdated.map(({ name }) => [yamlOf(name), pendingMutantYaml(getFirstCheckName(draft))]))
}

/** The lesson is worth what its checks are worth, and a mutant forgets a hint that is no longer shown. */
export function editsAfterReport(draft: Files, { lesson, mutants }: LoadedLesson, report: VariantReport): FileEdits {
  const { kind, name, broken, pointsMax, results } = report
  if (broken || lesson.sitting) return {}
  if (kind === 'solution' && pointsMax > 0 && pointsMax !== lesson.points)
    return { 'lesson.md': withPoints(getFileText(draft, 'lesson.md')!, pointsMax) }
  const hint = kind === 'mutant' && followsResults(draft, name) && mutants.find((one) => one.name === name)?.hint
  const shown = filterFailed(results).map((result) => result.hint)
  const isGone = hint && hint !== TO_FILL_IN && shown.length > 0 && !shown.some((one) => one.includes(hint))
  return isGone ? { [yamlOf(name)]: pendingMutantYaml(getFirstCheckName(draft)) } : {}
}

/** Finds checks that pytest will not run. Without this, keeping the points up to date would hide that they are gone. */
export function uncollectedChecks(draft: Files): SourceProblem[] {
  const files = Object.entries(selectTextFiles(draft)).filter(([path]) =>
    new RegExp(`^(checks|${WITHHELD})/.*\\.py$`).test(path),
  )
  return files.flatMap(([file, text]) => {
    const [module, at] = [file.slice(file.lastIndexOf('/') + 1, -3), text.search(/^(async\s+)?def\s+test_/m)]
    const isImported = files.some(([, other]) => other.includes(`from ${module} import`))
    if (at < 0 || /^test_|_test$/.test(module) || isImported) return []
    const [line, help] = [text.slice(0, at).split('\n').length, `Rename it to test_${module}.py.`]
    return { file, line, key: '', message: 'pytest does not collect checks from a file with this name', help }
  })
}
