import { readdir, readFile, stat } from 'node:fs/promises'
import path from 'node:path'
import { toFileContent, type Files } from '../../contract/files.ts'
import { isClutter, isJunkFile, type FolderReading } from '../../contract/folder.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { FolderIntake } from '../../contract/folder-intake.ts'
import { isArchiveName } from '../../node/archive/entries.ts'
import { filesInArchive } from '../../node/archive/read.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { filesInFolder } from '../../node/read-folder.ts'
import { stripFileExtension } from './owner-from-file-name.ts'
import type { Upload } from './uploads.ts'
import { withUtf16Decoded } from './utf16-sources.ts'

/** Files that a learner has submitted together: an archive, a folder, or some single files. */
export interface Bundle extends FolderReading {
  upload: Upload
  place: string
  /** Names that may tell the lesson, the most specific first. */
  names: string[]
  /** Why it cannot be read, as a clause about "it"; '' if it can. */
  problem: string
  /** How messages name one of its files. */
  placeOf(file: string): string
  /** Where one of its files is on disk. For an archive, that is the archive. */
  pathOf(file: string): string
}

/** Reads one learner's uploads to one download. */
export async function* readBundles(uploads: readonly Upload[]): AsyncGenerator<Bundle> {
  for (const upload of uploads) {
    if (upload.isFolder) yield* inFolder(upload)
    else if (isArchiveName(upload.original)) yield await archiveAt(upload, upload.path, upload.place, upload.original)
  }
  for (const together of setsOf(uploads.filter(({ isFolder, original }) => !isFolder && !isArchiveName(original)))) {
    yield await singleFiles(together)
  }
}

/** Canvas and Moodle deliver the files of one submission side by side. A name that comes again begins the next one. */
function setsOf(uploads: readonly Upload[]): Upload[][] {
  const sets: Upload[][] = []
  for (const upload of uploads.toSorted((a, b) => Number(a.attachment ?? 0) - Number(b.attachment ?? 0))) {
    const last = sets.at(-1)
    const belongs = last?.every(
      ({ original, isMarkedLate }) => original !== upload.original && isMarkedLate === upload.isMarkedLate,
    )
    if (last && belongs && upload.owner.platform !== '') last.push(upload)
    else sets.push([upload])
  }
  return sets
}

function singleFiles(uploads: readonly Upload[]): Promise<Bundle> {
  const upload = uploads.find(({ original }) => original.endsWith('.py')) ?? uploads[0]!
  const named = (file: string): Upload => uploads.find(({ original }) => original === file) ?? upload
  const about = { upload, place: upload.place, names: [stripFileExtension(upload.original)] }
  return read({ ...about, placeOf: (file) => named(file).place, pathOf: (file) => named(file).path }, async () => {
    const intake = new FolderIntake()
    for (const { original, path: file } of uploads) {
      const { size } = await stat(file)
      if (intake.takes(original, size))
        intake.add(original, toFileContent(await readFile(file)), size, (words) => new UsageError(words))
    }
    return intake.reading()
  })
}

/** Each archive at the top of a learner's folder is a submission of its own, and so is the rest. */
async function* inFolder(upload: Upload): AsyncGenerator<Bundle> {
  const entries = await readdir(upload.path, { withFileTypes: true })
  const archives = entries
    .filter((entry) => entry.isFile() && isArchiveName(entry.name) && !isJunkFile(entry.name))
    .map(({ name }) => name)
    .sort()
  const pathOf = (file: string): string => path.join(upload.path, file)
  const placeOf = (file: string): string => path.join(upload.place, file)
  for (const name of archives) yield await archiveAt(upload, pathOf(name), placeOf(name), name, upload.original)
  const rest = await read({ upload, place: upload.place, names: [upload.original], placeOf, pathOf }, () =>
    filesInFolder(upload.path, archives.map(pathOf), isClutter).catch((error: unknown) => {
      throw error instanceof UsageError
        ? new UsageError(error.message.slice(upload.path.length + 1).replace(/\.$/, ''))
        : error
    }),
  )
  if (archives.length === 0 || rest.problem !== '' || Object.keys(rest.files).length + rest.left.length > 0) yield rest
}

function archiveAt(upload: Upload, file: string, place: string, name: string, ...outer: string[]): Promise<Bundle> {
  const about = {
    upload,
    place,
    names: [stripFileExtension(name), ...outer],
    placeOf: (one: string) => `${place}/${one}`,
    pathOf: () => file,
  }
  return read(about, async () => filesInArchive(await readFile(file), name))
}

/** Opens an archive among the files of a bundle. */
export function openNestedArchive(outer: Bundle, file: string, bytes: Uint8Array): Promise<Bundle> {
  const place = outer.placeOf(file)
  const [name = '', ...folders] = file.split('/').reverse()
  const names = [stripFileExtension(name), ...folders, ...outer.names]
  const about = {
    upload: outer.upload,
    place,
    names,
    placeOf: (one: string) => `${place}/${one}`,
    pathOf: () => outer.pathOf(file),
  }
  return read(about, () => filesInArchive(bytes, name))
}

const MAX_ENVIRONMENTS = 100
const ENVIRONMENT = ['bin/', 'Scripts/', 'lib64', 'include/', 'Include/']

/** Leaves out what virtual environments have besides their packages. One may share its folder with the work. */
function withoutEnvironments({ files, left }: FolderReading): FolderReading {
  const scripts = Object.keys(files)
    .filter((name) => path.posix.basename(name) === 'pyvenv.cfg')
    .slice(0, MAX_ENVIRONMENTS)
    .flatMap((name) => [name, ...ENVIRONMENT.map((folder) => name.replace(/pyvenv\.cfg$/, folder))])
  const isKept = (name: string): boolean => !scripts.some((start) => name.startsWith(start))
  return {
    files: Object.fromEntries(Object.entries(files).filter(([name]) => isKept(name))),
    left: left.filter((one) => isKept(one.path)),
  }
}

/** One unreadable submission must not stop the grading of the others. */
async function read(
  about: Omit<Bundle, keyof FolderReading | 'problem'>,
  reader: () => Promise<FolderReading>,
): Promise<Bundle> {
  try {
    const { files, left } = withoutEnvironments(await reader())
    return { ...about, files: withUtf16Decoded(files), left, problem: '' }
  } catch (error) {
    const files: Files = {}
    if (error instanceof UsageError) return { ...about, files, left: [], problem: `it ${error.message}` }
    if ((error as NodeJS.ErrnoException).code === undefined) throw error
    return {
      ...about,
      files,
      left: [],
      problem: `it cannot be read: ${(error as NodeJS.ErrnoException).code ?? getErrorMessage(error)}`,
    }
  }
}
