import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { toFileContent } from '../../contract/files.ts'
import { isClutter, isFolderPath, type FolderReading } from '../../contract/folder.ts'
import { LIMITS } from '../../contract/limits.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { FolderIntake } from '../../contract/folder-intake.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { tooLarge, type Selection } from './entries.ts'
import { unpack } from './unpack.ts'

/** The most bytes to unpack. A lab accepts fewer. */
const MAX_UNPACKED_BYTES = 4 * LIMITS.folderBytes

const isIgnored = (name: string): boolean => name.split('/').some(isClutter)

/** Learners name folders after assignments, such as "HW 1: Orders", which not every system allows. */
const withPortableFolders = (name: string): string => name.replace(/^.*\//s, (folders) => folders.replaceAll(':', '_'))

/**
 * Reads the files of a project from an archive. Throws a UsageError whose message is worded to follow the file's name.
 */
export async function filesInArchive(bytes: Uint8Array, fileName: string): Promise<FolderReading> {
  const intake = new FolderIntake()
  let size = 0
  const selection: Selection = {
    maxBytes: MAX_UNPACKED_BYTES,
    skipped: (name) => {
      if (!isIgnored(name)) intake.leave(name, 'it is a link, not a file')
    },
    wants(name, entrySize) {
      if (isIgnored(name)) return false
      const isValid = isFolderPath(withPortableFolders(name))
      if (!isValid) intake.leave(name, 'its path points outside the folder, or is not valid on every system')
      if (!isValid || !intake.takes(name, entrySize)) return false
      // A small zip may unpack to any number of zeros.
      if ((size += entrySize) > MAX_UNPACKED_BYTES) throw tooLarge(MAX_UNPACKED_BYTES)
      return true
    },
  }
  const entries = await unpack(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length), fileName, selection).catch(
    (error: unknown) => {
      throw new UsageError(`cannot be unpacked: ${getErrorMessage(error)}`)
    },
  )
  for (const { name, bytes: content } of entries)
    intake.add(withPortableFolders(name), toFileContent(content), content.length, (words) => new UsageError(words))
  return intake.reading()
}

/** Reads a project from an archive on disk, without the folder that holds all of its files. */
export async function readArchive(file: string): Promise<FolderReading> {
  const { files, left } = await filesInArchive(await readFile(file), path.basename(file)).catch((error: unknown) => {
    throw new UsageError(`${file} ${getErrorMessage(error)}. Download the project again, or pass its folder.`)
  })
  const names = Object.keys(files)
  const [top = ''] = names.map((name) => name.slice(0, name.indexOf('/') + 1))
  const below = names.every((name) => name.startsWith(top)) ? top.length : 0
  return { files: Object.fromEntries(names.map((name) => [name.slice(below), files[name]!])), left }
}
