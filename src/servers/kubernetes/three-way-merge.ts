import { isRecord } from '../../lib/is-record.ts'
import { isSameValue } from './identity.ts'

/**
 * What `kubectl apply` does to a live object. It sets what the manifest says, deletes what only the previous manifest
 * said, and keeps the rest. Source: k8s.io/apimachinery/pkg/util/strategicpatch/patch.go
 */

/** The lists that are merged item by item, with the fields that may identify an item. Other lists are replaced. */
const MERGE_KEYS: Record<string, string[]> = {
  containers: ['name'],
  initContainers: ['name'],
  env: ['name'],
  volumes: ['name'],
  volumeMounts: ['mountPath'],
  ports: ['containerPort', 'port'],
}
/** Fields whose members exclude each other: after a change, only those of the manifest remain (`retainKeys`). */
const UNIONS = new Set(['strategy', 'volumes'])

const recordOf = (value: unknown): Record<string, unknown> => (isRecord(value) ? value : {})
const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : [])

/** The part of an object that its manifest spells out, without the defaults. An explicit null stays. */
export function pickManifestFields(object: unknown, given: unknown): unknown {
  if (given === null) return null
  if (Array.isArray(object)) return object.map((item, index) => pickManifestFields(item, listOf(given)[index] ?? item))
  if (!isRecord(object) || !isRecord(given)) return object
  const keys = Object.keys(given).filter((key) => given[key] === null || object[key] !== undefined)
  return Object.fromEntries(keys.map((key) => [key, pickManifestFields(object[key], given[key])]))
}

export function threeWayMerge(live: unknown, previous: unknown, next: unknown, field = ''): unknown {
  if (Array.isArray(next)) return mergeLists(listOf(live), listOf(previous), next, field)
  if (!isRecord(next)) return next
  const [before, merged] = [recordOf(previous), { ...recordOf(live) }]
  for (const key of Object.keys(before)) if (!Object.hasOwn(next, key)) delete merged[key]
  for (const [key, value] of Object.entries(next)) {
    if (value === null) delete merged[key]
    else merged[key] = threeWayMerge(merged[key], before[key], value, key)
  }
  if (!UNIONS.has(field) || isSameValue(merged, live)) return merged
  return Object.fromEntries(Object.entries(merged).filter(([key]) => Object.hasOwn(next, key)))
}

/** Whether a list has items that the manifest lacks. kubectl then sends a patch for their order, every time. */
export function hasOtherItems(merged: unknown, next: unknown): boolean {
  if (!Array.isArray(next))
    return Object.entries(recordOf(next)).some(([key, value]) => hasOtherItems(recordOf(merged)[key], value))
  const items = listOf(merged)
  return items.length > next.length || next.some((item, index) => hasOtherItems(items[index], item))
}

function mergeLists(live: unknown[], previous: unknown[], next: unknown[], field: string): unknown[] {
  const keys = MERGE_KEYS[field]
  if (!keys) return next
  const idOf = (item: unknown): string => keys.map((key) => recordOf(item)[key]).join()
  const find = (items: unknown[], item: unknown): unknown => items.find((one) => idOf(one) === idOf(item))
  const merged = next.map((item) => threeWayMerge(find(live, item), find(previous, item), item, field))
  // An item that no manifest has named, such as a variable from `kubectl set env`, stays before its live successors.
  for (const [index, item] of live.entries()) {
    if (find(next, item) || find(previous, item)) continue
    const successor = merged.findIndex((one) => find(live.slice(index + 1), one))
    merged.splice(successor < 0 ? merged.length : successor, 0, item)
  }
  return merged
}
