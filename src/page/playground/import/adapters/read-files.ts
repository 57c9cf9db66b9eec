import { toFileContent } from '../../../../contract/files.ts'
import type { FolderReading } from '../../../../contract/folder.ts'
import { formatThousands } from '../../../../contract/limits.ts'
import { FolderIntake } from '../../../../contract/folder-intake.ts'
import type { ImportWatcher } from '../stores/import.ts'
import { Unreadable, type Entry, type Listing } from './listing.ts'

const MB = 1024 * 1024
/** Browsers open six connections to a host. */
const AT_ONCE = 6
/** Source: https://github.com/git-lfs/git-lfs/blob/main/docs/spec.md */
const LFS_POINTER = /^version https:\/\/git-lfs\.github\.com\/spec\/v1\r?\n(.*\r?\n)*oid sha256:/
const MAX_LFS_POINTER_BYTES = 1024

/** [PG10] Reads a project's files, unless their sizes and their number already show that it is too large. */
export async function readFiles(
  entries: readonly Entry[],
  { origin, limits }: Pick<Listing, 'origin' | 'limits'>,
  watcher: ImportWatcher,
): Promise<FolderReading> {
  const refuse = (words: string): Error => new Error(`The project in ${origin} ${words}. ${limits.advice}`)
  const intake = new FolderIntake()
  const wanted = entries.filter(({ path, size }) => intake.takes(path, size))
  const bytes = wanted.reduce((sum, { size }) => sum + size, 0)
  if (wanted.length > limits.files)
    throw refuse(`has ${formatThousands(wanted.length)} files, and the limit is ${formatThousands(limits.files)}`)
  if (bytes > limits.bytes)
    throw refuse(`has ${formatThousands(Math.ceil(bytes / MB))} MB of files, and the limit is ${limits.bytes / MB} MB`)

  const failure = new AbortController()
  const signal = AbortSignal.any([watcher.signal, failure.signal])
  async function take({ path, size, read }: Entry): Promise<void> {
    try {
      const content = toFileContent(await read(signal))
      if (typeof content === 'string' && size < MAX_LFS_POINTER_BYTES && LFS_POINTER.test(content))
        intake.leave(path, 'stored with Git LFS; to get it, clone the repository and import that folder')
      else intake.add(path, content, size, refuse)
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error
      intake.leave(path, error.message)
    }
  }
  const queue = wanted.toReversed()
  let done = 0
  async function work(): Promise<void> {
    for (let entry = queue.pop(); entry !== undefined; entry = queue.pop()) {
      signal.throwIfAborted()
      await take(entry)
      if (!signal.aborted) watcher.progress(++done, wanted.length)
    }
  }
  watcher.progress(0, wanted.length)
  await Promise.all(Array.from({ length: AT_ONCE }, work)).finally(() => failure.abort())
  return intake.reading()
}
