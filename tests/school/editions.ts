import type { LessonFolder } from '../../src/contract/lesson-folder.ts'
import type { Upload } from '../../src/contract/school-lessons.ts'
import { readUpload } from '../../src/school/lessons/read-upload.ts'
import type { Person, TestSchool } from './fixture.ts'

/** Publishes a folder to a class, in place of the proof. `path`: the start of the class's routes. */
export async function addEdition(test: TestSchool, by: Person, path: string, folder: LessonFolder): Promise<void> {
  const basedOn = test.school.course.lessons.has(folder.id) ? 0 : null
  const { id } = await test.json<Upload>(by, 'POST', `${path}/uploads`, { folder, basedOn })
  await skipProof(test, id, folder)
  await test.json(by, 'POST', `${path}/uploads/${id}/publication`, { basedOn })
}

/** Stores an upload of a folder without withheld checks as if the worker had proved it. */
export async function skipProof(test: TestSchool, id: string, folder: LessonFolder): Promise<void> {
  const { db, course } = test.school
  const lessons = [...course.lessons.values()]
  const corrects = course.lessons.has(folder.id) ? { hasGuards: true } : null
  const worlds = lessons.filter(({ world }) => world).map(({ lesson }) => lesson.id)
  const read = await readUpload({
    folder,
    course: course.folder,
    worlds,
    added: [],
    part: lessons[0]!.lesson.part,
    corrects,
  })
  if ('problems' in read) throw new Error(JSON.stringify(read.problems))
  const { loaded, built, shown, asEarlier } = read
  await db
    .updateTable('lesson_editions')
    .set({
      state: 'proved',
      built: JSON.stringify({ ...built, pointsMax: loaded.lesson.points }),
      shown: JSON.stringify(shown),
      as_earlier: JSON.stringify(asEarlier),
    })
    .where('id', '=', id)
    .execute()
}
