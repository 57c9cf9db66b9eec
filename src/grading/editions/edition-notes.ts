import type { Archive } from '../../course/lesson/archive/archive.ts'
import type { Entry } from '../../course/lesson/archive/entries.ts'
import type { NumberedEditions } from '../../course/lesson/archive/numbered-editions.ts'
import { digestOfFiles, readSources } from '../../course/lesson/archive/source-folders.ts'
import { createUnstagedFilter } from './unstaged-entries.ts'

const isOpenNote = (entry: Entry): boolean => entry.type === 'note' && entry.edition === undefined

/** What the next edition changes in a folder, in its authors' words. */
export const listUnreleasedNotes = (archive: Archive): string[] =>
  archive
    .all('note')
    .filter(isOpenNote)
    .map(({ text }) => text)

interface Noting {
  message: string | undefined
  /** Whether to take the message even if the folder is as it was last archived. */
  rewords: boolean
}

/** [D20] Records whether a folder differs from its last release. Returns whether instructors have yet to be told how. */
export function recordEdit(editions: NumberedEditions, folder: string, { message, rewords }: Noting): boolean {
  const archive = editions.archiveOf(folder)
  const published = editions.digests.length
  const digest = digestOfFiles(readSources(editions.root, folder))
  if (digest === digestOfFiles(editions.sourcesOf(published, folder))) {
    archive.remove((entry) => entry.type === 'edit' || isOpenNote(entry))
    return false
  }
  const edit = { type: 'edit', digest: digest.slice(0, 16) } as const
  if (message !== undefined && (rewords || !archive.has(edit))) {
    const isUnstaged = createUnstagedFilter(archive)
    archive.remove((entry) => isOpenNote(entry) && entry['text'] !== message && isUnstaged(entry))
    archive.add({ type: 'note', text: message })
  }
  archive.remove((entry) => entry.type === 'edit' && entry.digest !== edit.digest)
  archive.add(edit)
  return editions.releaseOf(published, folder) !== undefined && listUnreleasedNotes(archive).length === 0
}
