import { hash } from 'node:crypto'
import { toFileBytes, type Files } from '../../../src/contract/files.ts'
import type { Lesson } from '../../../src/contract/lesson.ts'

const digestsOf = (files: Files): Record<string, string> =>
  Object.fromEntries(
    Object.entries(files).map(([name, file]) => [name, hash('sha256', toFileBytes(file)).slice(0, 16)]),
  )

/** What an edition fixes of a lesson. Its text is left out, since a later release may render that differently. */
export const fixedIn = ({ id, title, summary, objectives, points, seeds, start, solution, checks }: Lesson) => ({
  ...{ id, title, summary, objectives, points, seeds },
  ...{ start: digestsOf(start), solution: digestsOf(solution), checks: digestsOf(checks) },
})
