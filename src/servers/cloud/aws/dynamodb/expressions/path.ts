import type { Item, Value } from '../data/value.ts'
import { invalid } from '../error.ts'
import type { Placeholders } from './placeholders.ts'
import type { Problems } from './problems.ts'
import { isReserved } from './reserved.ts'
import type { Tokens } from './tokens.ts'

/** The way to a value in an item: an attribute's name, then keys of maps and indexes of lists. */
export type Path = [attribute: string, ...steps: (string | number)[]]

const MAX_LIST_INDEX = 2 ** 31 - 1

/** Reads `a.#b[2]`. */
export function readPath(tokens: Tokens, placeholders: Placeholders, problems: Problems): Path {
  const path: Path = [readName(tokens, placeholders, problems)]
  for (;;) {
    if (tokens.takeIf('.')) path.push(readName(tokens, placeholders, problems))
    else if (tokens.takeIf('[')) {
      const index = tokens.takeKind('number')
      if (Number(index) > MAX_LIST_INDEX)
        throw invalid(`List index is not within the allowable range; index: [${index}]`)
      path.push(Number(index))
      tokens.expect(']')
    } else return path
  }
}

function readName(tokens: Tokens, placeholders: Placeholders, problems: Problems): string {
  if (tokens.next.kind === 'name') {
    const { text } = tokens.take()
    const name = placeholders.name(text)
    if (name === undefined)
      problems.note(
        'name',
        `An expression attribute name used in the document path is not defined; attribute name: ${text}`,
      )
    return name ?? text
  }
  const name = tokens.takeKind('word')
  if (isReserved(name)) problems.note('reserved', `Attribute name is a reserved keyword; reserved keyword: ${name}`)
  return name
}

export const showPath = (path: Path): string =>
  `[${path.map((step) => (typeof step === 'number' ? `[${step}]` : step)).join(', ')}]`

/** No two paths of an update or a projection may lead to the same value, or one into the other's. */
export function checkNoOverlap(paths: readonly Path[], problems: Problems): void {
  paths.forEach((path, index) => {
    for (const other of paths.slice(0, index)) checkTwo(other, path, problems)
  })
}

function checkTwo(one: Path, other: Path, problems: Problems): void {
  const both = (): string =>
    `must remove or rewrite one of these paths; path one: ${showPath(one)}, path two: ${showPath(other)}`
  for (let at = 0; at < Math.min(one.length, other.length); at++) {
    if (typeof one[at] !== typeof other[at])
      return problems.note('conflict', `Two document paths conflict with each other; ${both()}`)
    if (one[at] !== other[at]) return
  }
  problems.note('overlap', `Two document paths overlap with each other; ${both()}`)
}

export function valueAt(item: Item | undefined, [attribute, ...steps]: Path): Value | undefined {
  let value = item?.get(attribute)
  for (const step of steps) value = value && getChildValue(value, step)
  return value
}

export function getChildValue(value: Value, step: string | number): Value | undefined {
  if (typeof step === 'number') return value.type === 'L' ? value.value[step] : undefined
  return value.type === 'M' ? value.value.get(step) : undefined
}
