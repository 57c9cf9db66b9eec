import { add, negateNumber } from '../data/number.ts'
import type { Item, Value } from '../data/value.ts'
import { invalid } from '../error.ts'
import { getChildValue, valueAt, type Path } from './path.ts'

/** What SET can assign. */
export type Source =
  | { kind: 'path'; path: Path }
  | { kind: 'value'; value: Value }
  | { kind: 'if_not_exists'; path: Path; otherwise: Source }
  | { kind: 'list_append' | '+' | '-'; operands: [Source, Source] }

interface NumberValue {
  type: 'N'
  value: string
}
export type SetValue = Extract<Value, { type: 'SS' | 'NS' | 'BS' }>

export type Action =
  | { kind: 'SET'; path: Path; source: Source }
  | { kind: 'REMOVE'; path: Path }
  | { kind: 'ADD'; path: Path; value: NumberValue | SetValue }
  | { kind: 'DELETE'; path: Path; value: SetValue }

const WRONG_TYPE = 'An operand in the update expression has an incorrect data type'

/** The item after an update. All values come from the item as it was. */
export function applyUpdate(item: Item, actions: readonly Action[]): Item {
  const changes = actions.map((action): [Path, Value | undefined] => [action.path, newValue(item, action)])
  const document = new Changing(item)
  for (const [path, value] of changes) document.place(path, value)
  return document.finish()
}

function newValue(item: Item, action: Action): Value | undefined {
  switch (action.kind) {
    case 'SET':
      return evaluate(item, action.source)
    case 'REMOVE':
      return undefined
    case 'ADD':
      return added(valueAt(item, action.path), action.value)
    case 'DELETE':
      return without(valueAt(item, action.path), action.value)
  }
}

function evaluate(item: Item, source: Source): Value {
  switch (source.kind) {
    case 'value':
      return source.value
    case 'if_not_exists':
      return valueAt(item, source.path) ?? evaluate(item, source.otherwise)
    case 'path': {
      const value = valueAt(item, source.path)
      if (!value) throw invalid('The provided expression refers to an attribute that does not exist in the item')
      return value
    }
  }
  const [left, right] = source.operands.map((operand) => evaluate(item, operand)) as [Value, Value]
  if (source.kind === 'list_append') {
    if (left.type !== 'L' || right.type !== 'L') throw invalid(WRONG_TYPE)
    return { type: 'L', value: [...left.value, ...right.value] }
  }
  if (left.type !== 'N' || right.type !== 'N') throw invalid(WRONG_TYPE)
  return { type: 'N', value: add(left.value, source.kind === '+' ? right.value : negateNumber(right.value)) }
}

function added(old: Value | undefined, value: NumberValue | SetValue): Value {
  if (!old) return value
  if (old.type !== value.type) throw invalid(WRONG_TYPE)
  if (value.type === 'N') return { type: 'N', value: add(old.value as string, value.value) }
  return { type: value.type, value: [...new Set([...(old as SetValue).value, ...value.value])] }
}

function without(old: Value | undefined, { type, value }: SetValue): Value | undefined {
  if (!old) return undefined
  if (old.type !== type) throw invalid(WRONG_TYPE)
  const gone = new Set(value)
  const rest = (old as SetValue).value.filter((member) => !gone.has(member))
  return rest.length > 0 ? { type, value: rest } : undefined
}

const NO_PLACE = 'The document path provided in the update expression is invalid for update'

type Document = Extract<Value, { type: 'M' | 'L' }>
type List = Extract<Value, { type: 'L' }>

/** An item that is being changed. Only the documents on the way to a change are copied, each once. */
class Changing {
  readonly #whole: Extract<Value, { type: 'M' }>
  readonly #copies = new Set<Value>()
  /**
   * Lists keep their indexes until all changes are made. Then what was taken away closes up, and what was set beyond
   * the end follows in order.
   */
  readonly #lists = new Map<List, [index: number, value: Value][]>()

  constructor(item: Item) {
    this.#whole = { type: 'M', value: new Map(item) }
  }

  /** Puts a value at the end of a path, or takes away what is there. */
  place(path: Path, value: Value | undefined): void {
    const parent = path.slice(0, -1).reduce((document, step) => this.#copyOf(document, step), this.#whole as Document)
    const last = path.at(-1)!
    if (parent.type === 'M' && typeof last === 'string') {
      if (value) parent.value.set(last, value)
      else parent.value.delete(last)
    } else if (parent.type === 'L' && typeof last === 'number') this.#placeInList(parent, last, value)
    else throw invalid(NO_PLACE)
  }

  #placeInList(list: List, index: number, value: Value | undefined): void {
    const beyond = this.#lists.get(list) ?? []
    this.#lists.set(list, beyond)
    if (index < list.value.length) list.value[index] = value!
    else if (value) beyond.push([index, value])
  }

  #copyOf(parent: Document, step: string | number): Document {
    const child = getChildValue(parent, step)
    if (child?.type !== 'M' && child?.type !== 'L') throw invalid(NO_PLACE)
    if (this.#copies.has(child)) return child
    const copy: Document =
      child.type === 'M' ? { type: 'M', value: new Map(child.value) } : { type: 'L', value: [...child.value] }
    this.#copies.add(copy)
    if (parent.type === 'M') parent.value.set(step as string, copy)
    else parent.value[step as number] = copy
    return copy
  }

  finish(): Item {
    for (const [list, beyond] of this.#lists) {
      const kept = list.value.filter((one: Value | undefined) => one !== undefined)
      list.value = [...kept, ...beyond.sort(([a], [b]) => a - b).map(([, value]) => value)]
    }
    return this.#whole.value
  }
}
