/**
 * Whether a text matches a pattern of KEYS, SCAN, PSUBSCRIBE or CONFIG GET: * ? [a-c] [^a], and \ to escape any of
 * these.
 */
export function matchesGlob(pattern: string, text: string): boolean {
  let p = 0
  let t = 0
  // The position of the last star, and of the end of the text that it has matched.
  let star = -1
  let eaten = 0
  while (t < text.length) {
    const next = p < pattern.length ? one(pattern, p, text[t]!) : -1
    if (pattern[p] === '*') {
      star = p++
      eaten = t
    } else if (next > 0) {
      p = next
      t++
    } else if (star >= 0) {
      p = star + 1
      t = ++eaten
    } else return false
  }
  while (pattern[p] === '*') p++
  return p >= pattern.length
}

/** Matches one character. Returns the position after its part of the pattern, or -1. */
function one(pattern: string, p: number, char: string): number {
  const sign = pattern[p]!
  if (sign === '?') return p + 1
  if (sign === '[') return among(pattern, p + 1, char)
  if (sign === '\\' && p + 1 < pattern.length) return pattern[p + 1] === char ? p + 2 : -1
  return sign === char ? p + 1 : -1
}

function among(pattern: string, from: number, char: string): number {
  const not = pattern[from] === '^'
  let found = false
  let p = not ? from + 1 : from
  for (; p < pattern.length && pattern[p] !== ']'; p++) {
    if (pattern[p] === '\\' && p + 1 < pattern.length) {
      p++
      if (pattern[p] === char) found = true
    } else if (pattern[p + 1] === '-' && p + 2 < pattern.length) {
      const [low, high] = [pattern[p]!, pattern[p + 2]!].sort()
      if (char >= low! && char <= high!) found = true
      p += 2
    } else if (pattern[p] === char) found = true
  }
  return found === not ? -1 : Math.min(pattern.length, p + 1)
}
