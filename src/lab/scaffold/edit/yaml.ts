import {
  Document,
  isAlias,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  parseDocument,
  visit,
  type Node,
  type Pair,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml'
import { indentAt, indented, insertLines, lineStart, nextLine, splice } from './text.ts'

/**
 * Adds to a YAML file. The parsed document only says where; the new lines are spliced into the text, because writing
 * the whole document again would change the learner's layout.
 */

type Path = readonly string[]
type Collection = YAMLMap | YAMLSeq

/** One edit looks at the same text many times. */
let latest: { text: string; document: Document } | undefined
function parsed(text: string): Document {
  if (latest?.text !== text) latest = { text, document: parseDocument(text) }
  return latest.document
}

/** Parses YAML into a value for the functions below, which keep its quotes, brackets and comments. */
export const fragment = (yaml: string): unknown => parseDocument(yaml).contents

/** The node at a path, following aliases and merge keys. */
export function nodeAt(text: string, path: Path): unknown {
  const document = parsed(text)
  return path.reduce<unknown>((node, key) => valueIn(document, node, key), document.contents)
}

export const keysAt = (text: string, path: Path): string[] => {
  const node = nodeAt(text, path)
  return isMap(node) ? node.items.map(keyOf) : []
}

/** Adds a key that the map at `path` lacks, and the map itself if it is missing. `comment` goes above the key. */
export function addEntry(text: string, path: Path, key: string, value: unknown, comment = ''): string {
  return addTo(text, path, new Map([[key, value]]), comment)
}

/** Appends to the list at `path`, and adds the list if it is missing. */
export const addItem = (text: string, path: Path, item: unknown): string => addTo(text, path, [item], '')

/** Turns the list of names at `path` into a map in which each name has the value `flow`, keeping its comments. */
export function listToMap(given: string, path: Path, flow: string): string {
  let text = spelledOut(given, path)
  const { key, value: list } = pairAt(text, path) as { key: Node; value: YAMLSeq<Node> }
  const [start, end] = list.range!
  const isFlush = !list.flow && indentAt(text, start) === indentAt(text, key.range![0])
  const deeper = isFlush ? ' '.repeat(styleOf(text).indent) : ''
  if (list.flow) text = splice(splice(text, end - 1, end, '}'), start, start + 1, '{')
  for (const { range } of list.items.toReversed()) {
    const [from, to] = range!
    text = splice(text, to, to, `: ${flow}`)
    if (!list.flow) text = splice(text, text.lastIndexOf('-', from - 1), from, deeper)
  }
  return text
}

function addTo(given: string, path: Path, more: Map<string, unknown> | unknown[], comment: string): string {
  const text = spelledOut(given, path)
  if (path.length === 0) return append(text, parsed(text).contents as YAMLMap, more, comment)
  const pair = pairAt(text, path)
  if (pair === undefined) return addEntry(text, path.slice(0, -1), path.at(-1)!, more)
  return isCollection(pair.value) ? append(text, pair.value, more, comment) : replaceValue(text, path, more)
}

/** Gives each step of the path a value of its own, where it had an alias or an inherited one. The data stay equal. */
function spelledOut(given: string, path: Path): string {
  let text = given
  for (let length = 1; length <= path.length; length++) {
    const here = path.slice(0, length)
    const [own, node] = [pairAt(text, here), nodeAt(text, here)]
    if (own === undefined && isCollection(node)) text = addEntry(text, here.slice(0, -1), here.at(-1)!, copyOf(node))
    else if (isAlias(own?.value) && isCollection(node))
      text = replaceValue(text, here, isMap(node) ? fragment(`<<: *${own.value.source}`) : copyOf(node))
  }
  return text
}

function append(text: string, collection: Collection, more: unknown, comment: string): string {
  const last = collection.items.at(-1)
  if (collection.flow) {
    const at = last === undefined ? collection.range![0] + 1 : endOf(last)
    return splice(text, at, at, `${last === undefined ? '' : ', '}${flowOf(more).slice(1, -1)}`)
  }
  const indent = indentAt(text, collection.range![0])
  let at = nextLine(text, endOf(last) - 1)
  // Comments that are indented further belong to the last entry.
  while (at < text.length && isInnerComment(text.slice(at, nextLine(text, at)), indent)) at = nextLine(text, at)
  const lines = `${comment === '' ? '' : `# ${comment}\n`}${blockOf(more, text)}`
  return insertLines(text, at, `${isSpaced(text, collection, lines) ? '\n' : ''}${indented(lines, indent)}`)
}

const isInnerComment = (line: string, indent: string): boolean => line.startsWith(`${indent} `) && /^\s*#/.test(line)

/** Whether a blank line goes before a new entry: as before the last one, and between services or top-level keys. */
function isSpaced(text: string, { items, range }: Collection, lines: string): boolean {
  const last = items.at(-1)
  if (!isPair(last) || !lines.includes('\n')) return false
  if (items.length > 1) return isNode(last.key) && last.key.spaceBefore === true
  return indentAt(text, range![0]).length <= styleOf(text).indent && isMap(last.value) && last.value.items.length > 0
}

/** Replaces an alias or an empty value. */
function replaceValue(text: string, path: Path, value: unknown): string {
  const { key, value: old } = pairAt(text, path) as Pair<Node, Node | null>
  const from = old === null ? key.range![1] : text.indexOf(':', key.range![1]) + 1
  const to = old === null || old.range![0] === old.range![1] ? from : old.range![1]
  const parent = nodeAt(text, path.slice(0, -1)) as YAMLMap
  const block = blockOf(value, text)
  if (parent.flow || /^[[{]/.test(block)) return splice(text, from, to, `${old === null ? ':' : ''} ${flowOf(value)}`)
  const emptied = splice(text, from, to, '')
  const indent = indentAt(text, key.range![0]) + ' '.repeat(styleOf(text).indent)
  return insertLines(emptied, nextLine(emptied, from), indented(block, indent))
}

/** Where the text of a node ends, without the comments after it. */
function endOf(node: unknown): number {
  if (isPair(node)) return endOf(isNode(node.value) ? node.value : node.key)
  return isCollection(node) && !node.flow ? endOf(node.items.at(-1)) : (node as Node).range![1]
}

const keyOf = ({ key }: Pair): string => (isScalar(key) ? (key.source ?? String(key.value)) : '')
const pairIn = (map: unknown, key: string): Pair | undefined =>
  isMap(map) ? map.items.find((pair) => keyOf(pair) === key) : undefined
const pairAt = (text: string, path: Path): Pair | undefined => pairIn(nodeAt(text, path.slice(0, -1)), path.at(-1)!)

function valueIn(document: Document, map: unknown, key: string): unknown {
  const resolved = (node: unknown): unknown => (isAlias(node) ? node.resolve(document) : node)
  const own = pairIn(map, key)
  if (own !== undefined) return resolved(own.value)
  const merged = resolved(pairIn(map, '<<')?.value)
  return (isSeq(merged) ? merged.items.map(resolved) : isMap(merged) ? [merged] : [])
    .map((base) => valueIn(document, base, key))
    .find((value) => value !== undefined)
}

/** A copy without the comments and anchors of the original. */
function copyOf(node: Node): Node {
  const copy = node.clone() as Node
  visit(copy, {
    Node: (_key, inner) => void Object.assign(inner, { comment: null, commentBefore: null, anchor: undefined }),
  })
  return copy
}

/** How far the file indents a map, and whether it indents a list below its key. */
function styleOf(text: string): { indent: number; indentSeq: boolean } {
  const steps: { map?: number; list?: number } = {}
  visit(parsed(text), {
    Pair(_key, { key, value }) {
      if (!isNode(key) || !isCollection(value) || value.flow) return
      const column =
        key.range![0] - lineStart(text, key.range![0]) - Number(key.range![0] === 1 && text[0] === '\uFEFF')
      steps[isMap(value) ? 'map' : 'list'] ??= indentAt(text, value.range![0]).length - column
    },
  })
  return { indent: steps.map || steps.list || 2, indentSeq: steps.list !== 0 }
}

const WRITING = { lineWidth: 0, flowCollectionPadding: false, verifyAliasOrder: false }

const blockOf = (value: unknown, text: string): string =>
  new Document(value).toString({ ...WRITING, ...styleOf(text) }).trimEnd()

function flowOf(value: unknown): string {
  const node = copyOf(new Document(value).contents as Node)
  visit(node, { Collection: (_key, inner) => void (inner.flow = true) })
  return new Document(node).toString(WRITING).trim()
}
