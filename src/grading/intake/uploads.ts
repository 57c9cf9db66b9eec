import { lstat, readdir } from 'node:fs/promises'
import path from 'node:path'
import { isIgnoredName, isJunkFile } from '../../contract/folder.ts'
import { COMPOSE_FILES } from '../../lab/compose/compose-files.ts'
import { isArchiveName } from '../../node/archive/entries.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { listZipTopLevel, unpackDownload } from './download.ts'
import type { LessonNames } from './lesson-names.ts'
import {
  formatOwnerLabel,
  parseUploadName,
  NUMBERED,
  stripFileExtension,
  type ParsedUploadName,
} from './owner-from-file-name.ts'
import type { UnusedInput } from './unused-inputs.ts'

/** A folder with the uploads of many learners: the class itself, or a platform's download of one assignment in it. */
interface Download {
  path: string
  /** How messages name it. For an archive this is not its path, which is temporary. */
  place: string
  /** Its name, which may tell the lesson; '' for the class itself. */
  name: string
  /** The time of the archive that it was unpacked from, in ms. The files in it then have no times of their own. */
  archivedAt?: number
}

/** A file or folder that belongs to one learner. */
export interface Upload extends ParsedUploadName {
  path: string
  place: string
  isFolder: boolean
  download: Download
}

export interface Search {
  lessons: LessonNames
  /** The top folders of the lessons' projects, such as orders. */
  projectFolders: ReadonlySet<string>
  /** An empty folder for unpacked downloads. */
  scratch: string
  /** The command's own files and folders, which may lie among the submissions. */
  own: readonly string[]
}

/** What instructors and their tools keep beside the submissions. */
const NOTES = /^\.|(?<!\.py)\.(txt|md|html?|csv|tsv|xlsx?|ods|ya?ml|log)$/i
const MAX_DEPTH = 3

/** Finds the uploads in a folder or an archive, and in the downloads that it contains. */
export async function findUploads(
  place: string,
  search: Search,
): Promise<{ uploads: Upload[]; unused: UnusedInput[] }> {
  const uploads: Upload[] = []
  const unused: UnusedInput[] = []
  const own = new Set(search.own.map((file) => path.resolve(file)))
  let unpacked = 0

  async function open(download: Download, isFolder: boolean, depth: number): Promise<void> {
    if (isFolder) return visit(download, depth)
    const folder = path.join(search.scratch, String(++unpacked))
    unused.push(...(await unpackDownload(download.path, download.place, folder)))
    const archivedAt = download.archivedAt ?? Math.floor((await lstat(download.path)).mtimeMs)
    return visit({ ...download, path: folder, archivedAt }, depth, true)
  }

  async function visit(download: Download, depth: number, isUnpacked = false): Promise<void> {
    const entries = (await readdir(download.path, { withFileTypes: true }))
      .filter(({ name }) => !isJunkFile(name) && !isIgnoredName(name) && !own.has(path.resolve(download.path, name)))
      .sort((a, b) => (a.name < b.name ? -1 : 1))
    for (const entry of entries) {
      const isFolder = entry.isDirectory()
      const at = { path: path.join(download.path, entry.name), place: path.join(download.place, entry.name) }
      const naming = parseUploadName(entry.name, isFolder)
      const isNamedByHand = naming.owner.platform === ''
      const name = naming.owner.name
      if (!isFolder && !entry.isFile()) unused.push({ place: at.place, why: 'it is a link. Replace it with a copy' })
      else if (isFolder && (await isFromSchool(at.path, search))) {
        const original = entry.name.normalize()
        uploads.push({ ...at, owner: { platform: '', name: original, number: '' }, original, isFolder, download })
      } else if (isNamedByHand && (isFolder ? name.startsWith('.') : NOTES.test(entry.name))) {
        unused.push({ place: at.place, why: 'it is not a submission' })
      } else if (
        isNamedByHand &&
        depth < MAX_DEPTH &&
        (await isDownload(at.path, name, isFolder, isUnpacked && entries.length === 1, search))
      ) {
        // A folder that only wraps an archive's content is still the same download.
        const isWrapper = isUnpacked && entries.length === 1 && search.lessons.within(name).length === 0
        await open({ ...download, ...at, name: isWrapper ? download.name : name }, isFolder, depth + 1)
      } else {
        const owner = isNamedByHand ? { ...naming.owner, name: search.lessons.learnerIn(name) } : naming.owner
        uploads.push({ ...naming, ...at, owner, isFolder, download })
      }
    }
  }

  const found = await lstat(`${place}${path.sep}`)
    .catch(() => lstat(place))
    .catch(() => null)
  if (!found || !(found.isDirectory() || isArchiveName(place))) {
    throw new UsageError(
      `${place} is neither a folder nor an archive. Pass the platform's download, or a folder with a folder or a file for each learner.`,
    )
  }
  await open({ path: place, place, name: '' }, found.isDirectory(), 0)
  return { uploads, unused }
}

/**
 * [GR11] Whether this is a learner's folder from a school: NAME (NUMBER)/PART/LESSON. Learners choose their names there,
 * so nothing else is read into them.
 */
async function isFromSchool(folder: string, { lessons }: Search): Promise<boolean> {
  if (!NUMBERED.test(path.basename(folder))) return false
  // A folder that cannot be read is reported with its submission.
  return (await readdir(folder).catch(() => [])).some((name) => lessons.isPart(name))
}

/** Whether a folder or zip holds the uploads of a class, and not the work of one learner. */
async function isDownload(
  file: string,
  name: string,
  isFolder: boolean,
  isAlone: boolean,
  { lessons, projectFolders }: Search,
): Promise<boolean> {
  if (!isFolder && !/\.zip$/i.test(file)) return false
  const inside = (isFolder ? await readdir(file) : await listZipTopLevel(file)).filter((one) => !isJunkFile(one))
  const isWork = (one: string): boolean =>
    [...COMPOSE_FILES, 'record.json', '.git'].includes(one) ||
    projectFolders.has(one) ||
    lessons.exactly(stripFileExtension(one)).length > 0 ||
    /^(main|app)\.py$|^sitting.*\.json$/i.test(one)
  if (inside.length === 0 || inside.some(isWork)) return false
  if (isAlone || /(?<![a-z])submissions/i.test(name) || lessons.exactly(name).length > 0) return true
  const owners = new Set(
    inside
      .map((one) => parseUploadName(one, false).owner)
      .filter(({ platform }) => platform !== '')
      .map(formatOwnerLabel),
  )
  // Moodle calls a download COURSE-Title-4711.
  return owners.size > 1 || (owners.size === 1 && (lessons.within(name).length > 0 || /-.+-\d+$/.test(name)))
}
