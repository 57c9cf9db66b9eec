import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { isArchiveName } from '../../node/archive/entries.ts'
import { unpack } from '../../node/archive/unpack.ts'
import { MAX_DOWNLOAD_BYTES, unpackDownload } from './download.ts'

export const CLASS_RULES_FILE = 'faultline-class.json'
/** The folder with the submissions that count. */
export const COUNTED = 'counted'

/** `place`: how messages name the folder, which may be temporary. */
export interface SchoolDownload {
  folder: string
  place: string
}

/** Returns the folder in an archive that has a class's rules. A damaged archive is reported when it is read as a class. */
async function findInArchive(file: string): Promise<string | undefined> {
  let found: string | undefined
  const wants = (name: string): boolean => {
    if (path.posix.basename(name) === CLASS_RULES_FILE && /^([^./][^/]*\/)?[^/]+$/.test(name))
      found = path.dirname(name)
    return false
  }
  await readFile(file)
    .then((bytes) => unpack(bytes, path.basename(file), { wants, skipped: () => {}, maxBytes: MAX_DOWNLOAD_BYTES }))
    .catch(() => {})
  return found
}

/** [GR17] Finds a school's download of all work in the archive, its folder or its `counted/`. An archive goes into `scratch`. */
export async function openSchoolDownload(place: string, scratch: string): Promise<SchoolDownload | undefined> {
  const folder = path.basename(path.resolve(place)) === COUNTED ? path.join(place, '..') : place
  if (existsSync(path.join(folder, CLASS_RULES_FILE))) return { folder, place: folder }
  const inner = isArchiveName(place) ? await findInArchive(place) : undefined
  if (inner === undefined) return undefined
  await unpackDownload(place, place, scratch)
  return { folder: path.join(scratch, inner), place: path.join(place, inner) }
}
