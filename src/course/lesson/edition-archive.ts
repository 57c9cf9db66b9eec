import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import { contentOf, fileEditsSchema, type Files } from '../../contract/files.ts'
import { peekAtFront } from './frontmatter.ts'
import { entriesIn, isFolder } from './lesson-folders.ts'
import { EARLIER_EDITIONS } from '../../contract/earlier-editions.ts'

/** The folder, beside lessons/, that has the file N.json for each published edition of the built-in lessons. */
const ARCHIVE = 'lesson-editions'

const archivedSchema = z.object({
  /** Of the whole edition, so that a test notices an edit that was not archived. */
  digest: z.string(),
  /** What the next edition changes, by the folder of a lesson or a template. */
  changes: z.record(z.string(), z.string()),
  /** The files that the next edition has otherwise; null for one that it adds. */
  files: fileEditsSchema,
})
export type ArchivedEdition = z.infer<typeof archivedSchema>

const basesSchema = z.object({ template: z.string().optional(), continues: z.string().optional() })

/**
 * Mutants and reviews belong to no edition, since neither learners' work nor grades depend on them. Nor do the archives
 * for the page and for sittings, which only grow.
 */
export const isInEditions = (path: string): boolean =>
  /^(lessons\/[^/]+\/[^/]+\/(?!mutants\/|reviews\/)|sandbox-templates\/)/.test(path) &&
  !path.endsWith(`/${EARLIER_EDITIONS}`)

/** [D20] The built-in lessons and templates in all their editions. Paths are relative to `root`. */
export class EditionArchive {
  readonly root: string
  /** Edition 1 comes first. */
  readonly archived: ArchivedEdition[] = []

  constructor(root: string) {
    this.root = root
    for (let number = 1; existsSync(this.fileOf(number)); number++)
      this.archived.push(archivedSchema.parse(JSON.parse(readFileSync(this.fileOf(number), 'utf8'))))
  }

  fileOf(edition: number): string {
    return join(this.root, ARCHIVE, `${edition}.json`)
  }

  /** The edition that lessons/ has. */
  get latest(): number {
    return this.archived.findLastIndex(({ files }) => Object.keys(files).length > 0) + 2
  }

  /** The files that were otherwise in an edition than they are now. */
  #differences(edition: number): ArchivedEdition['files'] {
    const since = this.archived.slice(edition - 1).reverse()
    return Object.assign({}, ...since.map(({ files }) => files)) as ArchivedEdition['files']
  }

  /** One of those files; undefined if it was as it is now. */
  #difference(edition: number, path: string): ArchivedEdition['files'][string] | undefined {
    return this.archived.slice(edition - 1).find(({ files }) => Object.hasOwn(files, path))?.files[path]
  }

  /** The files below these folders. */
  filesIn(edition: number, folders: readonly string[]): Files {
    const files: Files = {}
    const walk = (folder: string): void => {
      for (const entry of entriesIn(join(this.root, folder))) {
        const path = `${folder}/${entry.name}`
        if (entry.isDirectory()) walk(path)
        else if (isInEditions(path)) files[path] = contentOf(readFileSync(join(this.root, path)))
      }
    }
    for (const folder of folders) if (isFolder(join(this.root, folder))) walk(folder)
    for (const [path, content] of Object.entries(this.#differences(edition))) {
      if (!isBelow(path, folders)) continue
      if (content === null) delete files[path]
      else files[path] = content
    }
    return files
  }

  has(edition: number, id: string): boolean {
    return this.#difference(edition, `lessons/${id}/lesson.md`) !== null
  }

  /** The folders from which a lesson is made: its own, those of the milestones that it continues, and its template. */
  foldersOf(edition: number, id: string): string[] {
    const path = `lessons/${id}/lesson.md`
    const archived = this.#difference(edition, path)
    const text = typeof archived === 'string' ? archived : readFileSync(join(this.root, path), 'utf8')
    const { template, continues } = peekAtFront(text, basesSchema) ?? {}
    return [
      `lessons/${id}`,
      ...(template ? [`sandbox-templates/${template}`] : []),
      ...(continues ? this.foldersOf(edition, continues) : []),
    ]
  }

  /** Whether a lesson has changed since an edition. */
  hasChanged(edition: number, id: string): boolean {
    const paths = Object.keys(this.#differences(edition))
    if (paths.length === 0) return false
    const folders = this.foldersOf(edition, id)
    return paths.some((path) => isBelow(path, folders))
  }

  /** What has changed in a lesson since an edition, in words. */
  changesSince(edition: number, id: string): string[] {
    const folders = this.foldersOf(edition, id)
    return this.archived.slice(edition - 1).flatMap(({ changes }) => folders.flatMap((folder) => changes[folder] ?? []))
  }
}

const isBelow = (path: string, folders: readonly string[]): boolean =>
  folders.some((folder) => path.startsWith(`${folder}/`))
