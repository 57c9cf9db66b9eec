import type { Lesson } from '../../contract/lesson.ts'

/** The titles and skills that a course's certificates name, whether they are signed or of self-study. */

/** As many as a certificate has room for. */
const MAX_SKILLS = 8
/** A course with this many parts is described better by their titles than by a few objectives. */
const MANY_PARTS = 4

/** Faultline's own course has no title in its course.yaml. It is recognised by these lessons, so that a copy of it is named too. */
const OWN_COURSE = { title: 'Python Microservices', lessons: ['01-rest-apis/01-first-endpoint', '08-capstone/04-exam'] }

/** Returns '' for any other course. */
export const findBuiltInTitle = (lessons: readonly Pick<Lesson, 'id'>[]): string =>
  OWN_COURSE.lessons.every((own) => lessons.some(({ id }) => id === own)) ? OWN_COURSE.title : ''

/** Stands in for the title of a course that has none. */
export const WHOLE_COURSE = 'The whole course'

export const examTitle = (course: string, exam: string): string => (course === '' ? exam : `${course}: ${exam}`)

/** The first objectives of each lesson. If there are too many lessons, some from all over the list. */
export function pickSkills(lessons: readonly Pick<Lesson, 'objectives'>[]): string[] {
  const each = Math.max(1, Math.floor(MAX_SKILLS / lessons.length))
  const all = [...new Set(lessons.flatMap(({ objectives }) => objectives.slice(0, each)))]
  if (all.length <= MAX_SKILLS) return all
  return Array.from({ length: MAX_SKILLS }, (_, i) => all[Math.round((i * (all.length - 1)) / (MAX_SKILLS - 1))]!)
}

export type DescribedLesson = Pick<Lesson, 'objectives' | 'part' | 'skills'> & { isSitting?: boolean }

/** [A26] The skills that the course names for these lessons, or else a summary of the lessons. */
export function skillsOfCourse(lessons: readonly DescribedLesson[]): string[] {
  const named = listNamedSkills(lessons)
  return named.length > 0 ? named : summariseLessons(lessons)
}

export const listNamedSkills = (lessons: readonly Pick<Lesson, 'skills'>[]): string[] => [
  ...new Set(lessons.flatMap(({ skills = [] }) => skills)),
]

/** The titles of their parts, or some of their objectives. */
export function summariseLessons(lessons: readonly DescribedLesson[]): string[] {
  // A part that consists mostly of drills and exams tests skills, and its title names none.
  const teaching = [...Map.groupBy(lessons, ({ part }) => part.id).values()].filter(
    (own) => 2 * own.filter(({ isSitting }) => isSitting).length <= own.length,
  )
  return teaching.length >= MANY_PARTS ? teaching.map((own) => own[0]!.part.title) : pickSkills(lessons)
}
