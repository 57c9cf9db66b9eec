import { withoutBom } from '../../lib/without-bom.ts'
import { interpolate, type Lookup, type InterpolationProblem, type Variables } from './interpolate.ts'
import type { Problems } from '../problems.ts'
import { sizeOfSource, spend } from '../read-budget.ts'

/**
 * Reads a .env file as Compose does: NAME=value or NAME: value, comments, `export`, single quotes (unchanged except for
 * \') and double quotes (with the usual escapes and variables), both over several lines. A name without a value takes
 * it from `known`. In later values, names in `known` take precedence over those of the file. Sources:
 * https://github.com/compose-spec/compose-spec/blob/main/05-services.md (Env_file format),
 * https://github.com/compose-spec/compose-go/blob/main/dotenv/parser.go
 */
export function readEnvFile(source: string, problems: Problems, known: Lookup = () => undefined): Variables {
  if (source === '' || !spend(problems, sizeOfSource(source))) return {}
  const text = withoutBom(source).replace(/\r\n?/g, '\n')
  const values = new Map<string, string>()
  const find = (name: string): string | undefined => known(name) ?? values.get(name)
  let line = 1
  for (let at = 0; at < text.length;) {
    const statement = readStatement(text, at, find)
    const { name, errors } = statement
    if (!spend(problems, statement.value?.length ?? 0, { line })) break
    for (const { message, help, isUnset } of errors) problems[isUnset ? 'warn' : 'add']({ line }, name, message, help)
    if (errors.every(({ isUnset }) => isUnset) && name !== '' && statement.value !== undefined)
      values.set(name, statement.value)
    line += text.slice(at, statement.end).split('\n').length - 1
    at = statement.end
  }
  return Object.fromEntries(values)
}

interface Statement {
  /** '' for an empty line or a comment. */
  name: string
  /** undefined for a name without a value that is not set anywhere. */
  value?: string | undefined
  /** The offset of the next entry. */
  end: number
  errors: InterpolationProblem[]
}

const NAME = /[ \t]*(?:export[ \t]+)?([\p{L}\p{N}_.[\]-]+)[ \t]*(?:([=:])[ \t]*|(?=\n|$|#))/uy

function readStatement(text: string, from: number, find: Lookup): Statement {
  const newline = text.indexOf('\n', from)
  const end = newline < 0 ? text.length : newline + 1
  const line = text.slice(from, newline < 0 ? undefined : newline).trim()
  if (line === '' || line.startsWith('#')) return { name: '', end, errors: [] }
  NAME.lastIndex = from
  const [all, name = '', sign] = NAME.exec(text) ?? []
  if (all === undefined) {
    return {
      name: line.split(/[=\s]/)[0] ?? '',
      end,
      errors: [
        {
          message: `"${line}" is not a NAME=value line`,
          help: 'Write NAME=value, one per line; comments start with #.',
        },
      ],
    }
  }
  if (sign === undefined) return { name, value: find(name), end, errors: [] }
  const start = from + all.length
  const quote = text[start]
  if (quote !== '"' && quote !== "'") return { name, end, ...expanded(plain(text.slice(start, end)), find) }
  const quoted = readQuoted(text, start)
  if (quoted === null) {
    return {
      name,
      end,
      errors: [
        {
          message: `${text.slice(start, end).trim()} has no closing quote`,
          help: `Close it with ${quote}, or write the value without quotes.`,
        },
      ],
    }
  }
  // The rest of the line after a quoted value is a comment.
  const rest = text.indexOf('\n', quoted.end)
  const after = text.slice(quoted.end, rest < 0 ? undefined : rest).trim()
  const ending = rest < 0 ? text.length : rest + 1
  if (after !== '' && !after.startsWith('#')) {
    return {
      name,
      end: ending,
      errors: [
        {
          message: `${after} follows the closing quote of ${name}`,
          help: 'Put quotes around the whole value, or leave them out.',
        },
      ],
    }
  }
  return {
    name,
    end: ending,
    ...(quote === "'" ? { value: quoted.text, errors: [] } : expanded(unescaped(quoted.text), find)),
  }
}

/** An unquoted value ends at a comment, which needs a space before it. */
const plain = (text: string): string => text.replace(/\n$/, '').split(' #')[0]!.trimEnd()

function expanded(text: string, find: Lookup): Pick<Statement, 'value' | 'errors'> {
  const { text: value, errors } = interpolate(text, find)
  return { value, errors }
}

/** Reads a quoted text. A backslash escapes the same kind of quote, and stays in front of every other character. */
function readQuoted(text: string, start: number): { text: string; end: number } | null {
  const quote = text[start]!
  let inside = ''
  for (let i = start + 1; i < text.length; i++) {
    const c = text[i]!
    if (c === quote) return { text: inside, end: i + 1 }
    if (c !== '\\' || i + 1 >= text.length) inside += c
    else if (text[++i] === quote) inside += quote
    else inside += `\\${text[i]!}`
  }
  return null
}

const ESCAPES: Record<string, string> = {
  a: '\x07',
  b: '\b',
  c: '\\c',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  $: '$$',
  '"': '"',
  '\\': '\\',
}

/** Replaces the escapes of double quotes. Other backslashes stay. `\$` becomes `$$` for the interpolation. */
const unescaped = (text: string): string =>
  text.replace(/\\(?:([abcfnrtv$"\\])|0([0-7]{1,3}))/g, (_all, letter: string | undefined, octal: string) =>
    letter === undefined ? String.fromCharCode(parseInt(octal, 8)) : ESCAPES[letter]!,
  )
