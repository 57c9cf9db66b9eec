import { chmod, lstat, mkdir, readFile, realpath, rename, rm, rmdir, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { toFileBytes, toFileContent, isSameContent, type FileContent } from '../../contract/files.ts'
import { isFolderPath, toTemporaryName } from '../../contract/folder.ts'
import { getErrorMessage } from '../../lib/error-message.ts'

/**
 * Writes a file of a folder, or deletes it if `content` is null, but only if the file's content is still `before`
 * (null: no file). Returns whether it was. Never writes outside the folder, not even through a symbolic link, and never
 * partially: the complete new file replaces the old one.
 */
export async function writeInFolder(
  dir: string,
  name: string,
  content: FileContent | null,
  before: FileContent | null,
): Promise<boolean> {
  if (!isFolderPath(name)) throw new Error(`${name} is not a file name that the page may write.`)
  const file = await placeOf(dir, name)
  const now = await contentThere(file, name)
  if (before === null && typeof now === 'object' && now !== null)
    throw new Error(`${name} already exists and is not a text file, so it was not changed. Choose another name.`)
  if (!isSameContent(now, before)) return false
  try {
    if (content === null) await remove(dir, name)
    else await replace(file, toFileBytes(content))
  } catch (error) {
    throw new Error(refusal(name, error), { cause: error })
  }
  return true
}

const READ_ONLY = ['EACCES', 'EPERM', 'EROFS', 'EBUSY']

function refusal(name: string, error: unknown): string {
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  if (READ_ONLY.includes(code))
    return `${name} cannot be written: it or its folder is read-only, or another program is using it.`
  return code === 'ENOSPC' || code === 'EDQUOT'
    ? `The disk is full: ${name} was not written.`
    : `${name} could not be written: ${getErrorMessage(error)}`
}

/** Resolves a file name. Links are followed only if they stay inside the folder. */
async function placeOf(dir: string, name: string): Promise<string> {
  const root = await realpath(dir)
  const parts = name.split('/')
  let place = root
  for (const [i, part] of parts.entries()) {
    const next = path.join(place, part)
    const stat = await lstat(next).catch(() => null)
    if (stat === null) return path.join(place, ...parts.slice(i))
    const here = parts.slice(0, i + 1).join('/')
    place = stat.isSymbolicLink() ? await realpath(next).catch(() => '') : next
    if (!place.startsWith(`${root}${path.sep}`))
      throw new Error(`${here} is a symbolic link out of the folder, so nothing is written there.`)
    if (i + 1 < parts.length && !(await lstat(place)).isDirectory())
      throw new Error(`${here} is a file, so nothing is written inside it.`)
  }
  return place
}

async function contentThere(file: string, name: string): Promise<FileContent | null> {
  const stat = await lstat(file).catch(() => null)
  if (stat === null) return null
  if (!stat.isFile()) throw new Error(`${name} is a folder, so it was not changed.`)
  return toFileContent(await readFile(file))
}

/** Also removes the folders that this leaves empty, since the page knows only files. */
async function remove(dir: string, name: string): Promise<void> {
  await rm(path.join(dir, name), { force: true })
  try {
    for (let parent = path.dirname(name); parent !== '.'; parent = path.dirname(parent))
      await rmdir(path.join(dir, parent))
  } catch {
    /* This folder has other files. */
  }
}

async function replace(file: string, bytes: Uint8Array): Promise<void> {
  await mkdir(path.dirname(file), { recursive: true })
  const next = path.join(path.dirname(file), toTemporaryName(path.basename(file)))
  try {
    // A link of this name would be followed.
    await rm(next, { force: true })
    await writeFile(next, bytes, { flag: 'wx' })
    const mode = (await lstat(file).catch(() => null))?.mode
    if (mode !== undefined) await chmod(next, mode & 0o777)
    await rename(next, file)
  } catch (error) {
    await rm(next, { force: true })
    throw error
  }
}
