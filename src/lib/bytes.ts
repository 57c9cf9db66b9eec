/** Concatenates bytes into a new array. */
export function concat(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0))
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}

/** Like `concat`, but returns a single part as it is, without a copy. Only for bytes that nobody changes afterwards. */
export const concatOrReuse = (parts: readonly Uint8Array[]): Uint8Array =>
  parts.length === 1 ? parts[0]! : concat(parts)

export function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}

/** Writes each byte as two lower-case hexadecimal digits. Node 20 has no `Uint8Array.prototype.toHex`. */
export const toHex = (bytes: Uint8Array): string =>
  bytes.reduce((text, byte) => text + byte.toString(16).padStart(2, '0'), '')

/** A byte string has one character for each byte, so that any bytes pass through it unchanged. */
export const bytesOfByteString = (text: string): Uint8Array => Uint8Array.from(text, (one) => one.charCodeAt(0))

/** The UTF-8 of a text as a byte string, and back. */
export const byteString = (text: string): string =>
  Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join('')
export const textOfByteString = (text: string): string => new TextDecoder().decode(bytesOfByteString(text))
