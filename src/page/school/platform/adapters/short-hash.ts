import { sha256 } from '@noble/hashes/sha2.js'
import { strToU8 } from 'fflate'

/** Six letters and digits that stand for a text. They detect accidents, not forgery: a platform has room for little. */
export const shortHash = (text: string): string =>
  (new DataView(sha256(strToU8(text)).buffer).getUint32(0) % 36 ** 6).toString(36).padStart(6, '0')
