import { editionSchema, type Edition } from '../../../contract/edition.ts'
import { damagedArchiveError, type Archive } from './archive.ts'
import type { EntryOfType } from './entries.ts'

/** Stores an edition's files and tasks in the archive, and returns the entry that refers to them. */
export function packEdition({ contents }: Archive, edition: Edition): EntryOfType<'edition'> {
  const { start, checks, world, sitting, mails, ...rest } = editionSchema.parse(edition)
  return {
    type: 'edition',
    ...rest,
    start: contents.putFiles(start),
    checks: contents.putFiles(checks),
    ...(world && { world: contents.put(world) }),
    ...(sitting && { sitting: { ...sitting, tasks: sitting.tasks.map((task) => contents.put(task)) } }),
    ...(mails && { mails: contents.put(mails) }),
  }
}

export function unpackEdition({ contents, file }: Archive, entry: EntryOfType<'edition'>): Edition {
  const { start, checks, world, sitting, mails } = entry
  const edition = editionSchema.safeParse({
    ...entry,
    start: contents.getFiles(start),
    checks: contents.getFiles(checks),
    world: world === undefined ? null : contents.get(world),
    ...(sitting && { sitting: { ...sitting, tasks: sitting.tasks.map((task) => contents.get(task)) } }),
    ...(mails && { mails: contents.get(mails) }),
  }).data
  if (edition === undefined) throw damagedArchiveError(file, `the edition ${entry.id} is incomplete`)
  return edition
}
