/** A hash of 64 bits, as two signed halves. */
export type WordHash = [low: number, high: number]

/**
 * Hashes memory many times as fast as SHA-256, to tell whether it has changed. It detects accidents, but does not
 * withstand an attacker. Pass an earlier result to continue it. The multipliers are the primes of xxHash32.
 */
export function hashWords(words: Int32Array, [low, high]: WordHash = [1, 2]): WordHash {
  let a = low | 0
  let b = high | 0
  for (let i = 0; i < words.length; i++) {
    const word = words[i]!
    a = (a + Math.imul(word, 0x85ebca77)) | 0
    a = Math.imul((a << 13) | (a >>> 19), 0x9e3779b1)
    b ^= Math.imul(word, 0xc2b2ae3d)
    b = (Math.imul((b << 17) | (b >>> 15), 0x27d4eb2f) + a) | 0
  }
  return [a, b]
}
