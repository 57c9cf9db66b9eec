import { sha256 } from '@noble/hashes/sha2.js'
import * as z from 'zod/mini'
import { getFileText, type Files } from '../../contract/files.ts'
import { toHex } from '../../lib/bytes.ts'

/** Lists what an export has added to the learner's files, so that an import can take it away again. */
export const MANIFEST = 'faultline/export.json'

const manifestSchema = z.object({
  title: z.string(),
  /** The digest of each added file, by its path. */
  added: z.record(z.string(), z.string()),
})
export type Manifest = z.infer<typeof manifestSchema>

/** Ignores the ends of lines, which Git changes on Windows. */
export const digestExportedFile = (text: string): string =>
  toHex(sha256(new TextEncoder().encode(text.replaceAll('\r\n', '\n')))).slice(0, 16)

export const buildExportManifest = (title: string, added: Record<string, string>): Manifest => ({
  title,
  added: Object.fromEntries(Object.entries(added).map(([path, text]) => [path, digestExportedFile(text)])),
})

/** Returns null if there is none, or if it cannot be read. */
export function readExportManifest(files: Files): Manifest | null {
  try {
    return manifestSchema.parse(JSON.parse(getFileText(files, MANIFEST) ?? ''))
  } catch {
    return null
  }
}
