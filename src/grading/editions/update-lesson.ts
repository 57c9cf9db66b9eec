import { isSameEntry, type Archive } from '../../course/lesson/archive/archive.ts'
import { hashContent } from '../../course/lesson/archive/contents.ts'
import type { Entry } from '../../course/lesson/archive/entries.ts'
import { listCurrentEditions, lessonEntry } from '../../course/lesson/archive/lesson-entries.ts'
import type { LessonOnDisk } from '../../course/lesson/load.ts'
import { isSitting } from '../../course/sitting/plan.ts'
import { currentEdition } from './edition.ts'
import { sittingEntry, type ArchivedEdition } from './sitting-entries.ts'
import { createUnstagedFilter } from './unstaged-entries.ts'

export type Versions = Pick<ArchivedEdition, 'course' | 'faultline'>

/** The entries for a lesson as it is now, in the archive's order. `versions` is asked only for a new sitting. */
export async function currentEntries(
  archive: Archive,
  loaded: LessonOnDisk,
  versions: () => Promise<Versions>,
): Promise<Entry[]> {
  if (!isSitting(loaded.lesson))
    return listCurrentEditions(loaded)
      .map((edition) => lessonEntry(archive, edition))
      .reverse()
  const edition = await currentEdition(loaded.lesson, loaded.folder)
  const id = hashContent(edition)
  const known = archive.all('sitting').find((entry) => entry.id === id)
  return [known ?? sittingEntry(archive, { id, ...(await versions()), edition })]
}

/** Adds entries as drafts. They replace the drafts that were never staged, since nobody else can have had those. */
export function addDrafts(archive: Archive, current: readonly Entry[]): void {
  const isUnstaged = createUnstagedFilter(archive)
  archive.remove(
    (entry) => entry.draft === true && !current.some((one) => isSameEntry(one, entry)) && isUnstaged(entry),
  )
  for (const entry of current) archive.add({ ...entry, draft: true })
}
