import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import { ARCHIVE } from '../../../contract/edition.ts'
import { toFileContent, type Files } from '../../../contract/files.ts'
import { peekFrontmatter } from '../frontmatter.ts'
import { listFolderEntries, isFolder } from '../lesson-folders.ts'

/** Neither learners' work nor grades depend on mutants and reviews, so they belong to no edition. Nor do archives. */
const IN_NO_EDITION = new Set(['mutants', 'reviews', ARCHIVE])

export const isTemplate = (folder: string): boolean => folder.startsWith('sandbox-templates/')

/** What an edition has of a folder such as lessons/PART/LESSON or sandbox-templates/NAME, by paths within that. */
export function readSources(root: string, folder: string): Files {
  const files: Files = {}
  const walk = (prefix: string): void => {
    for (const entry of listFolderEntries(join(root, folder, prefix))) {
      const path = prefix + entry.name
      if (!isTemplate(folder) && IN_NO_EDITION.has(path)) continue
      if (entry.isDirectory()) walk(`${path}/`)
      else {
        const content = toFileContent(readFileSync(join(root, folder, path)))
        // Git may change line endings between one checkout and the next.
        files[path] = typeof content === 'string' ? content.replaceAll('\r\n', '\n') : content
      }
    }
  }
  if (isFolder(join(root, folder))) walk('')
  return files
}

export const digestOfFiles = (files: Files): string =>
  createHash('sha256')
    .update(JSON.stringify(Object.entries(files).sort(([a], [b]) => (a < b ? -1 : 1))))
    .digest('hex')

const basesSchema = z.object({ template: z.string().optional(), continues: z.string().optional() })

/**
 * The folders from which a lesson is made: its own, its template, and those of the milestones that it continues.
 * `textOf` returns a lesson's lesson.md.
 */
export function listSourceFolders(id: string, textOf: (id: string) => string): string[] {
  const folders: string[] = []
  for (let next: string | undefined = id; next !== undefined && !folders.includes(`lessons/${next}`);) {
    const { template, continues }: z.infer<typeof basesSchema> = peekFrontmatter(textOf(next), basesSchema) ?? {}
    folders.push(`lessons/${next}`, ...(template ? [`sandbox-templates/${template}`] : []))
    next = continues
  }
  return folders
}
