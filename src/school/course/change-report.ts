import { plural } from '../../lib/plural.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import type { CourseChange } from './change.ts'
import { changeText, type GradeChange } from './grade-changes.ts'

const MAX_LISTED_GRADES = 30

type Change = Pick<GradeChange, 'classId' | 'learner' | 'why'>

/** Returns a line for each change, under the heading. */
export function listChanges<T extends Change>(
  heading: string,
  changes: readonly T[],
  classes: CourseChange['classes'],
  describe: (change: T) => string,
): string[] {
  if (changes.length === 0) return []
  const className = (id: string): string => classes.find((one) => one.id === id)!.name
  const unlisted = changes.length - MAX_LISTED_GRADES
  return [
    heading,
    ...changes
      .slice(0, MAX_LISTED_GRADES)
      .map((one) => `  ${className(one.classId)}, ${one.learner.name}, ${describe(one)}. ${one.why}`),
    ...(unlisted > 0 ? [`  and ${unlisted} more. Each class's History has them all.`] : []),
  ]
}

/** The same for grades, under a heading that begins with `verb`. */
export const listGradeChanges = (
  verb: string,
  { grades, classes }: Pick<CourseChange, 'grades' | 'classes'>,
): string[] =>
  listChanges(
    `${verb} ${plural(grades.length, 'grade')}:`,
    grades,
    classes,
    (one) => `${one.lesson}: ${changeText(one)}`,
  )

/** [SC8] What to tell whoever starts the school; '' if there is nothing. */
export function formatCourseChange(change: CourseChange): string {
  const { entries, lessons, grades, dropped } = change
  const faulty = entries.filter(({ failures }) => failures.length > 0)
  const sections = [
    ...faulty.map(({ id, failures }) => [
      `warning: the withheld checks of ${id} may be wrong, so the school gives no grades for it.`,
      ...failures.map((failure) => `  ${failure}`),
      '  Fix the checks, restart the school, and then regrade the lesson on the class page.',
    ]),
    lessons.length === 0
      ? []
      : [
          'The course has changed:',
          ...lessons.flatMap(({ id, sentences, advice }) => [
            `  ${id}`,
            ...[...sentences, ...advice].map((text) => `    ${text}`),
          ]),
        ],
    dropped
      ? [
          `Totals now drop ${plural(dropped.after, 'lowest grade')} instead of ${dropped.before}, unless a class has its own rule.`,
        ]
      : [],
    listGradeChanges('This changes', change),
    grades.length === 0 && lessons.length > 0 ? ['No grade changes.'] : [],
  ]
  return escapeControlChars(
    sections
      .filter((lines) => lines.length > 0)
      .map((lines) => lines.join('\n'))
      .join('\n\n'),
  )
}
