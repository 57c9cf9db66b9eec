import fs from 'node:fs'
import path from 'node:path'
import { isFile } from '../course/lesson/lesson-folders.ts'
import { UsageError } from '../contract/usage-error.ts'
import { didYouMean, findLesson, findPart, openCourse, toLessonLocation, type LessonLocation } from './find-lessons.ts'

const FORM = 'Pass a lesson (lessons/NN-part/NN-lesson), or a folder of lessons.'

/** Finds the lessons that an argument of `check` stands for: a lesson, a part or a whole course. */
export function resolveLessons(given: string): LessonLocation[] {
  if (isFile(given)) throw new UsageError(`${given} is a file. Pass the lesson's folder: ${path.dirname(given)}`)
  const lesson = findLesson(given)
  if (lesson !== null) return [lesson]
  if (!fs.existsSync(given)) {
    const ofPart = findPart(given)
    if (ofPart.length > 0) return ofPart
    throw new UsageError(`${given}: there is no such folder. ${didYouMean(given)}${FORM}`)
  }
  const course = openCourse(given, 'problems')
  const found =
    course.lessons.length > 0 ? course.lessons.map((one) => toLessonLocation(course, one)) : lessonsOfFolder(given)
  if (found.length === 0) throw new UsageError(noLesson(given))
  return found
}

/** A part's folder stands for the lessons in it, whichever part they are listed in. */
const lessonsOfFolder = (part: string): LessonLocation[] =>
  fs
    .globSync('*/lesson.md', { cwd: part })
    .map((file) => path.dirname(file))
    .sort()
    .flatMap((name) => findLesson(path.join(part, name)) ?? [])

function noLesson(dir: string): string {
  if (isFile(path.join(dir, 'compose.yaml')) || isFile(path.join(dir, 'template.yaml')))
    return `${dir} is a project, not a lesson: it has no lesson.md. Use: npx faultline test ${dir}`
  return (
    `${dir} contains no lesson: neither it nor a folder PART/LESSON in it has a lesson.md. ${FORM} ` +
    'docs/teaching/AUTHORING.md explains how to write one.'
  )
}
