import { isRecord } from '../../../lib/is-record.ts'
import { recordOrEmpty, arrayOrEmpty } from './resource.ts'

/** Kustomize's strategic merge, which differs from the API server's in the order of a list. Source: kyaml/yaml/merge2 */

/** The lists that are merged item by item, with the fields that identify an item. Other lists are replaced. */
const MERGE_KEYS = new Map(
  Object.entries({
    containers: ['name'],
    initContainers: ['name'],
    env: ['name'],
    volumes: ['name'],
    imagePullSecrets: ['name'],
    volumeMounts: ['mountPath'],
    hostAliases: ['ip'],
    topologySpreadConstraints: ['topologyKey'],
    ports: ['containerPort', 'port'],
  }),
)

const DIRECTIVE = '$patch'

/** Returns undefined for what the patch deletes. `mergesLists` is false for a kind that Kustomize has no schema of. */
export function strategicMerge(old: unknown, patch: unknown, mergesLists: boolean, field = ''): unknown {
  if (patch === null) return undefined
  if (Array.isArray(patch)) {
    const keys = mergesLists ? MERGE_KEYS.get(field) : undefined
    const items = patch.filter((item) => !isDirective(item))
    const replaces = patch.some((item) => isDirective(item) && recordOrEmpty(item)[DIRECTIVE] === 'replace')
    return keys ? mergeLists(replaces ? [] : arrayOrEmpty(old), items, keys) : items
  }
  if (!isRecord(patch)) return patch
  const { [DIRECTIVE]: directive, ...fields } = patch
  if (directive === 'delete') return undefined
  const merged = new Map(directive === 'replace' ? [] : Object.entries(recordOrEmpty(old)))
  for (const [key, value] of Object.entries(fields))
    merged.set(key, strategicMerge(merged.get(key), value, mergesLists, key))
  return Object.fromEntries([...merged].filter(([, value]) => value !== undefined))
}

const isDirective = (item: unknown): boolean => Object.keys(recordOrEmpty(item)).join() === DIRECTIVE

/** The patch's items come first. */
function mergeLists(old: unknown[], patch: unknown[], keys: string[]): unknown[] {
  const idOf = (item: unknown): string => JSON.stringify(keys.map((key) => recordOrEmpty(item)[key]))
  const find = (items: unknown[], item: unknown): unknown => items.find((one) => idOf(one) === idOf(item))
  const merged = patch.map((item) => strategicMerge(find(old, item), item, true))
  return [...merged.filter((item) => item !== undefined), ...old.filter((item) => find(patch, item) === undefined)]
}
