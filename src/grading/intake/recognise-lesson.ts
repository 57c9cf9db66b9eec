import { isSameContent, getFileText, type FileContent, type Files } from '../../contract/files.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { withoutBom } from '../../lib/without-bom.ts'

/** What placing a submission needs to know of a lesson. */
export type LessonFiles = Pick<
  Lesson,
  'id' | 'title' | 'start' | 'solution' | 'editable' | 'checks' | 'sitting' | 'milestone'
>

/** The files that a lesson asks learners to change. Without a solution, that is all of them. */
export const filesToEdit = ({ start, solution }: LessonFiles): string[] =>
  Object.keys(Object.keys(solution).length > 0 ? solution : start)

/** Text as an editor shows it: without a byte order mark, and with one kind of line ending. */
export const normaliseFileText = (text: string): string => withoutBom(text).replace(/\r\n?/g, '\n')

/** Whether two files are the same, apart from what an editor changes when it saves one. */
export const isSameText = (a: FileContent | undefined, b: FileContent | undefined): boolean =>
  typeof a === 'string' && typeof b === 'string'
    ? normaliseFileText(a).trimEnd() === normaliseFileText(b).trimEnd()
    : isSameContent(a, b)

/** The lines of some files that are long enough to tell files apart. */
export function collectDistinctiveLines(...files: (FileContent | undefined)[]): Set<string> {
  const lines = files.flatMap((file) => (typeof file === 'string' ? file.split('\n') : []))
  return new Set(lines.map((line) => line.trim()).filter(({ length }) => length >= 8))
}

export const countCommonLines = (some: ReadonlySet<string>, others: ReadonlySet<string>): number =>
  [...some].filter((line) => others.has(line)).length

/** The fewest lines that identify a lesson. */
const MIN_MATCHING_LINES = 3

/**
 * Returns a function that recognises a lesson by the lines that only its starter has. A lesson's starter often contains
 * the solution of an earlier one, so lines that any other lesson has anywhere are no evidence.
 */
export function createLessonRecogniser(lessons: readonly LessonFiles[]): (files: Files) => string[] {
  const uses = new Map<string, number>()
  for (const { start, solution, checks } of lessons) {
    for (const line of collectDistinctiveLines(...[start, solution, checks].flatMap((files) => Object.values(files))))
      uses.set(line, (uses.get(line) ?? 0) + 1)
  }
  const unique = (files: (FileContent | undefined)[]): Set<string> =>
    new Set([...collectDistinctiveLines(...files)].filter((line) => uses.get(line) === 1))
  const marks = lessons.map((lesson) => ({
    id: lesson.id,
    sets: [
      unique(filesToEdit(lesson).map((file) => getFileText(lesson.start, file))),
      unique(Object.values(lesson.start)),
      unique(Object.values(lesson.checks)),
    ],
  }))
  return (files) => {
    const lines = collectDistinctiveLines(...Object.values(files))
    return marks
      .filter(({ sets }) =>
        sets.some((set) => countCommonLines(set, lines) >= Math.max(MIN_MATCHING_LINES, set.size / 2)),
      )
      .map(({ id }) => id)
  }
}
