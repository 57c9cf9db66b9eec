/** The syntax of nginx's configuration files. Source: nginx/src/core/ngx_conf_file.c, ngx_conf_read_token */

export interface Place {
  file: string
  line: number
}

export interface Directive extends Place {
  name: string
  args: string[]
  block?: Directive[]
}

/** A mistake with which nginx refuses to start. The message is nginx's own. */
export class ConfigError extends Error {
  readonly place: Place
  /** For a misspelt name, the nearest right one. */
  readonly meant: string | null
  constructor({ file, line }: Place, message: string, meant: string | null = null) {
    super(message)
    this.meant = meant
    this.place = { file, line }
  }
}

/** Keeps the readers' recursion within the stack. */
export const MAX_NESTING_DEPTH = 50

const SPACE = ' \t\r\n'
const ESCAPES: Readonly<Record<string, string>> = { '"': '"', "'": "'", '\\': '\\', t: '\t', r: '\r', n: '\n' }

/** Throws a ConfigError. */
export function parseDirectives(text: string, file: string): Directive[] {
  const open: Directive[][] = [[]]
  let words: string[] = []
  let [at, line, first] = [0, 1, 1]
  const fail = (message: string): never => {
    throw new ConfigError({ file, line }, message)
  }
  if (text.startsWith('\xEF\xBB\xBF')) fail('unknown directive: the file begins with a byte order mark')
  while (at < text.length) {
    const character = text[at]!
    let end = at + 1
    if (character === '#') end = text.includes('\n', at) ? text.indexOf('\n', at) : text.length
    else if (character === '}') {
      if (words.length > 0 || open.length === 1) fail('unexpected "}"')
      open.pop()
    } else if (character === ';' || character === '{') {
      const [name = fail(`unexpected "${character}"`), ...args] = words
      const block: Directive[] | null = character === '{' ? [] : null
      open.at(-1)!.push({ name, args, file, line: first, ...(block && { block }) })
      if (block && open.push(block) > MAX_NESTING_DEPTH) fail('blocks are nested too deeply')
      words = []
    } else if (!SPACE.includes(character)) {
      if (words.length === 0) first = line
      const isQuoted = character === '"' || character === "'"
      end = isQuoted ? endOfQuoted(text, at) : endOfBare(text, at)
      const word = isQuoted ? text.slice(at + 1, end - 1) : text.slice(at, end)
      words.push(word.replace(/\\([^])/g, (whole, next: string) => ESCAPES[next] ?? whole))
      if (isQuoted && end < text.length && !`${SPACE};{)`.includes(text[end]!)) fail(`unexpected "${text[end]}"`)
    }
    for (; at < end; at++) if (text[at] === '\n') line++
  }
  if (words.length > 0) fail('unexpected end of file, expecting ";" or "}"')
  if (open.length > 1) fail('unexpected end of file, expecting "}"')
  return open[0]!
}

function endOfQuoted(text: string, start: number): number {
  let at = start + 1
  while (at < text.length && text[at] !== text[start]) at += text[at] === '\\' ? 2 : 1
  return at + 1
}

/** A brace ends a word, except in `${name}`. */
function endOfBare(text: string, start: number): number {
  let at = start
  while (at < text.length && !`${SPACE};{`.includes(text[at]!))
    at += text[at] === '\\' || text.startsWith('${', at) ? 2 : 1
  return at
}
