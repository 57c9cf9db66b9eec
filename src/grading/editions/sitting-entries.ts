import { damagedArchive, newerArchive, type Archive } from '../../course/lesson/archive/archive.ts'
import type { EntryOf } from '../../course/lesson/archive/entries.ts'
import { DRAWS } from '../../course/sitting/draw-tasks.ts'
import { editionSchema, type Edition } from './edition.ts'

/** `course` and `faultline`: the versions with which the edition was first published. */
export interface Archived {
  id: string
  course: string
  faultline: string
  edition: Edition
}

type Store = Pick<Archive, 'file' | 'contents'>
type Packed = Pick<EntryOf<'sitting'>, 'id' | 'course' | 'faultline' | 'start' | 'tasks'>

/** Stores an edition's files and tasks, and returns it with their addresses. */
export function pack({ contents }: Store, { id, course, faultline, edition }: Archived): Packed {
  const { lesson, start, tasks, ...rest } = edition
  const stored = { start: contents.putFiles(start), tasks: tasks.map((task) => contents.put(task)) }
  return { id, ...{ lesson }, course, faultline, ...rest, ...stored }
}

export function unpack({ file, contents }: Store, { id, course, faultline, start, tasks, ...rest }: Packed): Archived {
  const stored = { start: contents.getFiles(start), tasks: tasks.map((task) => contents.get(task)) }
  const edition = editionSchema.safeParse({ ...rest, ...stored }).data
  if (edition === undefined) throw damagedArchive(file, `the edition ${id} is incomplete`)
  if (!Object.hasOwn(DRAWS, edition.rules.draw)) throw newerArchive(file)
  return { id, course, faultline, edition }
}

export const sittingEntry = (archive: Archive, archived: Archived): EntryOf<'sitting'> => ({
  type: 'sitting',
  ...pack(archive, archived),
})

/** [Z10] The editions in the archive of a drill or an exam, oldest first. */
export const sittingsIn = (archive: Archive): Archived[] =>
  archive.all('sitting').map((entry) => unpack(archive, entry))
