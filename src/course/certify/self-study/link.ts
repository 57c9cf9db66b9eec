import { deflateSync, strToU8 } from 'fflate'
import { MAX_UNPACKED_BYTES, MAX_LINK_LENGTH, toBase64Url, unpack } from '../../../contract/link-encoding.ts'
import { damagedEvidenceError, parseEvidence, type Evidence } from './evidence.ts'
import { VERIFY_PATH } from './certificate-sheet.ts'

/** Tells a link with evidence from one with a fingerprint. The evidence has a version of its own. */
const PREFIX = 'evidence.'

/** [A14] Returns an address that contains the evidence; null if it would be too long to pass on. */
export function writeEvidenceLink(evidence: Evidence): string | null {
  const data = strToU8(JSON.stringify(evidence))
  if (data.length > MAX_UNPACKED_BYTES) return null
  const link = `${evidence.site}#${VERIFY_PATH}/${PREFIX}${toBase64Url(deflateSync(data, { level: 9 }))}`
  return link.length <= MAX_LINK_LENGTH ? link : null
}

/** `text`: the part of an address after /verify/. */
export const hasEvidence = (text: string): boolean => text.startsWith(PREFIX)

/** Throws an EvidenceError. */
export function readEvidenceLink(text: string): Evidence {
  return parseEvidence(unpacked(text.slice(PREFIX.length)))
}

function unpacked(packed: string): string {
  if (packed.length > MAX_LINK_LENGTH) throw damagedEvidenceError('the link is too long')
  try {
    return unpack(packed)
  } catch {
    throw damagedEvidenceError('part of the link is missing or wrong')
  }
}
