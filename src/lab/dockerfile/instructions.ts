import { withoutBom } from '../../lib/without-bom.ts'
import { rawWords } from './word-expansion.ts'

/** An instruction of a Dockerfile. `rest` has no comments, and no backslashes of continued lines. */
export interface Instruction {
  name: string
  rest: string
  line: number
  /** The file's escape character. */
  escape: string
  heredocs: Heredoc[]
}

interface Heredoc {
  name: string
  text: string
  /** Whether its variables are replaced, because its name has no quotes. */
  expands: boolean
  isClosed: boolean
}

/**
 * [P33] Splits a Dockerfile into its instructions, each with its first line. Source: BuildKit's
 * frontend/dockerfile/parser/parser.go
 */
export function parseInstructions(text: string): Instruction[] {
  const lines = withoutBom(text).split(/\r?\n/)
  const escape = escapeIn(lines)
  const instructions: Instruction[] = []
  let at = 0
  const readHeredoc = ([, dash, word = '']: RegExpExecArray): Heredoc => {
    const heredoc = { name: word.replaceAll(/["'\\]/g, ''), text: '', expands: !/["']/.test(word), isClosed: false }
    while (at < lines.length && !heredoc.isClosed) {
      const part = dash ? lines[at++]!.replace(/^\t+/, '') : lines[at++]!
      if (part === heredoc.name) heredoc.isClosed = true
      else heredoc.text += `${part}\n`
    }
    return heredoc
  }
  while (at < lines.length) {
    const line = at + 1
    if (isSkipped(lines[at]!)) {
      at++
      continue
    }
    let whole = ''
    for (let goesOn = true; goesOn && at < lines.length;) {
      const part = lines[at++]!
      // Comments and empty lines are also skipped within an instruction.
      if (isSkipped(part)) continue
      const trimmed = part.trimEnd()
      goesOn = trimmed.endsWith(escape) && !trimmed.endsWith(escape + escape)
      whole += goesOn ? trimmed.slice(0, -1) : part
    }
    const { name, rest } = splitName(whole)
    const hasHeredocs = /^(RUN|COPY|ADD)$/.test(name === 'ONBUILD' ? splitName(rest).name : name)
    const heredocs = hasHeredocs ? heredocsIn(rest).map(readHeredoc) : []
    if (name !== '') instructions.push({ name, rest, line, escape, heredocs })
  }
  return instructions
}

export function splitName(text: string): Pick<Instruction, 'name' | 'rest'> {
  const [name = ''] = /^\S+/.exec(text.trim()) ?? []
  return { name: name.toUpperCase(), rest: text.trim().slice(name.length).trim() }
}

const isSkipped = (line: string): boolean => /^\s*(#|$)/.test(line)

/** Directives count only at the very top, before any other comment. */
function escapeIn(lines: readonly string[]): string {
  for (const line of lines) {
    const [, key, value] = /^#\s*(syntax|escape|check)\s*=(.+)$/i.exec(line.trim()) ?? []
    if (key === undefined) break
    if (key.toLowerCase() === 'escape' && value!.trim() === '`') return '`'
  }
  return '\\'
}

const heredocsIn = (rest: string): RegExpExecArray[] =>
  rawWords(rest.replaceAll(/<<[ \t]+/g, '<<'), '\\').flatMap((word) => {
    const match = /^\d*<<(-?)([^<]+)$/.exec(word)
    return match ? [match] : []
  })

/** The script of a RUN line without its options. A here-document by itself is the script, unless it names another interpreter. */
export function extractRunScript({ rest, heredocs }: Instruction): string {
  const command = splitFlags(rest)[1]
  const [only] = heredocs
  if (only === undefined || !/^<<-?\s*\S+$/.test(command))
    return [command, ...heredocs.map(({ name, text }) => text + name)].join('\n')
  const interpreter = /^#!(.*)/.exec(only.text)?.[1]
  return interpreter === undefined || /\b(ba|da|a)?sh\b/.test(interpreter) ? only.text : `${interpreter} ${only.name}`
}

const FLAG = /^--([a-z-]+)(?:=((?:[^\s"']|"[^"]*"|'[^']*')*))?\s+/

/** Splits the options from the arguments: `--from=builder --chown=app a b`. The third part has repeated options, too. */
export function splitFlags(rest: string): [Record<string, string>, string, [name: string, value: string][]] {
  const flags: [string, string][] = []
  let left = rest
  for (let match = FLAG.exec(left); match; match = FLAG.exec(left)) {
    flags.push([match[1]!, (match[2] ?? '').replaceAll(/["']/g, '')])
    left = left.slice(match[0].length)
  }
  return [Object.fromEntries(flags), left, flags]
}

/** Every value of an option that may be repeated, such as --mount. */
export const listFlagValues = (option: string, rest: string): string[] =>
  splitFlags(rest)[2].flatMap(([name, value]) => (name === option ? [value] : []))

/** The JSON form is used as it is. Any other form is run by the shell. */
export const parseCommandForm = (rest: string, shell: string[]): string[] => jsonWords(rest) ?? [...shell, rest]

export function jsonWords(text: string): string[] | null {
  if (!text.startsWith('[')) return null
  try {
    const words: unknown = JSON.parse(text)
    return Array.isArray(words) && words.every((word) => typeof word === 'string') ? words : null
  } catch {
    return null
  }
}
