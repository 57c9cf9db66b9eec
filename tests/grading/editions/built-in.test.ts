import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import type { Edition } from '../../../src/contract/edition.ts'
import { hashContent } from '../../../src/course/lesson/archive/contents.ts'
import { listBuiltInEditions } from '../../../src/course/lesson/archive/history.ts'
import { BUILT_IN_LESSONS, readCourse } from '../../../src/course/lesson/course.ts'
import { builtInEditions, folderInEdition } from '../../../src/course/lesson/edition-folders.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { formatUpdateCommands } from '../../../src/grading/editions/update-commands.ts'
import { planUpdates } from '../../../src/grading/editions/update.ts'

/** The addresses that release 1.1.0 gave to every edition in its archives, which include those of earlier releases. */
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
  expect(editions.digests.slice(0, RELEASED.digests.length)).toEqual(RELEASED.digests)
  expect(editions.incomplete()).toEqual([])
})

/** The address that release 1.1.0 gave to an edition. A sitting's also covered one of three methods of drawing. */
function addressesIn1_1(
  lesson: string,
  { start, checks, asked, seeds, points, guards, sitting, world }: Edition,
): string[] {
  if (sitting === undefined) return [hashContent({ start, checks, asked, seeds, points, guards })]
  const { minutes, tasks, count, every, pause, pass, budget, report, witness, services, ...later } = sitting
  const rules = { count, every, pause, pass, budget, report, witness, services }
  return [1, 2, 3].map((draw) =>
    hashContent({ lesson, minutes, rules: { ...rules, draw, ...later }, start, tasks, world }),
  )
}

it('[D14] [Z10] the archives have every starter, check and sitting that release 1.1.0 could grade', () => {
  const lost = Object.entries(RELEASED.lessons).flatMap(([id, addresses]) => {
    const kept = listBuiltInEditions(id, Infinity).flatMap((edition) => addressesIn1_1(id, edition))
    return addresses.filter((address) => !kept.includes(address)).map((address) => `${id} ${address}`)
  })
  expect(lost).toEqual([])
})

it('[D20] a course knows a built-in lesson’s starters only up to its own edition', () => {
  const counts = [1, 2, 3].map((upTo) => listBuiltInEditions('01-rest-apis/01-first-endpoint', upTo).length)
  expect(counts[0]).toBeLessThan(counts[2]!)
  expect(counts).toEqual(counts.toSorted())
})

it.each([1, 3])('[G80] in edition %i, the whole service counts too, with the locks of today', async (edition) => {
  const load = async (id: string) => (await loadLesson(folderInEdition(edition, id))).lesson
  expect((await load('02-one-to-many/10-cache')).editable).toContain('orders/catalogue.py')
  expect(await load('02-one-to-many/05-blocking-the-loop')).toMatchObject({
    editable: [],
    locked: ['orders/Dockerfile', 'orders/printer.py'],
  })
})
