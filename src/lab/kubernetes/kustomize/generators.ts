import { sha256 } from '@noble/hashes/sha2.js'
import { toFileBytes, type FileContent } from '../../../contract/files.ts'
import { toBase64 } from '../../../lib/base64.ts'
import { toHex } from '../../../lib/bytes.ts'
import { lastPart } from '../image-folders.ts'
import type { Generator, Kustomization } from './kustomization.ts'
import {
  editResource,
  recordOrEmpty,
  getResourceKind,
  getResourceMetadata,
  getResourceName,
  listResourceNames,
  newResource,
} from './resource.ts'
import type { Fields, Resource } from './resource.ts'

/** `configMapGenerator` and `secretGenerator`. Source: kubernetes-sigs/kustomize, api/kv, api/hasher and api/resmap */

const KINDS = { configMapGenerator: 'ConfigMap', secretGenerator: 'Secret' } as const

export function runGenerators(k: Kustomization, resources: Resource[]): void {
  for (const key of ['configMapGenerator', 'secretGenerator'] as const)
    for (const [i, generator] of (k.settings[key] ?? []).entries()) {
      const [field, kind] = [`${key}[${i}]`, KINDS[key]]
      const { name = '', behavior = 'create', namespace } = generator
      const made = generated(k, field, kind, generator)
      const old = resources.find(
        (one) =>
          getResourceKind(one) === kind &&
          listResourceNames(one).includes(name) &&
          (!namespace || namespace === (getResourceMetadata(one)['namespace'] ?? 'default')),
      )
      if (name === '') k.refuse(field, 'a generator needs a name', 'Add `name`.')
      else if (!['create', 'merge', 'replace'].includes(behavior))
        k.refuse(`${field}.behavior`, `there is no behaviour \`${behavior}\``, 'Write `create`, `merge` or `replace`.')
      else if (behavior === 'create' && old)
        k.refuse(field, `there is already a ${kind} \`${name}\``, 'Add `behavior: merge` or `behavior: replace`.')
      else if (behavior === 'create') resources.push(made)
      else if (old) absorb(old, made, behavior === 'merge')
      else k.refuse(`${field}.behavior`, `there is no ${kind} \`${name}\` to ${behavior}`, 'Remove `behavior`.')
    }
}

const unlessEmpty = (maps: Record<string, Fields>): Fields =>
  Object.fromEntries(Object.entries(maps).filter(([, one]) => Object.keys(one).length > 0))

function generated(k: Kustomization, field: string, kind: string, generator: Generator): Resource {
  const { name, namespace, type, options = {} } = generator
  const shared = k.settings.generatorOptions ?? {}
  const pairs = [...pairsOf(k, field, generator)]
  const isText = ([, content]: [string, FileContent]): boolean => kind === 'ConfigMap' && typeof content === 'string'
  const texts = Object.fromEntries(pairs.filter(isText))
  const encoded = Object.fromEntries(
    pairs.filter((pair) => !isText(pair)).map(([key, content]) => [key, wrapped(toBase64(toFileBytes(content)))]),
  )
  const tags = unlessEmpty({
    labels: { ...shared.labels, ...options.labels },
    annotations: { ...shared.annotations, ...options.annotations },
  })
  const value = {
    apiVersion: 'v1',
    kind,
    metadata: { name, ...(namespace && { namespace }), ...tags },
    ...(kind === 'Secret'
      ? { type: type || 'Opaque', data: encoded }
      : unlessEmpty({ data: texts, binaryData: encoded })),
    ...((options.immutable || shared.immutable) && { immutable: true }),
  }
  const needsHash = !options.disableNameSuffixHash && !shared.disableNameSuffixHash
  return { ...newResource(value, () => k.placeOf(field)), needsHash }
}

/** The line breaks count towards the hash. */
const wrapped = (base64: string): string => (base64.length < 70 ? base64 : base64.replace(/.{1,70}/g, '$&\n'))

function pairsOf(k: Kustomization, field: string, generator: Generator): Map<string, FileContent> {
  const { envs = [], env, literals = [], files = [] } = generator
  const pairs = new Map<string, FileContent>()
  const put = (at: string, key: string, content: FileContent): void => {
    if (pairs.has(key)) k.refuse(at, `the key \`${key}\` is here twice`, 'Keep one of them.')
    pairs.set(key, content)
  }
  for (const [i, name] of [...envs, ...(env ? [env] : [])].entries()) {
    const at = i < envs.length ? `${field}.envs[${i}]` : `${field}.env`
    const content = k.read(at, name)?.content ?? ''
    if (typeof content !== 'string') k.refuse(at, `${name} is not UTF-8 text`, 'Save it as UTF-8.')
    // Unlike a shell, Kustomize keeps the quotes of a value here.
    else
      for (const [, key, value = ''] of content.matchAll(/^[^\S\n]*([^#=\s][^=\r\n]*)(?:=(.*))?/gm))
        put(at, key!, value)
  }
  for (const [i, literal] of literals.entries()) {
    const [, key, value = ''] = /^([^=]+)=(.*)$/s.exec(literal) ?? []
    if (key === undefined) k.refuse(`${field}.literals[${i}]`, `\`${literal}\` is no pair`, 'Write KEY=VALUE.')
    else put(`${field}.literals[${i}]`, key, value.replace(/^(["'])(.*)\1$/s, '$2'))
  }
  for (const [i, source] of files.entries()) {
    const [, key, name = ''] = /^(?:([^=]+)=)?(.*)$/s.exec(source)!
    const file = k.read(`${field}.files[${i}]`, name)
    if (file) put(`${field}.files[${i}]`, key ?? lastPart(name), file.content)
  }
  return pairs
}

/** The result keeps the name of the old object, and has a hash only if both would. */
function absorb(old: Resource, made: Resource, merges: boolean): void {
  const joined = (before: Fields, after: Fields, keys: string[]): Fields =>
    unlessEmpty(
      Object.fromEntries(keys.map((key) => [key, { ...recordOrEmpty(before[key]), ...recordOrEmpty(after[key]) }])),
    )
  const { name, namespace } = getResourceMetadata(old)
  const tags = joined(getResourceMetadata(old), getResourceMetadata(made), ['labels', 'annotations'])
  editResource(old, made.origin, (before) => ({
    ...made.value,
    metadata: { name, ...(namespace !== undefined && { namespace }), ...tags },
    ...(merges && joined(before, made.value, ['data', 'binaryData'])),
  }))
  old.needsHash &&= made.needsHash
}

/** So that no hash spells a word or looks like a number. */
const DISGUISES: Record<string, string> = { 0: 'g', 1: 'h', 3: 'k', a: 'm', e: 't' }

/** JSON as Go writes it. */
const quoted = (value: unknown): string =>
  JSON.stringify(value).replace(/[<>&\u2028\u2029]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`)
const sorted = (map: Fields, write: (value: unknown) => string): string =>
  `{${Object.keys(map)
    .sort()
    .map((key) => `${quoted(key)}:${write(map[key])}`)
    .join(',')}}`

/** A name that changes with the content, so that a change rolls out the pods that use it. */
export function appendHash(resource: Resource): void {
  if (!resource.needsHash) return
  const { kind, data = '', binaryData, stringData, type } = resource.value
  const extra = kind === 'Secret' ? { type, stringData } : { binaryData }
  // Kustomize has a field for the name, but leaves it empty.
  const hashed = JSON.parse(JSON.stringify({ kind, name: '', data, ...extra })) as Fields
  const text = sorted(hashed, (one) => (typeof one === 'object' ? sorted(recordOrEmpty(one), quoted) : quoted(one)))
  const hash = toHex(sha256(toFileBytes(text)))
    .slice(0, 10)
    .replace(/[013ae]/g, (one) => DISGUISES[one]!)
  const name = `${getResourceName(resource)}-${hash}`
  editResource(resource, resource.origin, (value) => void (recordOrEmpty(value['metadata'])['name'] = name))
}
