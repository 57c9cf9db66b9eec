import { isRecord } from '../../../lib/is-record.ts'
import { joinFieldPath, type Place } from '../documents.ts'

/** An object on its way through Kustomize. Nothing has validated it yet, so any field may hold anything. */
export interface Resource {
  value: Fields
  /** The manifest or the generator that it comes from. */
  origin: (field: string) => Place
  /** What has changed it since, oldest first. */
  changes: { before: Fields; placeOf: (field: string) => Place }[]
  /** Its earlier names, by which patches and references may still know it. */
  aliases: string[]
  /** The prefixes and suffixes that it has got, innermost first. */
  affixes: string[]
  needsHash: boolean
}

export type Fields = Record<string, unknown>

export const recordOrEmpty = (value: unknown): Fields => (isRecord(value) ? value : {})
export const arrayOrEmpty = (value: unknown): unknown[] => (Array.isArray(value) ? value : [])
export const stringOrEmpty = (value: unknown): string => (typeof value === 'string' ? value : '')

export const getResourceMetadata = ({ value }: Pick<Resource, 'value'>): Fields => recordOrEmpty(value['metadata'])
export const getResourceKind = ({ value }: Pick<Resource, 'value'>): string => stringOrEmpty(value['kind'])
export const getResourceName = (resource: Pick<Resource, 'value'>): string =>
  stringOrEmpty(getResourceMetadata(resource)['name'])
export const listResourceNames = (resource: Resource): string[] => [...resource.aliases, getResourceName(resource)]
export const getResourceNamespace = (resource: Pick<Resource, 'value'>): string =>
  stringOrEmpty(getResourceMetadata(resource)['namespace']) || 'default'

export function groupAndVersion({ value }: Pick<Resource, 'value'>): [string, string] {
  const [first = '', second] = stringOrEmpty(value['apiVersion']).split('/')
  return second === undefined ? ['', first] : [first, second]
}

export const newResource = (value: Fields, origin: Resource['origin']): Resource => ({
  value,
  origin,
  changes: [],
  aliases: [],
  affixes: [],
  needsHash: false,
})

/** `edit` changes a copy of the object, or returns another. */
export function editResource(resource: Resource, placeOf: Resource['origin'], edit: (copy: Fields) => unknown): void {
  const [before, name] = [resource.value, getResourceName(resource)]
  // Unlike structuredClone, this separates a value that a patch has put in two places.
  const copy = JSON.parse(JSON.stringify(before)) as Fields
  resource.value = recordOrEmpty(edit(copy) ?? copy)
  resource.changes.push({ before, placeOf })
  if (getResourceName(resource) !== name) resource.aliases.push(name)
}

/** The maps at a path such as spec.containers.env, through any lists. `creates`: missing maps are added. */
export function mapsAt(value: unknown, path: string, creates = false): Fields[] {
  if (Array.isArray(value)) return value.flatMap((item) => mapsAt(item, path, creates))
  if (!isRecord(value)) return []
  if (path === '') return [value]
  const [key = '', ...rest] = path.split('.')
  if (creates) value[key] ??= {}
  return mapsAt(value[key], rest.join('.'), creates)
}

/** Where the line is that has given a field its value: in the last patch that touched it, or else in its manifest. */
export function locateResourceField({ value, changes, origin }: Resource, field: string): Place {
  let [after, at] = [value, field]
  for (const { before, placeOf } of changes.toReversed()) {
    const earlier = findMatchingField(at, after, before)
    if (earlier === null) return placeOf(at)
    ;[after, at] = [before, earlier]
  }
  return origin(at)
}

/** The same field in another version of an object, whose lists may have another order. Null if it differs there. */
export function findMatchingField(field: string, own: unknown, other: unknown, valuesCount = true): string | null {
  let found = ''
  for (const [, index, key = ''] of field.matchAll(/\[(\d+)\]|([^.[\]]+)/g)) {
    if (index === undefined)
      [own, other, found] = [recordOrEmpty(own)[key], recordOrEmpty(other)[key], joinFieldPath(found, key)]
    else {
      own = arrayOrEmpty(own)[Number(index)]
      const { name } = recordOrEmpty(own)
      const at =
        name === undefined
          ? Number(index)
          : arrayOrEmpty(other).findIndex((item) => recordOrEmpty(item)['name'] === name)
      ;[other, found] = [arrayOrEmpty(other)[at], `${found}[${at}]`]
    }
    if (own === undefined) return found
    if (other === undefined) return null
  }
  return valuesCount && typeof own !== 'object' && own !== other ? null : found
}
