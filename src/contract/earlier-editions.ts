import * as z from 'zod/mini'
import { filesSchema } from './files.ts'
import type { EarlierEdition, Lesson } from './lesson.ts'

/** [D42] The file in a lesson's folder that `faultline archive` writes. */
export const ARCHIVE = 'editions.jsonl'
/** The one that `faultline new edition` writes, and its compressed form beside the lesson's images in a site. */
export const EARLIER_EDITIONS = 'earlier-editions.json'
export const SERVED_EDITIONS = 'earlier-editions.json.gz'

export const earlierEditionSchema = z.object({
  start: filesSchema,
  checks: z.record(z.string(), z.string()),
  asked: z.array(z.string()),
  seeds: z.array(z.int()),
  points: z.number(),
  guards: z.array(z.string()),
})

/** The latest edition comes first. */
export const earlierEditionsSchema = z.object({
  format: z.literal('faultline-lesson-editions'),
  version: z.literal(1),
  editions: z.array(earlierEditionSchema),
})

export const editionOfLesson = ({ start, checks, solution, seeds, points, guards = [] }: Lesson): EarlierEdition => ({
  start,
  checks,
  asked: Object.keys(solution),
  seeds,
  points,
  guards,
})

export const earlierEditionsText = (editions: readonly EarlierEdition[]): string =>
  `{"format": "faultline-lesson-editions", "version": 1, "editions": [\n${editions.map((one) => JSON.stringify(one)).join(',\n')}\n]}\n`

/** Returns the lesson with the starter, checks and scoring of an earlier edition. Its text stays the current one. */
export function applyEarlierEdition(lesson: Lesson, { asked, ...edition }: EarlierEdition): Lesson {
  return {
    ...lesson,
    ...edition,
    solution: Object.fromEntries(asked.map((path) => [path, lesson.solution[path] ?? ''])),
  }
}
