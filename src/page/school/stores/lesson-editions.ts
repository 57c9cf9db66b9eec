import type { LessonFolder, PublishedEdition } from '../../../contract/lesson-folder.ts'
import type { EditionFolder } from '../../../contract/school-lessons.ts'
import type { SchoolClient } from '../../shared/stores/school/client.ts'

/** [SC105] Returns the folder of a lesson as a class has it now. Rejects with a message for the user. */
export async function editionToCorrect(
  school: SchoolClient,
  classId: string,
  lesson: string,
): Promise<{ folder: LessonFolder; published: PublishedEdition }> {
  const path = [classId, 'lessons', ...lesson.split('/'), 'folder'].map(encodeURIComponent).join('/')
  const { folder, edition } = await school.request<EditionFolder>('GET', `/api/classes/${path}`)
  return { folder, published: { classId, lesson, edition } }
}
