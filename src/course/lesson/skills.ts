import type { Lesson } from '../../contract/lesson.ts'
import type { NameReader } from './name-reader.ts'
import type { CourseSettings } from './schema.ts'

/** The skills that course.yaml names, each with the ids of the lessons that teach it. */
export type CourseSkills = [skill: string, lessons: ReadonlySet<string>][]

/** [A26] A mistake is reported, and its name is left out. */
export const resolveSkills = ({ skills = {} }: CourseSettings, { setOf }: NameReader): CourseSkills =>
  Object.entries(skills).map(([skill, names]) => [skill, setOf(names, 'skills', skill)])

export function skillsOfLesson(all: CourseSkills, { id }: Lesson): Pick<Lesson, 'skills'> {
  const skills = all.filter(([, lessons]) => lessons.has(id)).map(([skill]) => skill)
  return skills.length > 0 ? { skills } : {}
}
