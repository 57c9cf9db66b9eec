import { mkdir, readFile, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { getErrorMessage } from '../../lib/error-message.ts'
import { isJunkFile } from '../../contract/folder.ts'
import { tooLarge, type Selection } from '../../node/archive/entries.ts'
import { unpack } from '../../node/archive/unpack.ts'
import { unzip } from '../../node/archive/zip.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { UnusedInput } from './unused-inputs.ts'

export const MAX_DOWNLOAD_BYTES = 2000 * 1024 * 1024
const MAX_FILES = 200_000

const isInside = (name: string): boolean => name.split('/').every((part) => !/^\.{0,2}$|\0|^[a-z]:$/i.test(part))

/** Unpacks the archive of a whole class into a new folder. Returns the entries that were not written. */
export async function unpackDownload(file: string, place: string, folder: string): Promise<UnusedInput[]> {
  const unused: UnusedInput[] = []
  const leave = (name: string, why: string): void => {
    unused.push({ place: `${place}/${name}`, why })
  }
  let [bytes, files] = [0, 0]
  const selection: Selection = {
    maxBytes: MAX_DOWNLOAD_BYTES,
    skipped: (name) => leave(name, 'it is a link, not a file'),
    wants(name, size) {
      if ((bytes += size) > MAX_DOWNLOAD_BYTES) throw tooLarge(MAX_DOWNLOAD_BYTES)
      if (++files > MAX_FILES) throw new Error(`it contains more than ${MAX_FILES} files`)
      if (!isInside(name)) leave(name, 'its path points outside the folder')
      return isInside(name) && !name.split('/').some(isJunkFile)
    },
  }
  const entries = await readFile(file)
    .then((content) => unpack(content, path.basename(file), selection))
    .catch((error: unknown) => {
      throw new UsageError(
        `${place} cannot be unpacked: ${getErrorMessage(error)}. Download it again, or unpack it yourself and pass the folder.`,
      )
    })
  await mkdir(folder, { recursive: true })
  for (const { name, bytes: content } of entries) {
    const target = path.join(folder, name)
    await mkdir(path.dirname(target), { recursive: true })
      .then(() => writeFile(target, content, { flag: 'wx' }))
      .catch((error: NodeJS.ErrnoException) => {
        if (error.code === 'ENOSPC') throw new UsageError(`${place} cannot be unpacked: the disk of ${folder} is full.`)
        leave(name, `no file with this name can be written here (${error.code})`)
      })
  }
  return unused
}

/** Lists the names at the top of a zip without unpacking it; none if it is not a readable zip. */
export async function listZipTopLevel(file: string): Promise<string[]> {
  const names = new Set<string>()
  const wants = (name: string): boolean => {
    names.add(name.split('/')[0]!)
    return false
  }
  // The problem is reported when the file is read as a learner's upload.
  await readFile(file)
    .then((bytes) => unzip(bytes, { wants }))
    .catch(() => {})
  return [...names].filter((name) => !isJunkFile(name))
}
