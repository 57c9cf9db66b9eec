import { computeFileEdits, getFileText, type FileEdits, type Files } from '../../contract/files.ts'
import { applyHunks, PatchError } from '../../course/diff/apply-diff.ts'
import { readDiff } from '../../course/diff/parse-diff.ts'
import { MUTANT_DIFF } from '../../course/lesson/mutants.ts'
import { filesUnder, foldersUnder, overlay } from '../../course/lesson/overlay.ts'
import { slug } from '../../course/lesson/slug.ts'
import { TO_FILL_IN } from '../fix-mutant.ts'
import { shortestDiff } from '../mutant-diffs.ts'
import { mutantText } from '../skeleton.ts'

export const MUTANT_YAML = 'mutant.yaml'

/** [AU6] The first line of a mutant.yaml whose expectations follow the checks' results. */
const FOLLOWS = '# The editor keeps these up to date. Delete this line to set them yourself.\n'

/** The mutant.yaml of a mutant whose results are not known yet. `check`: any check of the lesson. */
export const pendingMutantYaml = (check: string, hint = TO_FILL_IN): string => FOLLOWS + mutantText([check], hint)

export const followsResults = (draft: Files, name: string): boolean =>
  getFileText(draft, `mutants/${name}/${MUTANT_YAML}`)?.startsWith(FOLLOWS) ?? false

/** Returns a name for a new mutant's folder. */
export function freeMutantName(draft: Files, wanted: string): string {
  const [taken, base] = [foldersUnder(draft, 'mutants'), slug(wanted).slice(0, 60) || 'mistake']
  let name = base
  for (let number = 2; taken.includes(name); number++) name = `${base}-${number}`
  return name
}

function withDiff(solved: Files, diff: string): Files | null {
  try {
    const hunks = readDiff(diff, MUTANT_DIFF, [])
    return applyHunks(solved, hunks)
  } catch (error) {
    if (error instanceof PatchError) return null
    throw error
  }
}

export function fitsSolution(solved: Files, lesson: Files, name: string): boolean {
  const diff = getFileText(lesson, `mutants/${name}/${MUTANT_DIFF}`)
  return diff === undefined || withDiff(solved, diff) !== null
}

/** Returns the project as a mutant leaves it. A diff that does not fit is left out; the lesson reports it. */
export function applyMutantFiles(solved: Files, lesson: Files, name: string): Files {
  const { [MUTANT_YAML]: _yaml, [MUTANT_DIFF]: diff, ...whole } = filesUnder(lesson, `mutants/${name}`)
  return overlay((typeof diff === 'string' && withDiff(solved, diff)) || solved, whole)
}

/** Returns the edits of a draft after which its mutant turns `solved` into `wrong`. `check`: as for `pendingMutantYaml`. */
export function mutantEdits(draft: Files, name: string, solved: Files, wrong: Files, check: string): FileEdits {
  const own = filesUnder(draft, `mutants/${name}`)
  const next: Files = {}
  let diffs = ''
  for (const [path, file] of Object.entries(computeFileEdits(solved, wrong))) {
    if (file === null) continue
    const before = getFileText(solved, path)
    // Without context, it still fits after the author has edited the lines around it.
    const diff =
      before === undefined || typeof file !== 'string'
        ? undefined
        : shortestDiff(path, before, file, 0, (tried) => withDiff(solved, tried)?.[path] === file)
    if (diff === undefined) next[path] = file
    else diffs += diff
  }
  if (diffs !== '') next[MUTANT_DIFF] = diffs
  // Without a mistake it is no mutant yet, and must not keep the others from being checked.
  const isEmpty = Object.keys(next).length === 0 && (own[MUTANT_YAML] === undefined || followsResults(draft, name))
  if (!isEmpty) next[MUTANT_YAML] = own[MUTANT_YAML] ?? pendingMutantYaml(check)
  return Object.fromEntries(
    Object.entries(computeFileEdits(own, next)).map(([path, file]) => [`mutants/${name}/${path}`, file]),
  )
}
