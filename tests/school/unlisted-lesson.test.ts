import { expect, it, onTestFinished, vi } from 'vitest'
import { readSchoolCourse } from '../../src/school/school.ts'
import { course, lesson } from '../cli/course.ts'
import { tempFolder } from '../tools/temp.ts'

it('[D9] a school warns of a lesson that course.yaml does not name', async () => {
  const folder = tempFolder({
    ...course(lesson(), lesson()),
    'lessons/course.yaml': 'parts:\n  - part: 01-part\n    lessons: [01-part/01-hello]\n',
  })
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  onTestFinished(() => write.mockRestore())
  const { lessons } = await readSchoolCourse(folder)
  expect([...lessons.keys()]).toEqual(['01-part/01-hello'])
  expect(write.mock.calls.join()).toMatch(/course\.yaml:2.*your lesson 01-part\/02-hello is not in any part/)
})
