import path from 'node:path'
import { UsageError } from '../../contract/usage-error.ts'
import { isInstalled } from '../../course/lesson/built-in.ts'
import { readCourse } from '../../course/lesson/course.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { editCourseFile } from './course-list.ts'

/** [K40] Makes the name that a course has on learning platforms permanent. Returns whether it changed course.yaml. */
export function recordCourseId(root: string, id: string): boolean {
  const course = readCourse(root)
  if (course.settings.id !== undefined || isInstalled(course.folder)) return false
  const file = path.join(course.folder, 'course.yaml')
  try {
    editCourseFile(course, (document) => {
      document.set('id', id)
      return true
    })
  } catch (error) {
    throw new UsageError(`${file} cannot be written (${getErrorMessage(error)}). Add this line to it:\n  id: ${id}`)
  }
  process.stderr.write(`Added the course's id to ${file}. Commit it, because learners' work is stored under it.\n`)
  return true
}
