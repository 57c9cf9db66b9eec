import { getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { SavedFault, SavedRequest } from '../../contract/lesson.ts'
import type { Review } from '../../contract/review.ts'
import { formatCodeList } from '../../lab/problems.ts'
import { readLab } from '../../lab/read-lab.ts'
import { applyHunks, PatchError } from '../diff/apply-diff.ts'
import { readDiff } from '../diff/parse-diff.ts'
import { changedFiles, isChange, formatDiffLine } from '../review/changed-files.ts'
import { offeredFaults } from '../review/offered-faults.ts'
import { filesUnder, foldersUnder } from './overlay.ts'
import { PUZZLE_FILES, readPuzzle } from './puzzles.ts'
import { actionOf, type Offers } from './review-actions.ts'
import { reviewSchema } from './review-schema.ts'
import { WrongCondition } from './step-conditions.ts'
import { readYaml } from './yaml.ts'

interface Context {
  /** The project as the solution leaves it. */
  solved: Files
  requests: SavedRequest[]
  faults: SavedFault[]
  isMilestone: boolean
}

const FILES = ['review.yaml', 'change.diff']

/** [RV1] Reads reviews/NAME/: review.yaml, and a diff against the solution. */
export function readReviews(files: Files, context: Context, problems: SourceProblem[]): Review[] {
  const names = foldersUnder(files, 'reviews')
  if (names.length === 0) return []
  const lab = readLab(context.solved).lab ?? { services: [] }
  const offers = {
    requests: context.requests,
    faults: offeredFaults(context.faults, lab),
    services: lab.services.map(({ name }) => name),
  }
  return names.flatMap(
    (name) => readReview(name, filesUnder(files, `reviews/${name}`), context, offers, problems) ?? [],
  )
}

function readReview(
  name: string,
  files: Files,
  { solved, isMilestone }: Context,
  offers: Offers,
  problems: SourceProblem[],
): Review | null {
  const report = (file: string, line: number, message: string, help: string): null => {
    problems.push({ file: `reviews/${name}/${file}`, line, key: '', message, help })
    return null
  }
  const shape = `A review has two files: ${FILES.join(' and ')}. With a \`puzzle\`, it also has ${PUZZLE_FILES.join(' and ')}.`
  const missing = FILES.find((file) => getFileText(files, file) === undefined)
  if (missing !== undefined) return report(missing, 1, `the review ${name} has no ${missing}`, shape)

  const { data, lineOf } = readYaml(
    getFileText(files, 'review.yaml')!,
    reviewSchema,
    `reviews/${name}/review.yaml`,
    problems,
  )
  const diff = getFileText(files, 'change.diff')!
  const hunks = readDiff(diff, `reviews/${name}/change.diff`, problems)
  if (data === null || hunks.length === 0) return null
  const expected = data.puzzle ? [...FILES, ...PUZZLE_FILES] : FILES
  const other = Object.keys(files).find((file) => !expected.includes(file))
  if (other !== undefined) return report(other, 1, 'a review does not use this file', shape)
  let changes: string[]
  try {
    changes = changedFiles(solved, { hunks }).flatMap(({ lines }) => lines.filter(isChange).map(formatDiffLine))
  } catch (error) {
    if (!(error instanceof PatchError)) throw error
    const starts = diff.split('\n').flatMap((line, i) => (line.startsWith('@@') ? [i + 1] : []))
    return report(
      'change.diff',
      starts.at(hunks.indexOf(error.hunk) - hunks.length)!,
      `this diff does not apply to the solution: ${error.message}`,
      'The lines that begin with a space or - must occur in the solution exactly once. Update them, or add more of them.',
    )
  }
  const { bug, puzzle: written, ...texts } = data
  if (written && isMilestone) {
    const help = 'A puzzle shows the solution to anybody. Remove `puzzle`, or build it from another lesson.'
    return report('review.yaml', lineOf('puzzle'), 'a milestone cannot have a puzzle', help)
  }
  if (written && bug === undefined)
    return report(
      'review.yaml',
      lineOf('puzzle'),
      'a correct change cannot be a puzzle',
      'Add `bug`, or remove `puzzle`.',
    )
  if (bug === undefined) return { name, ...texts, hunks }

  const lines = bug.lines.map((line) => `${line[0]} ${line.slice(1).trim()}`)
  const lost = lines.findIndex((line) => !changes.includes(line))
  if (lost >= 0)
    return report(
      'review.yaml',
      lineOf('bug', 'lines', lost),
      `the change has no line "${lines[lost]}"`,
      `Copy one of its lines, including the + or -: ${formatCodeList(changes)}.`,
    )
  const proof = bug.proof.flatMap((written, i) => {
    try {
      return [actionOf(written, offers)]
    } catch (error) {
      if (!(error instanceof WrongCondition)) throw error
      return report('review.yaml', lineOf('bug', 'proof', i), error.message, error.help) ?? []
    }
  })
  const review = { name, ...texts, hunks, bug: { lines, proof } }
  if (written === undefined) return review
  const branch = applyHunks(solved, hunks)
  const changed = Object.fromEntries(hunks.map(({ path }) => [path, getFileText(branch, path) ?? '']))
  const puzzle = readPuzzle(written, { files, changed, offers }, (path, message, help) =>
    report('review.yaml', lineOf('puzzle', ...path), message, help),
  )
  return puzzle && { ...review, puzzle }
}
