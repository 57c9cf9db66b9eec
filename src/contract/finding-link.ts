import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate'
import * as z from 'zod/mini'
import { fromBase64, toBase64 } from '../lib/base64.ts'
import { findJsonExcess } from '../lib/measure-json.ts'
import { parseJson } from '../lib/parse-json.ts'
import { findingSchema } from './swarm.ts'

/** The most bytes that it may unpack to. */
const MAX_UNPACKED_BYTES = 1 << 20
/** The most characters. Unpacking goes on beyond the room for its result, and can yield a thousand bytes for each. */
const MAX_LENGTH = 100_000
const MAX_VALUES = 100_000

/** A finding, and the set-up steps that its run needs. */
export const savedFindingSchema = z.object({ finding: findingSchema, before: z.array(z.string()) })
export type SavedFinding = z.infer<typeof savedFindingSchema>

/** [E43] The value of the query parameter `finding`, with which a folder's page opens a finding in the debugger. */
export const writeFindingLink = (saved: SavedFinding): string =>
  toBase64(deflateSync(strToU8(JSON.stringify(saved)), { level: 9 }))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '.')

/** Returns null if the text is damaged. */
export function readFindingLink(text: string): SavedFinding | null {
  if (text.length > MAX_LENGTH) return null
  try {
    const packed = fromBase64(text.replaceAll('-', '+').replaceAll('_', '/').replaceAll('.', '='))
    const json = strFromU8(inflateSync(packed, { out: new Uint8Array(MAX_UNPACKED_BYTES) }))
    return findJsonExcess(json, MAX_VALUES) === null ? savedFindingSchema.parse(parseJson(json)) : null
  } catch {
    return null
  }
}
