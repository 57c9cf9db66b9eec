import { selectCoreLessons, listCourseEditions } from '../../contract/course-editions.ts'
import type { Lesson } from '../../contract/lesson.ts'
import {
  findBuiltInTitle,
  examTitle,
  pickSkills,
  skillsOfCourse,
  WHOLE_COURSE,
} from '../../course/certify/titles-and-skills.ts'
import { asciiSlug } from '../../course/lesson/slug.ts'

/** What a badge is awarded for: a part, the whole course, its core path, or an exam. */
export interface Achievement {
  id: string
  name: string
  description: string
  /** The course's title; '' if it has none. */
  course: string
  skills: string[]
  isExam: boolean
  isCorePath?: true
  lessons: Pick<Lesson, 'id' | 'title' | 'minutes' | 'sitting'>[]
}

export const getCourseTitle = (lessons: readonly Lesson[]): string => lessons[0]?.course ?? findBuiltInTitle(lessons)

/** `edition`: the one whose core path counts. */
export function listAchievements(
  course: string,
  lessons: readonly Lesson[],
  url: string,
  edition = listCourseEditions(lessons)[0] ?? '',
): Achievement[] {
  const ofCourse = course === '' ? 'the course' : `the course “${course}”`
  const achievement = (id: string, name: string, own: readonly Lesson[], description: string): Achievement => ({
    id: [url, 'achievements', asciiSlug(course), id].filter((step) => step !== '').join('/'),
    name,
    description,
    course,
    skills: pickSkills(own),
    isExam: false,
    lessons: [...own],
  })
  const parts = [...Map.groupBy(lessons, ({ part }) => part.id).values()].map((own) => {
    const { id, title } = own[0]!.part
    return achievement(id, title, own, `Completed every lesson of “${title}”, a part of ${ofCourse}.`)
  })
  const whole = achievement('course', course || WHOLE_COURSE, lessons, `Completed every lesson of ${ofCourse}.`)
  const skillsIn = (own: readonly Lesson[]): string[] =>
    skillsOfCourse(own.map((lesson) => ({ ...lesson, isSitting: lesson.sitting !== undefined })))
  whole.skills = skillsIn(lessons)
  const core = selectCoreLessons(lessons, edition)
  const corePath: Achievement = {
    // The underscore keeps it apart from the id of any part that course.yaml makes.
    ...achievement('core_path', 'The core path', core, `Completed every lesson on the core path of ${ofCourse}.`),
    skills: skillsIn(core),
    isCorePath: true,
  }
  const hasCore = core.length > 0 && core.length < lessons.length
  const exams = lessons
    .filter(({ sitting }) => sitting?.badge)
    .map((exam) => {
      const [id, name] = [exam.id.replace('/', '-'), examTitle(course, exam.title)]
      return { ...achievement(id, name, [exam], `Passed “${exam.title}” in ${ofCourse}.`), isExam: true }
    })
  return [...parts, ...(parts.length > 1 ? [whole] : []), ...(hasCore ? [corePath] : []), ...exams]
}

/** Whether a revoked badge for `part` stands in the way of `whole`. The core path has only some lessons of a part. */
export function isWithin({ lessons }: Achievement, whole: Achievement): boolean {
  const isShared = (lesson: { id: string }): boolean => whole.lessons.some(({ id }) => id === lesson.id)
  return whole.isCorePath ? lessons.some(isShared) : lessons.every(isShared)
}
