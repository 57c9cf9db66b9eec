import { isRecord } from '../../lib/is-record.ts'

/** RFC 6902. As in the library that Kubernetes uses, `replace` also sets a key that a map lacks. */

export class PatchError extends Error {}

const OPERATIONS = ['add', 'replace', 'remove', 'move', 'copy', 'test']

/** Returns a changed copy, or throws a `PatchError`. */
export const jsonPatch = (object: unknown, patch: unknown): unknown => [patch].flat().reduce(applyOperation, object)

const isPointer = (path: unknown): path is string => typeof path === 'string' && path.startsWith('/')

const keysOf = (pointer: string): string[] =>
  pointer
    .slice(1)
    .split('/')
    .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'))

const entriesOf = (value: unknown): [string, unknown][] | null =>
  typeof value === 'object' && value !== null ? Object.entries(value) : null

const valueAt = (object: unknown, pointer: string): unknown =>
  keysOf(pointer).reduce((parent, key) => entriesOf(parent)?.find(([own]) => own === key)?.[1], object)

function isEqual(a: unknown, b: unknown): boolean {
  const [left, right] = [entriesOf(a), entriesOf(b)]
  if (!left || !right) return a === b
  return left.length === right.length && left.every(([key, one]) => isEqual(one, (b as Record<string, unknown>)[key]))
}

/** Copies of copies double an object's size with each operation. */
const MAX_COPY_LENGTH = 20_000

function applyOperation(object: unknown, operation: unknown): unknown {
  const { op, path, from, value = null } = isRecord(operation) ? operation : ({} as Record<string, unknown>)
  if (typeof op !== 'string' || !OPERATIONS.includes(op) || !isPointer(path))
    throw new PatchError('a JSON patch is a list such as [{"op": "replace", "path": "/spec/replicas", "value": 2}]')
  if (op === 'test') {
    if (isEqual(valueAt(object, path) ?? null, value)) return object
    throw new PatchError(`the patch's test of ${path} fails`)
  }
  if (op !== 'move' && op !== 'copy') return edited(object, op, path, value)
  const taken = isPointer(from) ? valueAt(object, from) : undefined
  if (taken === undefined) throw new PatchError(`the patch cannot ${op} from ${String(from)}: there is nothing`)
  if (op === 'copy' && JSON.stringify(taken).length > MAX_COPY_LENGTH)
    throw new PatchError(`the patch cannot copy ${String(from)}: it is longer than ${MAX_COPY_LENGTH} characters`)
  return edited(op === 'move' ? edited(object, 'remove', from as string, null) : object, 'add', path, taken)
}

function edited(object: unknown, op: string, path: string, value: unknown): unknown {
  const edit = (parent: unknown, [key = '', ...rest]: string[]): unknown => {
    const [entries, isList] = [entriesOf(parent), Array.isArray(parent)]
    const at = entries?.findIndex(([own]) => own === key) ?? -1
    const sets = rest.length === 0 && (op === 'add' || (op === 'replace' && !isList))
    const appends = sets && (!isList || key === '-' || key === String(entries?.length))
    if (!entries || (at < 0 && !appends)) throw new PatchError(`the patch cannot ${op} ${path}: there is no "${key}"`)
    if (at < 0) entries.push([key, value])
    else if (rest.length > 0) entries[at] = [key, edit(entries[at]![1], rest)]
    else if (op === 'remove') entries.splice(at, 1)
    else entries.splice(at, sets && isList ? 0 : 1, [key, value])
    return isList ? entries.map(([, item]) => item) : Object.fromEntries(entries)
  }
  return edit(object, keysOf(path))
}
