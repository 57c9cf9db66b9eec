import { getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { Mutant } from '../../contract/lesson.ts'
import { formatCodeList, findClosestName } from '../../lab/problems.ts'
import { filesUnder, foldersUnder, overlay } from './overlay.ts'
import { mutantSchema } from './schema.ts'
import { readYaml } from './yaml.ts'
import type { Hunk } from '../../contract/sitting.ts'
import { applyHunks, PatchError } from '../diff/apply-diff.ts'
import { lineOfHunk, readDiff } from '../diff/parse-diff.ts'

export const MUTANT_DIFF = 'mutant.diff'

interface Context {
  /** The project as the solution leaves it. */
  solved: Files
  /** The names of the test functions. */
  checkNames: string[]
}

/** [G32] Reads mutants/NAME/: mutant.yaml, and a diff against the solution, whole files, or both. */
export function readMutants(files: Files, context: Context, problems: SourceProblem[]): Mutant[] {
  const names = foldersUnder(files, 'mutants')
  return names.flatMap((name) => readMutant(name, filesUnder(files, `mutants/${name}`), context, problems) ?? [])
}

function readMutant(
  name: string,
  files: Files,
  { solved, checkNames }: Context,
  problems: SourceProblem[],
): Mutant | null {
  const file = `mutants/${name}/mutant.yaml`
  const { 'mutant.yaml': _yaml, [MUTANT_DIFF]: _diff, ...whole } = files
  const diff = getFileText(files, MUTANT_DIFF)
  const source = getFileText(files, 'mutant.yaml')
  if (source === undefined) {
    problems.push({
      file,
      line: 1,
      key: '',
      message: `the mutant ${name} has no mutant.yaml`,
      help: 'Add one with fails: [names of checks] and hint: "text that must show". `faultline check --fix` writes it.',
    })
    return null
  }
  if (diff === undefined && Object.keys(whole).length === 0) {
    problems.push({
      file,
      line: 1,
      key: '',
      message: `the mutant ${name} changes no file`,
      help: `Put a ${MUTANT_DIFF} beside mutant.yaml, or a faulty copy of a solution file, at the same path.`,
    })
  }
  const { data, lineOf } = readYaml(source, mutantSchema, file, problems)
  // Without any checks, that is the problem, not each name.
  for (const [i, wanted] of (checkNames.length > 0 ? (data?.fails ?? []) : []).entries()) {
    if (checkNames.includes(wanted)) continue
    const near = findClosestName(wanted, checkNames)
    problems.push({
      file,
      line: lineOf('fails', i),
      key: 'fails',
      message: `there is no check ${wanted}`,
      help: `${near ? `Did you mean ${near}? ` : ''}The checks: ${formatCodeList(checkNames)}.`,
    })
  }
  const changed = diff === undefined ? {} : applyDiff(diff, `mutants/${name}/${MUTANT_DIFF}`, solved, whole, problems)
  return data && { name, overlay: overlay(whole, changed), fails: data.fails, hint: data.hint }
}

/** Returns the files that a mutant's diff changes. `whole`: the files that the mutant replaces altogether. */
function applyDiff(diff: string, file: string, solved: Files, whole: Files, problems: SourceProblem[]): Files {
  const hunks = readDiff(diff, file, problems)
  const refuse = (hunk: Hunk, message: string, help: string): Files => {
    problems.push({ file, line: lineOfHunk(diff, hunks, hunk), key: '', message, help })
    return {}
  }
  const deleting = hunks.find(({ after }) => after === null)
  if (deleting) return refuse(deleting, `a mutant cannot delete ${deleting.path}`, 'Remove its lines instead.')
  const twice = hunks.find(({ path }) => Object.hasOwn(whole, path))
  if (twice)
    return refuse(
      twice,
      `the mutant also has ${twice.path} as a whole file`,
      'Delete that file, or its part of the diff.',
    )
  try {
    const files = applyHunks(solved, hunks)
    return Object.fromEntries(hunks.map(({ path }) => [path, files[path]!]))
  } catch (error) {
    if (!(error instanceof PatchError)) throw error
    return refuse(
      error.hunk,
      `this diff does not apply to the solution: ${error.message}`,
      'The lines that begin with a space or - must occur in the solution exactly once. Update them, or add more of them.',
    )
  }
}
