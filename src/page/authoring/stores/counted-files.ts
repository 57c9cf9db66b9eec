import { withLocked } from '../../../authoring/editing/edit-text.ts'
import { isLockedBy } from '../../../contract/locked-files.ts'
import { readFrontmatter } from '../../../course/lesson/frontmatter.ts'

/** What a lesson.md locks, or null if it cannot be read. `lockable`: the service's files that the solution leaves alone. */
export function readLocks(text: string, lockable: readonly string[]): readonly string[] | null {
  const { data } = readFrontmatter(text, 'lesson.md', [])
  return data && (data.editable === 'solution' ? lockable : (data.locked ?? []))
}

/** [AU20] Returns the lesson.md with one file locked or unlocked. The other files of a locked folder stay locked. */
export function toggleLock(text: string, lockable: readonly string[], path: string): string {
  const locks = readLocks(text, lockable) ?? []
  if (!locks.some((entry) => isLockedBy(path, entry))) return withLocked(text, [...locks, path])
  const without = (entry: string): string[] =>
    isLockedBy(path, entry) ? lockable.filter((one) => one !== path && isLockedBy(one, entry)) : [entry]
  return withLocked(text, locks.flatMap(without))
}
