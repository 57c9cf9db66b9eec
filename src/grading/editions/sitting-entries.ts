import { damagedArchiveError, newerArchiveError, type Archive } from '../../course/lesson/archive/archive.ts'
import type { EntryOfType } from '../../course/lesson/archive/entries.ts'
import { DRAWS } from '../../course/sitting/draw-tasks.ts'
import { editionSchema, type Edition } from './edition.ts'

/** `course` and `faultline`: the versions with which the edition was first published. */
export interface ArchivedEdition {
  id: string
  course: string
  faultline: string
  edition: Edition
}

type Store = Pick<Archive, 'file' | 'contents'>
type Packed = Pick<EntryOfType<'sitting'>, 'id' | 'course' | 'faultline' | 'start' | 'tasks'>

/** Stores an edition's files and tasks, and returns it with their addresses. */
export function packEdition({ contents }: Store, { id, course, faultline, edition }: ArchivedEdition): Packed {
  const { lesson, start, tasks, ...rest } = edition
  const stored = { start: contents.putFiles(start), tasks: tasks.map((task) => contents.put(task)) }
  return { id, ...{ lesson }, course, faultline, ...rest, ...stored }
}

export function unpackEdition(
  { file, contents }: Store,
  { id, course, faultline, start, tasks, ...rest }: Packed,
): ArchivedEdition {
  const stored = { start: contents.getFiles(start), tasks: tasks.map((task) => contents.get(task)) }
  const edition = editionSchema.safeParse({ ...rest, ...stored }).data
  if (edition === undefined) throw damagedArchiveError(file, `the edition ${id} is incomplete`)
  if (!Object.hasOwn(DRAWS, edition.rules.draw)) throw newerArchiveError(file)
  return { id, course, faultline, edition }
}

export const sittingEntry = (archive: Archive, archived: ArchivedEdition): EntryOfType<'sitting'> => ({
  type: 'sitting',
  ...packEdition(archive, archived),
})

/** [Z10] The editions in the archive of a drill or an exam, oldest first. */
export const listArchivedEditions = (archive: Archive): ArchivedEdition[] =>
  archive.all('sitting').map((entry) => unpackEdition(archive, entry))
