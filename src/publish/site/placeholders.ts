import path from 'node:path'
import { findPlaceholders } from '../../authoring/placeholders.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { Course } from '../../course/lesson/course.ts'
import { readTextFile } from '../../course/lesson/lesson-folders.ts'

/** [D77] The placeholders in course.yaml, and in the parts and lessons that the course publishes. */
export function findCoursePlaceholders({ folder, lessons }: Course): SourceProblem[] {
  const ofLessons = lessons.flatMap(({ part, folder: own }) => [part.module ?? [], path.join(own, 'lesson.md')].flat())
  const files = new Set([path.join(folder, 'course.yaml'), ...ofLessons])
  return [...files].flatMap((file) => findPlaceholders(file, readTextFile(file) ?? ''))
}
