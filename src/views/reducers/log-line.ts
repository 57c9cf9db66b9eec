import { isRecord } from '../../lib/is-record.ts'

/** From the most severe to the least. */
export const LEVELS = ['critical', 'error', 'warning', 'info', 'debug'] as const
export type Level = (typeof LEVELS)[number]

/** What a line of a log says. */
export interface LogLine {
  level: Level | null
  /** The message, and behind it the other fields as `key=value`. A traceback among them follows on lines of its own. */
  shown: string
  /** Where the fields begin in `shown`. A message may contain `key=value`, too. */
  fieldsAt: number
}

type Fields = [name: string, value: unknown][]

const WORDS: Record<string, Level> = {
  critical: 'critical',
  fatal: 'critical',
  crit: 'critical',
  panic: 'critical',
  emergency: 'critical',
  alert: 'critical',
  error: 'error',
  err: 'error',
  severe: 'error',
  warning: 'warning',
  warn: 'warning',
  info: 'info',
  information: 'info',
  notice: 'info',
  debug: 'debug',
  trace: 'debug',
  verbose: 'debug',
}

/** Returns the level that a word or one of Python's numbers stands for. */
export function levelNamed(value: unknown): Level | null {
  if (typeof value === 'number')
    return value >= 50 ? 'critical' : value >= 40 ? 'error' : value >= 30 ? 'warning' : value >= 20 ? 'info' : 'debug'
  const word = typeof value === 'string' ? value.toLowerCase() : ''
  return Object.hasOwn(WORDS, word) ? WORDS[word]! : null
}

const DATE = String.raw`\[?\d{4}-\d\d-\d\d[T ]\d\d:\d\d[\d:.,]*(?:Z|\s?[+-]\d\d:?\d\d)?\]?`
const NAMES = 'TRACE|DEBUG|INFO|NOTICE|WARNING|WARN|ERROR|CRITICAL|FATAL'
/**
 * The beginnings that Python's `logging`, uvicorn, gunicorn and loguru write: `WARNING:orders:`, `INFO:     `,
 * `2026-01-01 12:00:00,123 - orders - INFO - `.
 */
const PREFIX = new RegExp(
  String.raw`^(?:${DATE}\s*(?:[-|]\s+|\[\d+\]\s+)?)?(?:([\w.]+)\s+[-|]\s+)?\[?(${NAMES})\]?(?::([\w.]+):(?!//)|\s*[-|](?=\s)|\s*:|(?=\s|$))\s*`,
)
/** A line of a program's own, such as "Error: no such order". It stays as it is. */
const WORD = /^\W*(critical|error|warning|warn)\b/i
/** No beginning is longer. */
const PREFIX_CHARS = 160

/** Reads a line: JSON, logfmt, or text that begins with its level. */
export function readLine(text: string): LogLine {
  const fields = text.startsWith('{') ? fieldsOfJson(text) : LOGFMT.test(text) ? fieldsOfLogfmt(text) : null
  const line = fields && fromFields(fields)
  if (line && line.shown !== '') return line
  const start = text.slice(0, PREFIX_CHARS)
  const [prefix, before, name, after] = PREFIX.exec(start) ?? []
  if (prefix === undefined) return { level: levelNamed(WORD.exec(start)?.[1]), shown: text, fieldsAt: 0 }
  const logger = before ?? after
  return {
    level: levelNamed(name),
    shown: text.slice(prefix.length) + (logger === undefined ? '' : ` logger=${logger}`),
    fieldsAt: 0,
  }
}

function fieldsOfJson(text: string): Fields | null {
  try {
    const fields: Fields = []
    addFields(fields, '', JSON.parse(text) as object, 3)
    return fields
  } catch {
    return null
  }
}

/** `{"user": {"id": 7}}` becomes `user.id=7`. */
function addFields(fields: Fields, prefix: string, from: object, levels: number): void {
  for (const name in from) {
    const value = (from as Record<string, unknown>)[name]
    if (isRecord(value) && levels > 0) addFields(fields, `${prefix}${name}.`, value, levels - 1)
    else fields.push([prefix + name, value])
  }
}

const VALUE = String.raw`"(?:[^"\\]|\\.)*"|[^\s"]*`
const LOGFMT = /^[A-Za-z_@][\w.@-]*=\S/
const PAIR = new RegExp(String.raw`([A-Za-z_@][\w.@-]*)=(${VALUE})(?:\s+|$)`, 'y')

/** Returns null if anything but `key=value` is in the text. */
function fieldsOfLogfmt(text: string): Fields | null {
  const fields: Fields = []
  PAIR.lastIndex = 0
  while (PAIR.lastIndex < text.length) {
    const [, name, value] = PAIR.exec(text) ?? []
    if (name === undefined) return null
    fields.push([name, unquoted(value!)])
  }
  return fields
}

/** The content of a value in quotes; any other value as it is. */
export function unquoted(value: string): string {
  if (!value.startsWith('"')) return value
  try {
    return String(JSON.parse(value))
  } catch {
    return value.replaceAll('"', '')
  }
}

/** The names under which programs write the message, the level and the time. The first message in this order counts. */
const MESSAGES = ['message', 'msg', 'event', 'body']
const LEVEL = /^(?:level|levelname|lvl|severity|severity_?text|loglevel|log\.level)$/i
const TIME = /^@?(?:time|ts|timestamp|asctime|datetime)$/i
const isTime = (value: unknown): boolean =>
  typeof value === 'number' ? value > 1e9 : /^\d{4}-|^\d\d:\d\d|^\d{10}/.test(String(value))
const TRACEBACK = 'Traceback (most recent call last):'

type Role = 'level' | 'time' | 'field'
/** The entries of a service have the same names again and again. */
const roles = new Map<string, Role>()

function roleOf(name: string): Role {
  const known = roles.get(name)
  if (known !== undefined) return known
  const role = LEVEL.test(name) ? 'level' : TIME.test(name) ? 'time' : 'field'
  if (roles.size < 1000) roles.set(name, role)
  return role
}

function messageIn(fields: Fields): Fields[number] | undefined {
  for (const wanted of MESSAGES)
    for (const field of fields) if (field[0].length === wanted.length && field[0].toLowerCase() === wanted) return field
  return undefined
}

function fromFields(fields: Fields): LogLine {
  const message = messageIn(fields)
  let level: Level | null = null
  let below = ''
  /** Moves a traceback below the line. */
  const above = (text: string): string => {
    const at = text.indexOf(TRACEBACK)
    if (at < 0) return text
    below += `\n${text.slice(at).trimEnd()}`
    return text.slice(0, at).trimEnd()
  }
  const words = message === undefined ? '' : onOneLine(above(textOf(message[1])))
  let first = words
  for (const field of fields) {
    const [name, value] = field
    const role = roleOf(name)
    const found: Level | null = role === 'level' && level === null ? levelNamed(value) : null
    if (found !== null) level = found
    else if (field !== message && !(role === 'time' && isTime(value))) {
      const text = textOf(value)
      const rest = above(text)
      if (rest !== '' || text === '') first += `${first === '' ? '' : ' '}${pairText(name, rest)}`
    }
  }
  return { level, shown: first + below, fieldsAt: words === '' ? 0 : words.length + 1 }
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value))

/** A message cannot pass for several entries. */
const onOneLine = (text: string): string =>
  /[\r\n]/.test(text) ? text.replaceAll('\r', '\\r').replaceAll('\n', '\\n') : text

/** Writes `key=value`, in quotes where the value needs them. */
export const pairText = (name: string, value: string): string =>
  `${/[\s="]/.test(name) ? name.replaceAll(/[\s="]+/g, '_') : name}=${/^[^\s"=&()]+$/.test(value) ? value : JSON.stringify(value)}`

/** A field in the first line of a text, and its position there. */
export interface Field {
  name: string
  value: string
  from: number
  to: number
}

/** What may stand before a field in a text: `(order=7)`, `/orders?item=cup`. */
const BEFORE = String.raw`(?<=^|[\s?&(])`
const IN_TEXT = String.raw`=("(?:[^"\\]|\\.)*"|[^\s&)"]+)`
const FIELD = new RegExp(`${BEFORE}([A-Za-z_@][\\w.@-]*)${IN_TEXT}`, 'g')

export function parseLogFields({ shown, fieldsAt }: Pick<LogLine, 'shown' | 'fieldsAt'>): Field[] {
  const end = shown.indexOf('\n')
  return [...shown.slice(fieldsAt, end < 0 ? undefined : end).matchAll(FIELD)].map((match) => {
    const from = fieldsAt + match.index
    return { name: match[1]!, value: unquoted(match[2]!), from, to: from + match[0].length }
  })
}

/** Returns a function that reads one field of a line, far faster than reading all of them. */
export function fieldReader(name: string): (line: Pick<LogLine, 'shown' | 'fieldsAt'>) => string | undefined {
  const pattern = new RegExp(`${BEFORE}${name.replaceAll(/[^\w@-]/g, String.raw`\$&`)}${IN_TEXT}`, 'ig')
  return ({ shown, fieldsAt }) => {
    pattern.lastIndex = fieldsAt
    const value = pattern.exec(shown)?.[1]
    return value === undefined ? undefined : unquoted(value)
  }
}
