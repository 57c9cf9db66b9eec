import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { UsageError } from '../../../contract/usage-error.ts'
import { megabytes, sha256 } from '../../../node/system/files.ts'
import { CONTENTS, INCOMPLETE, isUnpacked, type Contents, type Part } from './contents.ts'

const HOUR = 3_600_000
/** The folder of another version is deleted once it has not been used for this long. */
const UNUSED = 30 * 24 * HOUR

/**
 * [G27] Makes sure that a part of the package in `root` is unpacked, and returns the folder that has it. That is in
 * `cache`, or among the temporary files if the cache is read-only or full. Installations of one version share it.
 */
export async function unpackedFolder(root: string, part: Part, cache: string, temp = os.tmpdir()): Promise<string> {
  // An autograder's package is not compressed, because it starts in a new container each time.
  if (!fs.existsSync(path.join(root, CONTENTS))) return root
  const contents = fs.readFileSync(path.join(root, CONTENTS), 'utf8')
  const files = (JSON.parse(contents) as Contents)[part]
  const version = sha256(contents).slice(0, 16)
  const shared = path.join(temp, `faultline-${process.getuid?.() ?? 'user'}`)
  const [inCache, inTemp] = [path.join(cache, 'unpacked', version), path.join(shared, version)]

  const isWhole = (folder: string): boolean => files.every((file) => isUnpacked(file, folder))
  if (isWhole(inCache)) return inUse(inCache)
  if (isPrivate(shared) && isWhole(inTemp)) return inUse(inTemp)

  const { unpack } = await import('./unpack.ts')
  const size = megabytes(files.reduce((sum, file) => sum + file.size, 0))
  const reasons: string[] = []
  for (const folder of [inCache, inTemp]) {
    try {
      if (folder === inTemp) makePrivate(shared)
      fs.mkdirSync(folder, { recursive: true })
      if (process.stderr.isTTY) process.stderr.write(`  Unpacking the ${part} into ${folder} (${size}, once) ...\n`)
      removeUnused(folder)
      await unpack(root, files, folder)
      return inUse(folder)
    } catch (error) {
      if (error instanceof UsageError) throw error
      reasons.push(`\n  ${folder}: ${getErrorMessage(error).replace(/, \w+( '.*)?$/, '')}`)
    }
  }
  throw new UsageError(
    `the ${part} could not be unpacked.${reasons.join('')}\n` +
      `It needs ${size}. Free some space, or set XDG_CACHE_HOME to a folder that you can write to.`,
  )
}

/** Notes that the folder is in use, and returns its real path, by which Node's permissions go. */
function inUse(folder: string): string {
  const now = new Date()
  ifAllowed(() => fs.utimesSync(folder, now, now))
  return fs.realpathSync(folder)
}

/** The temporary folder belongs to everybody, so another user could have put programs there under our name. */
function isPrivate(folder: string): boolean {
  try {
    const stat = fs.lstatSync(folder)
    // On Windows, each user has a temporary folder of their own.
    return stat.isDirectory() && (!process.getuid || (stat.uid === process.getuid() && (stat.mode & 0o077) === 0))
  } catch {
    return false
  }
}

function makePrivate(folder: string): void {
  fs.mkdirSync(folder, { recursive: true, mode: 0o700 })
  if (!isPrivate(folder)) throw new Error(`other users have access to ${folder}`)
}

/** Deletes the folders of versions that are no longer used, and the files that killed processes were writing. */
function removeUnused(folder: string): void {
  const removeOlder = (parent: string, age: number): void => {
    for (const entry of fs.readdirSync(parent).map((name) => path.join(parent, name))) {
      if (entry !== folder && fs.statSync(entry).mtimeMs < Date.now() - age) fs.rmSync(entry, { recursive: true })
    }
  }
  ifAllowed(() => removeOlder(path.dirname(folder), UNUSED))
  ifAllowed(() => removeOlder(path.join(folder, INCOMPLETE), HOUR))
}

/** Housekeeping must not stop a command. The cache may be read-only, and other processes tidy it too. */
function ifAllowed(chore: () => void): void {
  try {
    chore()
  } catch {
    /* It is left undone. */
  }
}
