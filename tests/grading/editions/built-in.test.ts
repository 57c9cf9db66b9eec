import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { Archive } from '../../../src/course/lesson/archive/archive.ts'
import { hashContent } from '../../../src/course/lesson/archive/contents.ts'
import { archivedEditions } from '../../../src/course/lesson/archive/lesson-entries.ts'
import { BUILT_IN_LESSONS, readCourse } from '../../../src/course/lesson/course.ts'
import { builtInEditions } from '../../../src/course/lesson/edition-folders.ts'
import { formatUpdateCommands } from '../../../src/grading/editions/update-commands.ts'
import { listArchivedEditions } from '../../../src/grading/editions/sitting-entries.ts'
import { planUpdates } from '../../../src/grading/editions/update.ts'

/** The addresses of what release 1.0.0 read from its archives, and of its own lessons. Never edit this file. */
const RELEASED = JSON.parse(fs.readFileSync(path.join(import.meta.dirname, 'released/built-in.json'), 'utf8')) as {
  digests: string[]
  lessons: Record<string, string[]>
}

it('[D42] every built-in lesson and template is archived as it is now', { timeout: 120_000 }, async () => {
  const course = readCourse(BUILT_IN_LESSONS)
  const commands = formatUpdateCommands(course, await planUpdates(course))
  if (commands !== '') expect.fail(`An edit is not archived. Run this, and commit the result:\n${commands}\n`)
})

it('[D20] the archives restore every published edition', () => {
  const editions = builtInEditions()
  expect(editions.digests.slice(0, 2)).toEqual(RELEASED.digests)
  expect(editions.incomplete()).toEqual([])
})

it('[D14] [Z10] the archives have every starter, check and sitting that release 1.0.0 could grade', () => {
  const lost = Object.entries(RELEASED.lessons).flatMap(([id, addresses]) => {
    const folder = path.join(BUILT_IN_LESSONS, id)
    const kept = [...archivedEditions(folder, []), ...listArchivedEditions(Archive.ofLesson(folder))].map(hashContent)
    return addresses.filter((address) => !kept.includes(address)).map((address) => `${id} ${address}`)
  })
  expect(lost).toEqual([])
})
