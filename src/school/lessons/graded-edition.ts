import type { Lesson } from '../../contract/lesson.ts'
import { withEngineOf1_1 } from '../../course/editions/editions-of-1-1.ts'
import { digest, type GradedLesson } from '../../grading/grader.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import { resolveLessonId, buildSyllabusEntry } from '../course/syllabus.ts'
import { courseDigest } from '../ops/served-course.ts'
import type { School } from '../school.ts'
import { withCoursePackages } from './packages.ts'
import type { BuiltEdition } from './tables.ts'

/** The whole school, and not a class's view of it. */
type Source = Pick<School, 'course' | 'syllabus'>

export type Position = Pick<Lesson, 'id' | 'part' | 'order'>

/** What an edition cannot decide about itself, because certificates depend on it. */
const OF_COURSE = [
  'added',
  'splitFrom',
  'movedCheck',
  'isFurther',
  'pathChanges',
  'testsOut',
  'isInShortCourse',
  'shortCourseTasks',
  'isOnCall',
  'skills',
  'isOptional',
] as const

/** [SC103] A correction stands in its course where the lesson stood. An added lesson counts towards no certificate. */
export function placeLessonInCourse({ course }: Source, lesson: Lesson, position: Position): Lesson {
  const original = course.lessons.get(position.id)?.lesson
  const own = { ...lesson, ...position, ...(course.title !== '' && { course: course.title }) }
  for (const key of OF_COURSE) delete own[key]
  if (original === undefined) return { ...own, isOptional: true }
  const kept = [...OF_COURSE, 'reports' as const].filter((key) => key in original)
  return { ...own, ...Object.fromEntries(kept.map((key) => [key, original[key]])) }
}

/** [SC107] The lesson of the course whose world serves an edition; undefined if it needs none, or that has gone. */
export function findWorldLesson(
  { course, syllabus }: Source,
  { worldOf }: Pick<BuiltEdition, 'worldOf'>,
): GradedLesson | undefined {
  const lender = worldOf === undefined ? undefined : course.lessons.get(resolveLessonId(syllabus, worldOf))
  return lender?.world ? lender : undefined
}

/** An edition as the grader takes it, with the school's withheld seeds. */
export function gradedEdition(
  school: Source,
  built: Omit<BuiltEdition, 'pointsMax'>,
  position: Position,
): GradedLesson {
  const { course } = school
  const [world, ofCourse] = [findWorldLesson(school, built)?.world ?? null, courseDigest(course)]
  const variants = built.variants.map(({ lesson, mistakes }): GradedLesson => {
    const { start, solution, checks, points, guards, editable, locked } = lesson
    const task = [start, solution, ...(editable ? [editable] : []), ...(locked ? [{ locked }] : [])]
    const seeds = [...new Set([...lesson.seeds, ...course.withheld.seeds])]
    return {
      lesson: placeLessonInCourse(school, withEngineOf1_1(lesson), position),
      seeds,
      world,
      mistakes,
      withPackages: (files, lab) => withCoursePackages(course, files, lab),
      digest: digest([ofCourse, position.id, ...task, checks, seeds, points, guards, built.worldOf]),
    }
  })
  const [first, solutions] = [variants[0]!, variants.map(({ lesson }) => lesson.solution)]
  return variants.length === 1 ? first : { ...first, mistakes: [...first.mistakes, ...solutions], variants }
}

/** The rules in grading.yaml hold for a correction too. */
export const entryOfEdition = (
  { course, syllabus }: Source,
  graded: GradedLesson,
  pointsMax: number,
): SyllabusEntry => ({
  ...buildSyllabusEntry(graded, course.withheld.policy(graded.lesson.id)),
  pointsMax,
  formerIds: syllabus.get(graded.lesson.id)?.formerIds ?? [],
})
