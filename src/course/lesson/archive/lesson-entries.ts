import { isDeepStrictEqual } from 'node:util'
import { ARCHIVE, earlierEditionSchema, editionOfLesson } from '../../../contract/earlier-editions.ts'
import type { SourceProblem } from '../../../contract/lab.ts'
import type { EarlierEdition, LoadedLesson } from '../../../contract/lesson.ts'
import { UsageError } from '../../../contract/usage-error.ts'
import { DAMAGED_ARCHIVE } from '../earlier-editions.ts'
import { Archive, damagedArchiveError } from './archive.ts'
import type { EntryOfType } from './entries.ts'

/** Stores an edition's files in the archive, and returns the entry that refers to them. */
export const lessonEntry = (
  { contents }: Archive,
  { start, checks, asked, seeds, points, guards }: EarlierEdition,
): EntryOfType<'lesson'> => ({
  type: 'lesson',
  start: contents.putFiles(start),
  checks: contents.putFiles(checks),
  asked,
  seeds,
  points,
  guards,
})

/** The lesson as it is now: an edition for each variant. */
export const listCurrentEditions = (loaded: LoadedLesson): EarlierEdition[] =>
  (loaded.variants ?? [loaded]).map(({ lesson }) => editionOfLesson(lesson))

/**
 * [D14] The editions in the archive of a lesson's folder, latest first. `upTo`: the published edition in which a course
 * has a built-in lesson. It must not know later starters, which would change how its submissions are graded.
 */
export function archivedEditions(folder: string, problems: SourceProblem[], upTo?: number): EarlierEdition[] {
  try {
    const archive = Archive.ofLesson(folder)
    const { contents, file } = archive
    return archive
      .all('lesson')
      .filter(({ draft, edition = 0 }) => upTo === undefined || (!draft && edition <= upTo))
      .reverse()
      .map((entry) => {
        const files = { start: contents.getFiles(entry.start), checks: contents.getFiles(entry.checks) }
        const edition = earlierEditionSchema.safeParse({ ...entry, ...files }).data
        if (edition === undefined) throw damagedArchiveError(file, 'an edition is incomplete')
        return edition
      })
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    problems.push({ ...DAMAGED_ARCHIVE, file: ARCHIVE })
    return []
  }
}

/** The lesson's earlier editions: those of its earlier-editions.json, and the archived ones that are not current. */
export function collectEarlierEditions(loaded: LoadedLesson, archived: readonly EarlierEdition[]): EarlierEdition[] {
  const { earlier = [] } = loaded
  const known = [...earlier, ...listCurrentEditions(loaded)]
  return [...earlier, ...archived.filter((edition) => !known.some((other) => isDeepStrictEqual(edition, other)))]
}
