import type { FileViews, Mount, ProcessInput } from '../../contract/process.ts'
import { sameBytes } from '../../lib/bytes.ts'
import { isWithin, type Disk, type Entry } from '../../shell/system/disk.ts'
import { usableMode, type PersistedFiles } from '../filesystem.ts'

/**
 * Each Python program has its own copy of the container's files. These functions keep it in step with the container's
 * disk, by comparing both with the listing at which they last agreed. The files of volumes go through the kernel's
 * inputs and outputs instead.
 */
export type Listing = ReadonlyMap<string, Entry>

export const isMounted = (path: string, mounts: readonly Mount[] = []): boolean =>
  mounts.some(({ target }) => isWithin(path, target))

/** The disk as a new program finds it, without the files of volumes. */
export const toPersistedFiles = (entries: Listing, mounts?: readonly Mount[]): PersistedFiles =>
  [...entries]
    .filter(([path, { kind }]) => path !== '/' && (kind === 'folder' || !isMounted(path, mounts)))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([path, entry]) => [
      path,
      entry.kind === 'file' ? entry.bytes : null,
      { mode: entry.mode, mtime: entry.mtime, ...(entry.kind === 'link' ? { target: entry.target } : {}) },
    ])

export const viewListing = (entries: Listing): FileViews =>
  new Map([...entries].flatMap(([path, entry]) => (entry.kind === 'file' ? [[path, entry.bytes]] : [])))

/** The listing of a program's files. What is as it is in `before` is the same object. */
export function buildListing(left: PersistedFiles, before: Listing = new Map()): Listing {
  return new Map(
    left.map(([path, bytes, { mode, mtime, target } = { mode: 0o755, mtime: 0 }]): [string, Entry] => {
      const old = before.get(path)
      const keepsMode = old !== undefined && usableMode(old.mode, old.kind === 'folder') === mode
      const common = { mode: keepsMode ? old.mode : mode, mtime }
      if (target !== undefined)
        return [path, old?.kind === 'link' && old.target === target ? old : { kind: 'link', target, ...common }]
      if (bytes === null) return [path, old?.kind === 'folder' && keepsMode ? old : { kind: 'folder', ...common }]
      if (old?.kind !== 'file' || !sameBytes(old.bytes, bytes)) return [path, { kind: 'file', bytes, ...common }]
      return [path, keepsMode && old.mtime === mtime ? old : { ...old, ...common }]
    }),
  )
}

/** Applies what a program has changed between two listings. */
export function applyChanges(disk: Disk, before: Listing, after: Listing, mounts?: readonly Mount[]): void {
  for (const path of before.keys())
    if (!after.has(path) && path !== '/' && !isMounted(path, mounts)) disk.place(path, null)
  for (const [path, entry] of after) if (before.get(path) !== entry) disk.place(path, entry)
}

/** The inputs that bring a program's files up to date, and its listing after them. */
export function computeFileUpdates(before: Listing, disk: Disk): { inputs: ProcessInput[]; listing: Listing } {
  const inputs: ProcessInput[] = []
  const listing = new Map(before)
  for (const [path, { kind }] of before) {
    if (kind !== 'file' || disk.entries.get(path)?.kind === 'file') continue
    inputs.push({ kind: 'file', path, bytes: null })
    listing.delete(path)
  }
  for (const [path, entry] of disk.entries) {
    const old = before.get(path)
    if (entry.kind !== 'file' || (old && (old.kind !== 'file' || old.bytes === entry.bytes))) continue
    inputs.push({ kind: 'file', path, bytes: entry.bytes })
    listing.set(path, entry)
  }
  return { inputs, listing }
}
