import { sha256 } from './system/files.ts'

/** Returns the same id for the same text, so that making something again creates no duplicate. */
export function deriveUuidUrn(text: string): string {
  const hex = sha256(text)
  return `urn:uuid:${hex.slice(0, 8)}-${hex.slice(8, 12)}-8${hex.slice(13, 16)}-a${hex.slice(17, 20)}-${hex.slice(20, 32)}`
}
