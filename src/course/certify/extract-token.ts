/** Like check-badge.ts, this file is part of the verifier's page: it imports nothing. */

/** The keyword of the PNG chunk that contains a badge, as Open Badges 3.0 defines it. */
export const PNG_BADGE_KEYWORD = 'openbadgecredential'

/**
 * Extracts the signed badge from an SVG, a PNG, a certificate's page or a text file; null if there is none. From a file
 * that was cut short it returns what is left, so that the badge can be reported as damaged.
 */
export function extractBadgeToken(file: Uint8Array): string | null {
  const decoder = new TextDecoder()
  if (file[0] !== 0x89) {
    // A token is ASCII, whatever the encoding of the file around it.
    const text = decoder.decode(file.filter((byte) => byte > 0 && byte < 0x80))
    // Mail programs break long lines. Every token begins with eyJ, which encodes {".
    const bare = /^eyJ[\w.-]*$/.exec(text.replace(/\s/g, ''))?.[0]
    return /<openbadges:credential\b[^>]*\bverify="([\w.-]+)/.exec(text)?.[1] ?? bare ?? null
  }
  const view = new DataView(file.buffer, file.byteOffset, file.length)
  for (let at = 8; at + 12 <= file.length;) {
    const length = view.getUint32(at)
    const data = file.subarray(at + 8, at + 8 + length)
    const isBadge =
      decoder.decode(file.subarray(at + 4, at + 8)) === 'iTXt' &&
      decoder.decode(data.subarray(0, PNG_BADGE_KEYWORD.length)) === PNG_BADGE_KEYWORD
    // Five bytes follow the keyword: its end, no compression, no language and no translation.
    if (isBadge) return decoder.decode(data.subarray(PNG_BADGE_KEYWORD.length + 5))
    at += length + 12
  }
  return null
}
