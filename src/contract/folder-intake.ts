import type { FileContent } from './files.ts'
import type { FolderReading, LeftOut } from './folder.ts'
import { formatThousands, LIMITS } from './limits.ts'

const MB = 1024 * 1024
const LIMIT = `${LIMITS.folderBytes / MB} MB`

/** The messages about a folder or zip that is too large for a lab. */
export const TOO_MANY_FILES_MESSAGE = `contains more than ${formatThousands(LIMITS.folderFiles)} files, which is the limit for a lab`

/**
 * Selects a folder's files for a lab. Too much text is an error. Other files may not be needed by the services at all,
 * so the largest of them are left out.
 */
export class FolderIntake {
  readonly #files = new Map<string, { file: FileContent; size: number }>()
  readonly #left: LeftOut[] = []
  #size = 0

  /** Whether a file of this size is worth reading. */
  takes(path: string, size: number): boolean {
    if (size > LIMITS.folderBytes) this.leaveLarge(path, size)
    return size <= LIMITS.folderBytes
  }

  leaveLarge(path: string, size: number): void {
    this.leave(path, `it is ${Math.ceil(size / MB)} MB, and a lab accepts ${LIMIT} of files in total`)
  }

  leave(path: string, why: string): void {
    this.#left.push({ path, why })
  }

  /**
   * Adds a file. If there are too many files or too much text, throws the error that `refuse` makes from the message.
   */
  add(path: string, file: FileContent, size: number, refuse: (words: string) => Error): void {
    this.#files.set(path, { file, size })
    this.#size += size
    if (this.#files.size > LIMITS.folderFiles) throw refuse(TOO_MANY_FILES_MESSAGE)
    while (this.#size > LIMITS.folderBytes) {
      const [largest] = [...this.#files]
        .filter(([, one]) => typeof one.file === 'object')
        .sort(([, a], [, b]) => b.size - a.size)
      if (largest === undefined)
        throw refuse(`contains more than ${LIMIT} of text (reached at ${path}), which is the limit for a lab`)
      const [name, found] = largest
      this.#files.delete(name)
      this.#size -= found.size
      this.leaveLarge(name, found.size)
    }
  }

  reading(): FolderReading {
    const entries = [...this.#files].sort(([a], [b]) => (a < b ? -1 : 1))
    return { files: Object.fromEntries(entries.map(([path, { file }]) => [path, file])), left: this.#left }
  }
}
