import { readProject, type Project, type ReadProjectOptions } from '../../node/read-folder.ts'
import { watchFolder } from '../../node/watch.ts'

/** Milliseconds to wait for further changes before the folder is read. */
const QUIET = 120

/**
 * Reads the project again whenever its folder changes, and reports the new project, or the error if it cannot be read.
 * Readings are sequential; a change during one starts another. Changes to files that the command itself writes are
 * ignored.
 */
export function watchProject(
  dir: string,
  reading: ReadProjectOptions,
  changed: (project: Project) => void,
  broken: (error: unknown) => void,
): { close(): void } {
  let busy = false
  let again = false
  const read = async (): Promise<void> => {
    if (busy) {
      again = true
      return
    }
    busy = true
    try {
      changed(await readProject(dir, reading))
    } catch (error) {
      broken(error)
    }
    busy = false
    if (again) {
      again = false
      await read()
    }
  }
  return { close: watchFolder(dir, QUIET, () => void read(), broken, reading.own) }
}
