import { isCollection, isMap, isSeq, parseDocument, type Document } from 'yaml'

/** Changes to a lesson.md that leave the rest of it, comments included, as its author wrote it. */

const FRONT = /^(\uFEFF?---[ \t]*\r?\n)([^]*?)(^---[ \t]*\r?$)/m

/** The offset at which the text begins, after the frontmatter. */
export function findBodyStart(source: string): number {
  const found = FRONT.exec(source)
  return found?.index === 0 ? found[0].length : 0
}

const inEndingsOf = (source: string, text: string): string =>
  source.includes('\r\n') ? text.replaceAll(/\r?\n/g, '\r\n') : text

function withFront(source: string, change: (front: Document) => void): string {
  return source.replace(FRONT, (_, opening: string, front: string, closing: string) => {
    const document = parseDocument(front)
    change(document)
    return opening + inEndingsOf(source, document.toString({ lineWidth: 0, flowCollectionPadding: false })) + closing
  })
}

/** Adds an entry to a list in the frontmatter. The entry's own maps and lists each take one line. */
export const withEntry = (source: string, key: 'requests' | 'faults', entry: object): string =>
  withFront(source, (front) => {
    const node: unknown = front.createNode(entry)
    if (isMap(node)) for (const { value } of node.items) if (isCollection(value)) value.flow = true
    const list: unknown = front.get(key, true)
    if (isSeq(list) && list.items.length > 0) list.add(node)
    else front.set(key, front.createNode([node]))
  })

export const withoutKeys = (source: string, keys: readonly string[]): string =>
  keys.some((key) => source.includes(`\n${key}:`))
    ? withFront(source, (front) => keys.forEach((key) => front.delete(key)))
    : source

/** Sets those of `keys` that `values` has. */
export const withKeysOf = <T>(source: string, values: T, keys: readonly (keyof T & string)[]): string =>
  withFront(source, (front) => {
    for (const key of keys)
      if (values[key] !== undefined) front.set(key, front.createNode(values[key], { flow: key === 'seeds' }))
  })

/** [G80] Lets edits count in the whole service, apart from these files and folders. */
export const withLocked = (source: string, locked: readonly string[]): string =>
  withFront(source, (front) => {
    front.delete('editable')
    if (locked.length > 0) front.set('locked', front.createNode(locked))
    else front.delete('locked')
  })

/** Keeps a renamed folder locked, and those in it. */
export function withRenamedLock(source: string, from: string, to: string): string {
  const locked: unknown = parseDocument(FRONT.exec(source)?.[2] ?? '').get('locked')
  const paths = isSeq(locked) ? locked.items.map(String) : []
  const renamed = paths.map((path) => (`${path}/`.startsWith(`${from}/`) ? to + path.slice(from.length) : path))
  if (renamed.every((path, i) => path === paths[i])) return source
  return withFront(source, (front) => front.set('locked', front.createNode(renamed)))
}

export function withPoints(source: string, points: number): string {
  const end = findBodyStart(source)
  return source.slice(0, end).replace(/^(["']?points["']?\s*:\s*)\d+/m, `$1${points}`) + source.slice(end)
}

export interface InsertResult {
  source: string
  /** The line on which the new text begins. */
  line: number
}

function inserted(source: string, at: number, before: string, text: string, after: string): InsertResult {
  const head = source.slice(0, at) + inEndingsOf(source, before)
  return { source: head + inEndingsOf(source, text + after) + source.slice(at), line: head.split('\n').length }
}

/** `cursor` counts from the beginning of the text, so it is negative in the frontmatter. */
const offsetOf = (source: string, cursor = -1): number | undefined =>
  cursor > 0 ? Math.min(source.length, findBodyStart(source) + cursor) : undefined

/** Adds a block after the one that has the cursor, and never inside a container or a fence. Without a cursor, at the end. */
export function withBlock(source: string, block: string, cursor?: number): InsertResult {
  const [begin, wanted = Infinity] = [findBodyStart(source), offsetOf(source, cursor)]
  let [at, depth, isFenced] = [begin, 0, false]
  for (const line of source.slice(begin).split('\n')) {
    const isBetween = line.trim() === '' && depth === 0 && !isFenced
    if (isBetween && at > begin && at < source.length && at >= wanted) return inserted(source, at, '\n', block, '\n')
    if (/^\s*(```|~~~)/.test(line)) isFenced = !isFenced
    else if (!isFenced && /^\s*:{3,}/.test(line)) depth = Math.max(0, depth + (/^\s*:+\s*$/.test(line) ? -1 : 1))
    at += line.length + 1
  }
  return inserted(source.trimEnd(), Infinity, '\n\n', block, '\n')
}

/** A line whose meaning further words would change. */
const STRUCTURAL = /^\s*(:{3}|```|~~~|#|(when|layout|was|fault|request):)/

/** Adds words at the cursor, or else as a paragraph of their own. */
export function withInline(source: string, words: string, cursor?: number): InsertResult {
  const at = offsetOf(source, cursor)
  if (at === undefined || STRUCTURAL.test(source.slice(source.lastIndexOf('\n', at - 1) + 1).split('\n')[0]!))
    return withBlock(source, words, cursor)
  return inserted(source, at, /\s/.test(source[at - 1]!) ? '' : ' ', words, '')
}
