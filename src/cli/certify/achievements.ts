import type { Lesson } from '../../contract/lesson.ts'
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

/** As many as a certificate has room for. */
const MOST_SKILLS = 8
/** A course with this many parts is described better by their titles than by a few objectives. */
const MANY_PARTS = 4

/** Faultline's own course has no title in its course.yaml. It is recognised by these lessons, so that a copy of it is named too. */
const OWN_COURSE = { title: 'Python Microservices', lessons: ['01-rest-apis/01-first-endpoint', '08-capstone/04-exam'] }

export function courseTitleOf(lessons: readonly Lesson[]): string {
  const isOwn = OWN_COURSE.lessons.every((own) => lessons.some(({ id }) => id === own))
  return lessons[0]?.course ?? (isOwn ? OWN_COURSE.title : '')
}

/** The first objectives of each lesson. If there are too many lessons, some from all over the list. */
function skillsOf(lessons: readonly Lesson[]): string[] {
  const each = Math.max(1, Math.floor(MOST_SKILLS / lessons.length))
  const all = [...new Set(lessons.flatMap(({ objectives }) => objectives.slice(0, each)))]
  if (all.length <= MOST_SKILLS) return all
  return Array.from({ length: MOST_SKILLS }, (_, i) => all[Math.round((i * (all.length - 1)) / (MOST_SKILLS - 1))]!)
}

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
  const whole = achievement('course', course || 'The whole course', lessons, `Completed every lesson of ${ofCourse}.`)
  // A part that consists mostly of drills and exams tests skills, and its title names none.
  const teaching = parts.filter(
    (part) => 2 * part.lessons.filter(({ sitting }) => sitting).length <= part.lessons.length,
  )
  if (teaching.length >= MANY_PARTS) whole.skills = teaching.map(({ name }) => name)
  const exams = lessons
    .filter(({ sitting }) => sitting?.badge)
    .map((exam) => {
      const [id, name] = [exam.id.replace('/', '-'), course === '' ? exam.title : `${course}: ${exam.title}`]
      return { ...achievement(id, name, [exam], `Passed “${exam.title}” in ${ofCourse}.`), isExam: true }
    })
  return [...parts, ...(parts.length > 1 ? [whole] : []), ...exams]
}
