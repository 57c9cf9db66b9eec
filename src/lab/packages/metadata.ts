import type { Distribution } from './resolve.ts'
import { normalisePackageName } from './requirement.ts'

/**
 * Parses the METADATA file of an installed package. Source:
 * https://packaging.python.org/en/latest/specifications/core-metadata/
 */
export function readMetadata(text: string): Distribution {
  const all = (key: string): string[] => readMetadataField(text, key)
  return {
    name: normalisePackageName(all('Name')[0] ?? ''),
    version: all('Version')[0] ?? '',
    requires: all('Requires-Dist'),
  }
}

/** The values of one field of a METADATA file. */
export function readMetadataField(text: string, key: string): string[] {
  const head = text.split(/\r?\n\r?\n/, 1)[0]!.replaceAll('\r', '')
  return [...head.matchAll(new RegExp(`^${key}: *(.*(?:\\n[ \\t].*)*)`, 'gim'))].map(([, value]) => value!.trim())
}
