import type * as z from 'zod'
import type { SourceProblem } from '../../contract/lab.ts'
import { withoutBom } from '../../lib/without-bom.ts'
import { frontmatterSchema, type Frontmatter } from './schema.ts'
import { readYaml } from './yaml.ts'

export interface ParsedFrontmatter {
  /** null if it is invalid; `problems` says why. */
  data: Frontmatter | null
  /** The line of the file with a value of the frontmatter. */
  lineOf(...path: PropertyKey[]): number
  body: string
  /** The line of the file on which the body begins. */
  bodyLine: number
}

/** `end`: the index of the line that closes the frontmatter, or -1. */
function split(source: string): { lines: string[]; begins: boolean; end: number } {
  const lines = withoutBom(source).split(/\r?\n/)
  const isRule = (line: string | undefined): boolean => /^---\s*$/.test(line ?? '')
  return { lines, begins: isRule(lines[0]), end: lines.findIndex((line, i) => i > 0 && isRule(line)) }
}

/** Reads only the keys in `schema`, or returns null. It is left to `readFrontmatter` to report mistakes. */
export function peekFrontmatter<S extends z.ZodObject>(source: string, schema: S): z.output<S> | null {
  const { lines, begins, end } = split(source)
  return begins && end > 0 ? readYaml(lines.slice(1, end).join('\n'), schema, '', []).data : null
}

/** Returns the YAML between the --- lines; '' without them. */
export function extractFrontmatter(source: string): string {
  const { lines, begins, end } = split(source)
  return begins && end > 0 ? lines.slice(1, end).join('\n') : ''
}

/** Returns a lesson.md up to the end of its frontmatter; all of it if that has no end. */
export function withoutBody(source: string): string {
  const { lines, end } = split(source)
  return end < 0 ? source : `${lines.slice(0, end + 1).join('\n')}\n`
}

/** Splits a lesson.md at its --- lines and reads the frontmatter between them. */
export function readFrontmatter(source: string, file: string, problems: SourceProblem[]): ParsedFrontmatter {
  const { lines, begins, end } = split(source)
  if (!begins || end < 0) {
    problems.push({
      file,
      line: 1,
      key: '',
      message: begins ? 'the frontmatter is never closed' : 'the file has no frontmatter',
      help: 'Begin the file with a line ---, then title, summary, objectives and so on, then a line ---.',
    })
    return { data: null, lineOf: () => 1, body: begins ? '' : lines.join('\n'), bodyLine: 1 }
  }
  const front = readYaml(lines.slice(1, end).join('\n'), frontmatterSchema, file, problems, 2)
  return { ...front, body: lines.slice(end + 1).join('\n'), bodyLine: end + 2 }
}
