import { fromBase64 } from '../../../lib/base64.ts'
import type { Cluster } from '../state.ts'
import { get } from '../store.ts'

/** A container cannot be created, because it refers to something that does not exist. */
export class MissingConfiguration extends Error {}

/** The content of a ConfigMap or a Secret; null if it is optional and does not exist. */
export function readConfigData(
  c: Cluster,
  kind: 'ConfigMap' | 'Secret',
  { name, optional }: { name: string; optional?: boolean | undefined },
): Map<string, Uint8Array> | null {
  const object = get(c, kind, name)
  if (!object && optional) return null
  if (!object) throw new MissingConfiguration(`${kind.toLowerCase()} "${name}" not found`)
  const bytesOf = kind === 'Secret' ? fromBase64 : (text: string) => new TextEncoder().encode(text)
  return new Map(Object.entries(object.data ?? {}).map(([key, value]) => [key, bytesOf(value)]))
}

/** Returns the message of a missing ConfigMap or Secret instead of throwing it. */
export function orMissing<T>(read: () => T): { value: T } | { missing: string } {
  try {
    return { value: read() }
  } catch (error) {
    if (error instanceof MissingConfiguration) return { missing: error.message }
    throw error
  }
}
