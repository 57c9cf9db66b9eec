import { isRecord } from './is-record.ts'

/**
 * The part of JSONPath (RFC 9535) that kubectl and the tolerances of experiments need: .a, ['a b'], [0], [-1], [1:3],
 * [*], .*, ..a and [?(@.a=="b")]
 */
export type Step =
  | { kind: 'name'; name: string }
  | { kind: 'index'; index: number }
  | { kind: 'slice'; from: number; to: number | undefined }
  | { kind: 'filter'; path: Step[]; isEqual: boolean; value: string }
  | { kind: 'wildcard' }
  | { kind: 'descendants' }

const inBrackets = (pattern: RegExp): string => String.raw`\.?\[\s*${pattern.source}\s*\]`

const STEP = new RegExp(
  [
    /\.\.(?=[\w*[])/.source,
    /(?:\.|(?<=\.\.|^))(?:(?<name>(?:\\.|[\w/-])+)|\*)/.source,
    inBrackets(/(?:'(?<single>[^']*)'|"(?<double>[^"]*)"|(?<index>-?\d+)|(?<from>-?\d*):(?<to>-?\d*)|\*)/),
    inBrackets(/\?\(@(?<path>[\w.]+) *(?<operator>[=!])= *(?<value>"[^"]*"|'[^']*'|[\w.-]+) *\)/),
  ].join('|'),
  'gy',
)

/** Parses a path without its leading `$`. Returns null if it is invalid or unsupported. */
export function parseJsonPath(text: string): Step[] | null {
  const found = [...text.matchAll(STEP)]
  if (found.map(([whole]) => whole).join('') !== text) return null
  const steps = found.map(stepOf)
  return steps.every((step) => step !== null) ? steps : null
}

function stepOf({ 0: whole, groups = {} }: RegExpExecArray): Step | null {
  const { name, single, double, index, from, to, path, operator, value } = groups
  const key = name ?? single ?? double
  if (key !== undefined) return { kind: 'name', name: key.replace(/\\(.)/g, '$1') }
  if (index !== undefined) return { kind: 'index', index: Number(index) }
  if (from !== undefined) return { kind: 'slice', from: Number(from), to: to ? Number(to) : undefined }
  if (path === undefined) return { kind: whole === '..' ? 'descendants' : 'wildcard' }
  const tested = parseJsonPath(path)
  return (
    tested && {
      kind: 'filter',
      path: tested,
      isEqual: operator === '=',
      value: value!.replace(/^(["'])(.*)\1$/s, '$2'),
    }
  )
}

/** Returns the values that a path selects. `keysOf` decides the order in which an object's members are visited. */
export function selectJsonPath(
  path: Step[],
  root: unknown,
  keysOf: (value: object) => string[] = Object.keys,
): unknown[] {
  const childrenOf = (value: unknown): unknown[] =>
    Array.isArray(value) ? value : isRecord(value) ? keysOf(value).map((key) => value[key]) : []
  const follow = (step: Step, value: unknown): unknown[] => {
    if (step.kind === 'descendants') return [value, ...childrenOf(value).flatMap((child) => follow(step, child))]
    if (step.kind === 'wildcard') return childrenOf(value)
    if (step.kind === 'name') return isRecord(value) && Object.hasOwn(value, step.name) ? [value[step.name]] : []
    if (!Array.isArray(value)) return []
    if (step.kind === 'index') return [value.at(step.index)]
    if (step.kind === 'slice') return value.slice(step.from, step.to)
    const matches = (found: unknown): boolean =>
      (typeof found === 'string' ? found : JSON.stringify(found)) === step.value
    return value.filter((one) =>
      selectJsonPath(step.path, one, keysOf).some((found) => matches(found) === step.isEqual),
    )
  }
  return path.reduce(
    (values, step) => values.flatMap((value) => follow(step, value)).filter((one) => one !== undefined),
    [root],
  )
}
