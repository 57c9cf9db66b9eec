import { isRecord } from '../../../../lib/is-record.ts'
import { Failure } from '../failure.ts'
import { parseJsonPath, selectJsonPath, type Step } from '../../../../lib/jsonpath.ts'

/** kubectl's templates around JSONPath. Source: https://kubernetes.io/docs/reference/kubectl/jsonpath/ */

type Node = { text: string } | { path: Step[]; body?: Node[] }

/** Bounds the output, which grows with each range inside another. */
const MAX_DEPTH = 4

const unsupported = (text: string): Failure =>
  new Failure(
    `error parsing jsonpath ${text}. A lab supports .field, [0], [1:3], [*], ..field, [?(@.field=="value")], {"text"} and {range ...}{end}`,
  )

export function parsePath(text: string): Step[] {
  const steps = parseJsonPath(text.replace(/^[$@]/, '').replace(/^\.(?=$|\[)/, ''))
  // A template's other actions, such as {end}, are bare words.
  if (steps === null || /^\w/.test(text)) throw unsupported(text)
  return steps
}

/** Also accepts `{.a.b}` and `a.b`, as --sort-by and custom-columns do. */
export const parseRelaxedPath = (text: string): Step[] =>
  parsePath(text.replace(/^\{(.*)\}$/s, '$1').replace(/^(?=\w)/, '.'))

export const evaluate = (path: Step[], start: unknown): unknown[] =>
  selectJsonPath(path, start, (value) => Object.keys(value).sort())

export function parseTemplate(template: string): Node[] {
  const open: Node[][] = [[]]
  for (const [part, action] of template.matchAll(/\{((?:"(?:\\.|[^"\\])*"|[^{}"])*)\}|[^{]+|\{/g)) {
    const nodes = open.at(-1)!
    const text = action?.trim()
    if (part === '{') throw new Failure(`error parsing jsonpath ${template}, unclosed action`)
    if (text === undefined) nodes.push({ text: part })
    else if (/^(".*"|'.*')$/s.test(text)) nodes.push({ text: unescaped(text.slice(1, -1)) })
    else if (text === 'end' && open.length > 1) open.pop()
    else if (text.startsWith('range ') && open.length <= MAX_DEPTH) {
      const body: Node[] = []
      nodes.push({ path: parsePath(text.slice('range '.length).trim()), body })
      open.push(body)
    } else nodes.push({ path: parsePath(text) })
  }
  return open[0]!
}

const unescaped = (text: string): string =>
  text.replace(/\\(.)/g, (_, letter: string) => (letter === 'n' ? '\n' : letter === 't' ? '\t' : letter))

export const render = (nodes: Node[], value: unknown): string =>
  nodes
    .map((node) => {
      if ('text' in node) return node.text
      const { path, body } = node
      const found = evaluate(path, value)
      return body ? found.map((one) => render(body, one)).join('') : found.map(formatJsonValue).join(' ')
    })
    .join('')

export const formatJsonValue = (value: unknown): string =>
  typeof value === 'string' ? value : JSON.stringify(sortKeysDeep(value))

/** A copy with its keys in the order in which Go writes those of a map. */
export function sortKeysDeep(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeysDeep)
  if (!isRecord(value)) return value
  const keys = Object.keys(value).filter((key) => value[key] !== undefined)
  return Object.fromEntries(keys.sort().map((key) => [key, sortKeysDeep(value[key])]))
}
