import { diff3Merge } from 'node-diff3'

/** Texts with more lines could take seconds to compare, so they count as changed as a whole. */
const MAX_LINES = 5000

/**
 * Merges the changes that two texts make to a common base, line by line. Returns null if the changes touch, because
 * then only a person can say what is meant. The result has the line endings of `mine`.
 */
export function mergeText(base: string, mine: string, theirs: string): string | null {
  const ending = mine.includes('\r\n') ? '\r\n' : '\n'
  const texts = [mine, base, theirs].map((text) => text.split(/\r?\n/))
  const isTooLong = texts.some((lines) => lines.length > MAX_LINES)
  const [own, common, other] = isTooLong ? texts.map((lines) => [lines.join(ending)]) : texts
  const regions = diff3Merge(own!, common!, other!)
  return regions.some(({ conflict }) => conflict) ? null : regions.flatMap(({ ok }) => ok).join(ending)
}
