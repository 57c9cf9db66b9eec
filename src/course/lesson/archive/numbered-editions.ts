import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import { ARCHIVE } from '../../../contract/edition.ts'
import type { Files } from '../../../contract/files.ts'
import { listSubfolders, isFile, isFolder } from '../lesson-folders.ts'
import { Archive, damagedArchiveError } from './archive.ts'
import { parseJson } from './contents.ts'
import type { EntryOfType } from './entries.ts'
import { digestOfFiles, isTemplate, readSources, listSourceFolders } from './source-folders.ts'

/** In lessons/: the digest of each published edition. Only a course whose lessons others choose has this file. */
export const PUBLISHED_EDITIONS_FILE = 'published-editions.json'
const publishedSchema = z.object({ digests: z.array(z.string()) })

export const isNumbered = (course: { folder: string }): boolean => isFile(join(course.folder, PUBLISHED_EDITIONS_FILE))

/** [D20] The built-in lessons and templates in all their editions. Paths are relative to `root`. */
export class NumberedEditions {
  readonly root: string
  /** Of each published edition. Edition 1 comes first. */
  readonly digests: string[] = []
  readonly #archives = new Map<string, Archive>()
  #latest: number | undefined

  constructor(root: string) {
    this.root = root
    const file = join(root, 'lessons', PUBLISHED_EDITIONS_FILE)
    if (!isFile(file)) return
    const published = publishedSchema.safeParse(parseJson(readFileSync(file, 'utf8'))).data
    if (published === undefined) throw damagedArchiveError(file, 'it is not a list of digests')
    this.digests = published.digests
  }

  /** The folders of all lessons and templates, including templates that only an earlier edition has. */
  get folders(): string[] {
    const [lessons, templates] = [join(this.root, 'lessons'), join(this.root, 'sandbox-templates')]
    const ids = (isFolder(lessons) ? listSubfolders(lessons) : [])
      .flatMap((part) => listSubfolders(join(lessons, part)).map((name) => `${part}/${name}`))
      .filter((id) => isFile(join(lessons, id, 'lesson.md')))
    const archived = (isFolder(templates) ? readdirSync(templates) : []).filter((name) => name.endsWith(`.${ARCHIVE}`))
    const names = [
      ...(isFolder(templates) ? listSubfolders(templates) : []),
      ...archived.map((name) => name.slice(0, -ARCHIVE.length - 1)),
    ]
    return [...ids.map((id) => `lessons/${id}`), ...[...new Set(names)].map((name) => `sandbox-templates/${name}`)]
  }

  archiveOf(folder: string): Archive {
    const place = join(this.root, folder)
    if (!this.#archives.has(folder))
      this.#archives.set(folder, isTemplate(folder) ? Archive.ofTemplate(place) : Archive.ofLesson(place))
    return this.#archives.get(folder)!
  }

  /** The edition that lessons/ has. The first edit after a release begins the next. */
  get latest(): number {
    const published = this.digests.length
    return (this.#latest ??= published + Number(published === 0 || this.folders.some((one) => this.#isEdited(one))))
  }

  #isEdited(folder: string): boolean {
    return this.archiveOf(folder).all('edit').length > 0
  }

  isPublished(edition: number): boolean {
    return edition <= this.digests.length
  }

  /** The folder as a published edition has it; undefined if it came later. */
  releaseOf(edition: number, folder: string): EntryOfType<'release'> | undefined {
    return this.archiveOf(folder)
      .all('release')
      .findLast((release) => release.edition <= edition)
  }

  /** The files of one folder, by their paths within it. */
  sourcesOf(edition: number, folder: string): Files {
    if (!this.isPublished(edition)) return readSources(this.root, folder)
    const release = this.releaseOf(edition, folder)
    return release ? (this.archiveOf(folder).contents.getFiles(release.files) as Files) : {}
  }

  filesIn(edition: number, folders: readonly string[] = this.folders): Files {
    return Object.fromEntries(
      folders.flatMap((folder) =>
        Object.entries(this.sourcesOf(edition, folder)).map(([path, content]) => [`${folder}/${path}`, content]),
      ),
    )
  }

  /** The published editions that the archives no longer restore exactly. */
  incomplete(): number[] {
    return this.digests.flatMap((digest, i) => (digestOfFiles(this.filesIn(i + 1)) === digest ? [] : [i + 1]))
  }

  has(edition: number, id: string): boolean {
    return !this.isPublished(edition) || this.releaseOf(edition, `lessons/${id}`) !== undefined
  }

  /** The folders from which a lesson is made in an edition. */
  foldersOf(edition: number, id: string): string[] {
    return listSourceFolders(id, (one) => {
      const folder = `lessons/${one}`
      const release = this.isPublished(edition) ? this.releaseOf(edition, folder) : undefined
      if (release === undefined) return readFileSync(join(this.root, folder, 'lesson.md'), 'utf8')
      const { contents } = this.archiveOf(folder)
      return contents.get(contents.listing(release.files)['lesson.md']!) as string
    })
  }

  /** Whether a lesson has changed since an edition. */
  hasChanged(edition: number, id: string): boolean {
    if (edition >= this.latest) return false
    const isReleasedSince = (folder: string): boolean => (this.releaseOf(Infinity, folder)?.edition ?? 0) > edition
    return this.foldersOf(edition, id).some((folder) => this.#isEdited(folder) || isReleasedSince(folder))
  }

  /** What has changed in a lesson since an edition, in words. */
  changesSince(edition: number, id: string): string[] {
    const next = this.digests.length + 1
    return this.foldersOf(edition, id)
      .flatMap((folder) => this.archiveOf(folder).all('note'))
      .map((note) => ({ edition: next, ...note }) as { edition: number; text: string })
      .filter((note) => note.edition > edition)
      .sort((a, b) => a.edition - b.edition)
      .map(({ text }) => text)
  }
}
