import * as z from 'zod'
import type { SourceProblem } from '../../contract/lab.ts'
import { readYaml } from '../../course/lesson/yaml.ts'
import { withoutBom } from '../../lib/without-bom.ts'

/** The keys with a meaning here. People typed their values, so they may have any type. */
const name = z
  .unknown()
  .transform((value) => (typeof value === 'string' || typeof value === 'number' ? String(value) : undefined))
  .optional()
const names = z
  .unknown()
  .transform((value) => (Array.isArray(value) ? value.map(String) : undefined))
  .optional()
const frontSchema = z.looseObject({
  type: z.unknown().optional(),
  title: name,
  slug: name,
  focus: name,
  template: z
    .unknown()
    .transform((value) =>
      name.parse(typeof value === 'object' && value !== null && 'name' in value ? value.name : value),
    )
    .optional(),
  meta: z
    .unknown()
    .transform((value) => name.parse((value as { description?: unknown } | null | undefined)?.description))
    .optional(),
  parts: names,
  chapters: names,
  lessons: names,
})

export interface TutorialFrontmatter extends z.output<typeof frontSchema> {
  /** The file's path in the course; '' if there is none. */
  file: string
  lines: string[]
  /** The line on which the text begins. */
  line: number
}

const LOST: Record<string, string> = {
  mainCommand: 'this command is not run, because a lab has no Node.js',
  prepareCommands: 'these commands are not run, because a lab has no Node.js',
  previews: 'the preview shows port 8000',
}
const HELP = "Labs run Python. Write services in Python, and name them in the template's compose.yaml."

/**
 * Reads a content.md or meta.md. `lost` receives the keys that have no counterpart here, and problems with the others.
 */
export function readTutorialFrontmatter(file: string, text: string, lost: SourceProblem[]): TutorialFrontmatter {
  const lines = withoutBom(text).split(/\r?\n/)
  const end = lines[0]?.trim() === '---' ? lines.findIndex((line, i) => i > 0 && line.trim() === '---') : -1
  const { data, lineOf } = readYaml(lines.slice(1, Math.max(1, end)).join('\n'), frontSchema, file, lost, 2)
  for (const key of Object.keys(data ?? {}).filter((one) => !Object.hasOwn(frontSchema.shape, one))) {
    lost.push({
      file,
      line: lineOf(key),
      key,
      message: LOST[key] ?? 'Faultline has no such setting',
      help: key in LOST && key !== 'previews' ? HELP : '',
    })
  }
  return { ...(data ?? frontSchema.parse({})), file, lines: lines.slice(end + 1), line: end + 2 }
}
