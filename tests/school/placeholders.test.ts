import { expect, it } from 'vitest'
import { newLessonFiles } from '../../src/authoring/skeleton.ts'
import type { Upload } from '../../src/contract/school-lessons.ts'
import { skipProof } from './editions.ts'
import { useSchool } from './fixture.ts'
import { smallClass } from './grades.ts'
import { helloFolder } from './lesson-folders.ts'

const test = useSchool()
const UNFINISHED = helloFolder(newLessonFiles('Hello'))

it('[D77] a lesson with a placeholder is not uploaded, and not published if it was uploaded earlier', async () => {
  const { instructor, path } = await smallClass(test)
  const upload = (folder = UNFINISHED) =>
    test.json<Upload>(instructor, 'POST', `${path}/uploads`, { folder, basedOn: null })
  const refusal = /^422 .*lesson\.md:3: .*is a placeholder/
  await expect(upload()).rejects.toThrow(refusal)

  const { id } = await upload(helloFolder())
  const stored = test.school.db.updateTable('lesson_editions').where('id', '=', id)
  await stored.set({ folder: JSON.stringify(UNFINISHED) }).execute()
  await skipProof(test, id, UNFINISHED)
  const publishing = test.json(instructor, 'POST', `${path}/uploads/${id}/publication`, { basedOn: null })
  await expect(publishing).rejects.toThrow(refusal)
})
