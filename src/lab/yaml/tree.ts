import { isAlias, isMap, isScalar, isSeq } from 'yaml'
import type { Node as YamlNode, Pair, YAMLMap } from 'yaml'
import { interpolate, createVariableLookup, type Variables } from '../compose/interpolate.ts'
import { isIgnoredKey } from '../compose/supported-keys.ts'
import type { Problems, Source } from '../problems.ts'
import { sizeOfSource, spend, VALUE_SIZE } from '../read-budget.ts'
import { parseYaml } from './parse.ts'

/** A YAML value with its line. Aliases, merges and variables are already resolved. */
export type Tree = MapTree | ListTree | ScalarTree
interface Node {
  line: number
  from: Source
  /**
   * The name in a tag such as `!reset`: in Compose how a value is laid over that of another file, in a template the
   * function that gives the value.
   */
  tag?: string
}
export interface MapTree extends Node {
  kind: 'map'
  entries: Map<string, Entry>
}
export interface ListTree extends Node {
  kind: 'list'
  items: Tree[]
}
export interface ScalarTree extends Node {
  kind: 'scalar'
  value: string | number | boolean | null
  /**
   * The text in the file. It is set for a number, which may have more digits than JavaScript keeps, and for text that
   * Compose reads as a number or a date.
   */
  written?: string
}
/** `line` is the key's own line. The value may be further down. */
export interface Entry {
  line: number
  from: Source
  value: Tree
}

/** A number as text, with all of its digits. */
export const numberText = ({ value, written }: ScalarTree): string =>
  written !== undefined && /^[-+]?\d+$/.test(written) ? written : String(value)

/**
 * Returns the document's tree, or null if the file is not valid YAML, with the reason in `problems`. Paths are relative
 * to `base`.
 */
export function readTree(source: string, problems: Problems, variables: Variables | null, base = ''): Tree | null {
  if (!spend(problems, sizeOfSource(source))) return null
  const { doc, lineAt, mistakes } = parseYaml(source, true)
  for (const { line, message, help } of mistakes) problems.add({ line }, '', message, help)
  if (mistakes.length > 0) return null
  const tree = build(
    doc.contents as YamlNode | null,
    {
      lineAt,
      problems,
      variables,
      from: { file: problems.file, base },
      open: new Set(),
      done: new Map(),
      anchors: new Map(),
    },
    '',
  )
  return spend(problems, sizeOfTree(tree)) ? tree : null
}

const sizes = new WeakMap<Tree, number>()

/** The characters of a tree whose aliases are written out. */
export function sizeOfTree(tree: Tree): number {
  if (tree.kind === 'scalar') return VALUE_SIZE + String(tree.value).length
  let size = sizes.get(tree)
  if (size !== undefined) return size
  size = VALUE_SIZE
  if (tree.kind === 'list') for (const item of tree.items) size += sizeOfTree(item)
  else for (const [name, { value }] of tree.entries) size += name.length + sizeOfTree(value)
  sizes.set(tree, size)
  return size
}

interface Building {
  lineAt: (offset: number) => number
  problems: Problems
  variables: Variables | null
  from: Source
  open: Set<YamlNode>
  done: Map<YamlNode, Tree>
  /** The node of each anchor, as far as the file has been read. */
  anchors: Map<string, YamlNode>
}

function build(node: YamlNode | null | undefined, b: Building, key: string, fallbackLine = 1): Tree {
  if (!node) return { kind: 'scalar', line: fallbackLine, from: b.from, value: null }
  const line = node.range ? b.lineAt(node.range[0]) : fallbackLine
  if (isAlias(node)) return buildAlias(b.anchors.get(node.source), node.source, line, b, key)
  const known = b.done.get(node)
  if (known) return known
  mark(node, b)
  b.open.add(node)
  const tree = buildValue(node, b, key, line)
  b.open.delete(node)
  b.done.set(node, tree)
  return tree
}

function mark(node: YamlNode, { anchors }: Building): void {
  if ('anchor' in node && typeof node.anchor === 'string') anchors.set(node.anchor, node)
}

function buildAlias(target: YamlNode | undefined, name: string, line: number, b: Building, key: string): Tree {
  if (target && !b.open.has(target)) return build(target, b, key, line)
  b.problems.add(
    { line },
    key,
    `the alias *${name} ${target ? 'stands inside its own anchor' : 'has no anchor'}`,
    `Define &${name} before it is used, outside of itself.`,
  )
  return { kind: 'scalar', line, from: b.from, value: null }
}

/** Values that are text in YAML 1.2, but a number or a date for Compose. */
const TAKEN_FOR_ANOTHER = /^[-+]?\d+_[\d_]*$|^\d{4}-\d\d?-\d\d?([Tt ].*)?$/

function buildValue(node: YamlNode, b: Building, key: string, line: number): Tree {
  const at = { line, from: b.from, ...(node.tag?.startsWith('!') ? { tag: node.tag.slice(1) } : {}) }
  if (isMap(node)) return { kind: 'map', ...at, entries: buildEntries(node, b, key, line) }
  if (isSeq(node)) {
    return { kind: 'list', ...at, items: node.items.map((item, i) => build(item as YamlNode, b, `${key}.${i}`, line)) }
  }
  if (!isScalar(node)) return { kind: 'scalar', ...at, value: null }
  const written =
    node.source !== undefined &&
    (typeof node.value === 'number' || (node.type === 'PLAIN' && TAKEN_FOR_ANOTHER.test(node.source)))
      ? { written: node.source }
      : {}
  return { kind: 'scalar', ...at, value: scalarValue(node.value, b, key, line), ...written }
}

function buildEntries(node: YAMLMap, b: Building, key: string, mapLine: number): Map<string, Entry> {
  const entries = new Map<string, Entry>()
  const merged: Entry[] = []
  for (const pair of node.items as Pair<YamlNode, YamlNode | null>[]) {
    const name = isScalar(pair.key)
      ? String(typeof pair.key.value === 'symbol' ? '<<' : pair.key.value)
      : String(pair.key)
    if (pair.key) mark(pair.key, b)
    const line = pair.key?.range ? b.lineAt(pair.key.range[0]) : mapLine
    const value = build(pair.value, b, key === '' ? name : `${key}.${name}`, line)
    if (name === '<<') merged.push({ line, from: b.from, value })
    else entries.set(name, { line, from: b.from, value })
  }
  for (const { line, value } of merged) mergeInto(entries, value, { line }, b, key)
  return entries
}

/** Merges a map (`<<: *base`). Its own keys take precedence over merged ones. */
function mergeInto(entries: Map<string, Entry>, from: Tree, place: { line: number }, b: Building, key: string): void {
  if (from.kind === 'list') for (const item of from.items) mergeInto(entries, item, place, b, key)
  else if (from.kind === 'map') for (const [name, entry] of from.entries) entries.has(name) || entries.set(name, entry)
  else
    b.problems.add(place, key, '<< merges a map, but this is not a map', 'Write `<<: *name`, where &name marks a map.')
}

function scalarValue(value: unknown, b: Building, key: string, line: number): ScalarTree['value'] {
  // Values without an effect need no variables: Compose only warns about unset ones.
  if (typeof value === 'string' && b.variables && value.includes('$') && !isIgnoredKey(key)) {
    const { text, errors } = interpolate(value, createVariableLookup(b.variables))
    // A shell in the container uses the service's own variables.
    const own = /\.(command|entrypoint)(\.\d+)?$/.test(key)
      ? ' For a variable that the service itself has, write two dollar signs: $$NAME.'
      : ''
    for (const e of errors) b.problems[e.isUnset ? 'warn' : 'add']({ line }, key, e.message, e.help + own)
    return text
  }
  if (value === null || typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
    return value
  return value === undefined ? null : String(value)
}
