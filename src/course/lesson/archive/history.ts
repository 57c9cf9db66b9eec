import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { ARCHIVE, type Edition } from '../../../contract/edition.ts'
import type { LoadedLesson } from '../../../contract/lesson.ts'
import { BUILT_IN_LESSONS, type Course } from '../course.ts'
import { builtInEditions } from '../edition-folders.ts'
import { Archive } from './archive.ts'
import { unpackEdition } from './edition-entries.ts'
import { editionOf, hashTerms } from './edition-of.ts'
import { restoreArchive } from './restore.ts'

/** A lesson of a course. */
interface Place {
  id: string
  isBuiltIn: boolean
}

/**
 * [D42] The archive into which a course writes a lesson's editions. [D10] A built-in lesson brings an archive along, so
 * the course's has only what that lacks, such as another title.
 */
export function openArchive({ folder }: Course, { id, isBuiltIn }: Place, today: Edition): Archive {
  const archive = new Archive(
    isBuiltIn ? join(folder, 'editions', `${id.replace('/', '.')}.jsonl`) : join(folder, id, ARCHIVE),
  )
  restoreArchive(archive, folder, id, today)
  return archive
}

/**
 * The editions that a built-in lesson brings along. A course that keeps a published edition must not know later
 * starters, which would change how its submissions are graded.
 */
export function listBuiltInEditions(id: string, upTo: number): Edition[] {
  const archive = Archive.ofLesson(join(BUILT_IN_LESSONS, id))
  return archive
    .all('edition')
    .filter(({ draft, edition = 0 }) => !builtInEditions().isPublished(upTo) || (!draft && edition <= upTo))
    .map((entry) => unpackEdition(archive, entry))
}

/** [D14] The archived editions of a lesson, oldest first. Throws a UsageError if an archive is damaged. */
export function listArchivedEditions(course: Course, place: Place, today: Edition): Edition[] {
  const archive = openArchive(course, place, today)
  return [
    ...(place.isBuiltIn ? listBuiltInEditions(place.id, course.editionOf(place.id)) : []),
    ...archive.all('edition').map((entry) => unpackEdition(archive, entry)),
  ]
}

/** Gives each variant of a lesson its current edition, and the lesson's other editions. `world`: its world.ts. */
export function withHistory(
  loaded: LoadedLesson,
  world: string | null,
  read: (today: Edition) => Edition[],
): LoadedLesson {
  const variants = loaded.variants ?? [loaded]
  const fresh = variants.map(({ lesson }) => editionOf(lesson, world))
  const archived = read(fresh[0]!).reverse()
  // A sitting's edition keeps the id under which it was archived, because sittings name that.
  const currents = fresh.map((edition): Edition => {
    const { id, isUnnamed } = archived.find((one) => (one.sitting ? hashTerms(one) : one.id) === edition.id) ?? edition
    return { ...edition, id, ...(isUnnamed && { isUnnamed }) }
  })
  const earlier = archived.filter((one) => !currents.some((current) => isSameEdition(one, current)))
  const all = variants.map((one, i): LoadedLesson => {
    const current = currents[i]!
    const isArchived = archived.some((other) => isSameEdition(other, current))
    return { ...one, lesson: { ...one.lesson, edition: current.id }, current, isArchived, earlier }
  })
  return loaded.variants ? { ...loaded, ...all[0]!, variants: all } : all[0]!
}

const isSameEdition = (one: Edition, other: Edition): boolean =>
  one.id === other.id && isDeepStrictEqual([one.names, one.mails], [other.names, other.mails])
