import { statSync, watch, type FSWatcher } from 'node:fs'
import path from 'node:path'
import { isIgnoredName } from '../contract/folder.ts'

/** Milliseconds between two checks whether the path still leads to the watched folder. */
const LOOK_EVERY = 1000

/**
 * Calls `changed` when something in a project's folder has changed and no other change has followed for `quiet` ms,
 * because editors write in several steps. Ignores the files in `own`. Returns a function that stops watching.
 */
export function watchFolder(
  dir: string,
  quiet: number,
  changed: () => void,
  broken: (error: unknown) => void,
  own: readonly string[] = [],
): () => void {
  const passed = new Set(own.map((file) => path.resolve(file)))
  let timer: NodeJS.Timeout | null = null
  const soon = (): void => {
    if (timer) clearTimeout(timer)
    timer = setTimeout(changed, quiet)
  }
  const begin = (): FSWatcher =>
    watch(dir, { recursive: true }, (_event, name) => {
      if (name === null || !(name.split(path.sep).some(isIgnoredName) || passed.has(path.resolve(dir, name)))) soon()
    }).on('error', broken)

  let seen = inodeOf(dir)
  let watcher: FSWatcher | null = begin()
  // If a folder is moved or replaced, its watcher no longer sees changes at this path.
  const looking = setInterval(() => {
    const now = inodeOf(dir)
    if (now === seen) return
    watcher?.close()
    try {
      watcher = now === null ? null : begin()
      seen = now
    } catch {
      /* The folder has disappeared again. The next check will notice. */
    }
    soon()
  }, LOOK_EVERY)
  return () => {
    clearInterval(looking)
    if (timer) clearTimeout(timer)
    watcher?.close()
  }
}

const inodeOf = (dir: string): bigint | null => statSync(dir, { throwIfNoEntry: false, bigint: true })?.ino ?? null
