import { stringify } from 'yaml'
import * as z from 'zod'
import { getFileText, type Files } from '../../contract/files.ts'
import { isLockedBy } from '../../contract/locked-files.ts'
import { peekFrontmatter } from './frontmatter.ts'

const choiceSchema = z.object({ editable: z.string().optional(), locked: z.array(z.string()).optional() })

/**
 * [G80] Gives a built-in lesson from release 1.1 or before the locks that it has `today`, because its whole service
 * counts too. `files`: its folder and its template, by their paths in the repository. `today`: its present lesson.md.
 */
export function inheritLocks(files: Files, id: string, today: string): Files {
  const file = `lessons/${id}/lesson.md`
  const text = getFileText(files, file)!
  const own = peekFrontmatter(text, choiceSchema)
  const paths = Object.keys(files)
  const given = paths.map((path) => path.replace(/^(lessons\/[^/]+\/[^/]+\/start|sandbox-templates\/[^/]+)\//, ''))
  const locked = (peekFrontmatter(today, choiceSchema)?.locked ?? []).filter(
    (entry) => given.some((path) => isLockedBy(path, entry)) && !paths.includes(`lessons/${id}/solution/${entry}`),
  )
  if (own?.editable || own?.locked || locked.length === 0) return files
  return { ...files, [file]: text.replace('\n', `\n${stringify({ locked })}`) }
}
