import { isMap, type Document, type Pair, type Scalar } from 'yaml'
import * as z from 'zod'
import type { SourceProblem } from '../../contract/lab.ts'
import { formatCodeList, findClosestName } from '../../lab/problems.ts'
import { parseYaml, plainValue } from '../../lab/yaml/parse.ts'
import { FAULT_TYPES, type UnknownKeyIssue } from './schema.ts'

/** Aliases can repeat one mistake many thousand times. */
const MAX_REPORTED = 100

type Path = readonly PropertyKey[]

interface YamlReading<T> {
  /** null if the file is invalid; `problems` says why. */
  data: T | null
  /** The line of the file with a value, or with the nearest value around it. */
  lineOf(...path: Path): number
}

/**
 * Reads YAML with a strict schema. Mistakes become problems with file, line, key and way out. `firstLine` is the line
 * of the file on which the YAML begins.
 */
export function readYaml<S extends z.ZodObject>(
  text: string,
  schema: S,
  file: string,
  problems: SourceProblem[],
  firstLine = 1,
): YamlReading<z.output<S>> {
  const yaml = parseYaml(text)
  const { doc, mistakes } = yaml
  const lineOf = (...path: Path): number => firstLine + yaml.lineAt(offsetOf(doc, path)) - 1
  const value = mistakes.length > 0 ? null : plainValue(yaml)
  if (mistakes.length > 0) {
    problems.push(
      ...mistakes.map(({ line, message, help }) => ({ file, line: firstLine + line - 1, key: '', message, help })),
    )
    return { data: null, lineOf }
  }
  const result = schema.safeParse(value ?? {})
  const issues = (result.error?.issues ?? []).slice(0, MAX_REPORTED).flatMap(withinUnion)
  const misspelt = issues.flatMap((issue) => (issue.code === 'unrecognized_keys' ? intendedKeysOf(issue, schema) : []))
  for (const issue of issues) {
    // The key exists but is misspelt, which is already reported.
    if (isMissing(issue) && misspelt.includes(issue.path.join('.'))) continue
    problems.push(...explain(issue, schema, file, (path) => lineOf(...path)))
  }
  return { data: result.data ?? null, lineOf }
}

/** Where a name may stand for a map, returns what is wrong with the form that the author chose. */
function withinUnion(issue: z.core.$ZodIssue): z.core.$ZodIssue[] {
  if (issue.code !== 'invalid_union') return [issue]
  const isOtherForm = ({ code, path }: z.core.$ZodIssue): boolean => code === 'invalid_type' && path.length === 0
  const chosen = issue.errors.find((ofForm) => !ofForm.some(isOtherForm))
  return chosen?.flatMap((one) => withinUnion({ ...one, path: [...issue.path, ...one.path] })) ?? [issue]
}

type UnknownKeys = Extract<z.core.$ZodIssue, { code: 'unrecognized_keys' }>

const keysFor = (issue: UnknownKeys, schema: z.ZodObject): string[] =>
  (issue as UnknownKeyIssue).known ?? keysAt(schema, issue.path)

/** The dotted paths of the keys that were probably meant by misspelt ones. */
const intendedKeysOf = (issue: UnknownKeys, schema: z.ZodObject): string[] =>
  issue.keys
    .flatMap((name) => findClosestName(name, keysFor(issue, schema)) ?? [])
    .map((name) => [...issue.path, name].join('.'))

const isMissing = (issue: z.core.$ZodIssue): boolean =>
  ('input' in issue && issue.input === undefined && issue.code === 'invalid_type') ||
  / received undefined$/.test(issue.message)

function explain(
  issue: z.core.$ZodIssue,
  schema: z.ZodObject,
  file: string,
  lineOf: (path: Path) => number,
): SourceProblem[] {
  const key = issue.path.join('.')
  if (issue.code === 'unrecognized_keys') {
    const allowed = keysFor(issue, schema)
    return issue.keys.map((name) => {
      const near = findClosestName(name, allowed)
      const known = allowed.length === 0 ? 'Otherwise, remove it.' : `Valid keys: ${formatCodeList(allowed)}.`
      // Between braces, a comma begins the next key.
      const guess = /^\d+%?$/.test(name)
        ? 'If it is part of a number, write a decimal point, as in `7.5`. '
        : near
          ? `Did you mean \`${near}\`? `
          : ''
      return {
        file,
        line: lineOf([...issue.path, name]),
        key: [...issue.path, name].join('.'),
        message: `\`${name}\` is not a valid key here`,
        help: guess + known,
      }
    })
  }
  const message = isMissing(issue) ? `\`${key}\` is missing` : wordsFor(issue.message)
  return [{ file, line: lineOf(issue.path), key, message, help: helpAt(schema, issue.path) }]
}

/** Zod's types, as an author of YAML knows them. */
const KINDS: Record<string, string> = {
  string: 'text',
  number: 'a number',
  int: 'a whole number',
  boolean: '`true` or `false`',
  array: 'a list',
  object: 'a map',
  record: 'a map',
}

/** A value of the wrong type often comes from quotes that are missing, or that should not be there. */
function wordsFor(message: string): string {
  if (message === 'Invalid input') return 'this value is not valid here'
  const [, wanted = '', got = ''] = /expected (\w+), received (\w+)$/.exec(message) ?? []
  if (wanted === 'string' && (got === 'number' || got === 'boolean'))
    return `text is expected, but YAML reads this as a ${got}: put it in quotes`
  if (wanted === 'string' && got === 'object')
    return 'text is expected, but YAML reads this as a map: if it has a colon, put it in quotes'
  if (wanted === '') return message
  const rule = `this must be ${KINDS[wanted] ?? wanted}`
  if (got === 'null') return `${rule}, but it is empty`
  if (got === 'string' && (wanted === 'number' || wanted === 'boolean')) return `${rule}, without quotes or other text`
  return wanted === 'int' ? rule : `${rule}, not ${KINDS[got] ?? got}`
}

/** The schema at a path, through arrays, defaults and optionals; null if the path is not in the schema. */
function schemaAt(schema: z.core.$ZodType, path: Path): z.core.$ZodType | null {
  const inner = unwrap(schema)
  const [step, ...rest] = path
  if (step === undefined) return inner
  if (inner instanceof z.ZodArray) return schemaAt(inner.element, rest)
  if (inner instanceof z.ZodObject) {
    const next = inner.shape[String(step)]
    return next ? schemaAt(next, rest) : null
  }
  return null
}

function unwrap(schema: z.core.$ZodType): z.core.$ZodType {
  if (schema instanceof z.ZodUnion) return schema.options.find((one) => one instanceof z.ZodObject) ?? schema
  const wrapped = schema instanceof z.ZodOptional || schema instanceof z.ZodDefault || schema instanceof z.ZodPrefault
  return wrapped ? unwrap(schema.unwrap()) : schema
}

function keysAt(schema: z.ZodObject, path: Path): string[] {
  const at = schemaAt(schema, path)
  return at instanceof z.ZodObject ? Object.keys(at.shape) : []
}

/** The description nearest to the path: that of the value itself, or of a parent. */
function helpAt(schema: z.ZodObject, path: Path): string {
  if (path.at(-1) === 'type' && path.at(-2) === 'spec') return `Faults: ${formatCodeList(FAULT_TYPES)}.`
  for (let length = path.length; length > 0; length--) {
    const parent = schemaAt(schema, path.slice(0, length - 1))
    const own = parent instanceof z.ZodObject ? parent.shape[String(path[length - 1])] : null
    const description = own ? describedBy(own) : undefined
    if (description) return `${description}.`
  }
  return `Valid keys: ${formatCodeList(Object.keys(schema.shape))}.`
}

const describedBy = (schema: z.core.$ZodType): string | undefined => z.globalRegistry.get(schema)?.description

/** The offset of a path's key; that of the nearest parent if the key is missing. */
function offsetOf(doc: Document, path: Path): number {
  for (let length = path.length; length > 0; length--) {
    const parent = length === 1 ? doc.contents : doc.getIn(path.slice(0, length - 1) as unknown[], true)
    const step = path[length - 1]
    if (isMap(parent)) {
      const pair = parent.items.find((p) => String((p.key as Scalar).value) === String(step)) as
        | Pair<Scalar>
        | undefined
      if (pair?.key.range) return pair.key.range[0]
    } else if (typeof step === 'number') {
      const item = doc.getIn(path.slice(0, length) as unknown[], true) as
        | { range?: [number, number, number] }
        | undefined
      if (item?.range) return item.range[0]
    }
  }
  return 0
}
