import type { Lesson } from '../../contract/lesson.ts'
import { builtInTitleOf, examTitle, skillsOf, skillsOfCourse, WHOLE_COURSE } from '../../course/certify/subjects.ts'
import { slug } from '../../course/lesson/slug.ts'

/** What a badge is awarded for: a part, the whole course, or an exam. */
export interface Achievement {
  id: string
  name: string
  description: string
  /** The course's title; '' if it has none. */
  course: string
  skills: string[]
  isExam: boolean
  lessons: Pick<Lesson, 'id' | 'title' | 'minutes' | 'sitting'>[]
}

export const courseTitleOf = (lessons: readonly Lesson[]): string => lessons[0]?.course ?? builtInTitleOf(lessons)

export function achievementsOf(course: string, lessons: readonly Lesson[], url: string): Achievement[] {
  const ofCourse = course === '' ? 'the course' : `the course “${course}”`
  const achievement = (id: string, name: string, own: readonly Lesson[], description: string): Achievement => ({
    id: [url, 'achievements', slug(course), id].filter((step) => step !== '').join('/'),
    name,
    description,
    course,
    skills: skillsOf(own),
    isExam: false,
    lessons: [...own],
  })
  const parts = [...Map.groupBy(lessons, ({ part }) => part.id).values()].map((own) => {
    const { id, title } = own[0]!.part
    return achievement(id, title, own, `Completed every lesson of “${title}”, a part of ${ofCourse}.`)
  })
  const whole = achievement('course', course || WHOLE_COURSE, lessons, `Completed every lesson of ${ofCourse}.`)
  whole.skills = skillsOfCourse(lessons.map((lesson) => ({ ...lesson, isSitting: lesson.sitting !== undefined })))
  const exams = lessons
    .filter(({ sitting }) => sitting?.badge)
    .map((exam) => {
      const [id, name] = [exam.id.replace('/', '-'), examTitle(course, exam.title)]
      return { ...achievement(id, name, [exam], `Passed “${exam.title}” in ${ofCourse}.`), isExam: true }
    })
  return [...parts, ...(parts.length > 1 ? [whole] : []), ...exams]
}
