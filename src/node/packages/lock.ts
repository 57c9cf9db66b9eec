import { readFile, rename, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { decodeText } from '../../contract/decode-text.ts'
import { PACKAGE_LOCK } from '../../contract/packages.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { isInstalled } from '../../course/lesson/built-in.ts'
import { findDamagedLine, Lock } from '../../lab/packages/lock.ts'
import { getErrorMessage } from '../../lib/error-message.ts'

/**
 * The folder in which a lock is read and written, or the text of one that must not change. Without either, packages are
 * chosen again each time.
 */
export type LockSource = string | { text: string } | null

async function readIfPresent(file: string): Promise<string> {
  try {
    return decodeText(await readFile(file))
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return ''
    throw new UsageError(
      `${file} cannot be read: ${getErrorMessage(error)}. Make it readable, or delete it to choose the versions again.`,
    )
  }
}

/** The lock of a project on this machine. */
export class ProjectLock extends Lock {
  readonly #file: string | null

  private constructor(file: string | null, text: string) {
    super(text)
    const damaged = findDamagedLine(text)
    if (damaged > 0)
      throw new UsageError(
        `${file ?? PACKAGE_LOCK}:${damaged}: this line is damaged. Restore the file, or delete it to choose the versions again.`,
      )
    this.#file = file
  }

  static async read(source: LockSource): Promise<ProjectLock> {
    if (typeof source !== 'string') return new ProjectLock(null, source?.text ?? '')
    const file = path.join(source, PACKAGE_LOCK)
    return new ProjectLock(file, await readIfPresent(file))
  }

  /** Returns an error message if the folder cannot be written. */
  async save(): Promise<string | null> {
    if (!this.isChanged || this.#file === null || isInstalled(this.#file)) return null
    this.isChanged = false
    const draft = `${this.#file}.${process.pid}.faultline-tmp`
    try {
      await writeFile(draft, this.text())
      await rename(draft, this.#file)
      return null
    } catch (error) {
      return `${this.#file} cannot be written, so another machine may get different versions: ${getErrorMessage(error)}`
    }
  }
}
