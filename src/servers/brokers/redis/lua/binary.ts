import { fromBytes, toBytes } from '../wire/text.ts'

/** Numbers as byte strings, with the most significant byte first. */

export function encodeInteger(value: number, size: number): string {
  const whole = BigInt(Number.isFinite(value) ? Math.trunc(value) : 0)
  return fromBytes(Uint8Array.from({ length: size }, (_, i) => Number((whole >> BigInt(8 * (size - 1 - i))) & 255n)))
}

export function decodeInteger(text: string, isSigned: boolean): number {
  const whole = toBytes(text).reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
  return Number(isSigned ? BigInt.asIntN(8 * text.length, whole) : whole)
}

export function encodeFloat(value: number, size: number): string {
  const view = new DataView(new ArrayBuffer(size))
  size === 4 ? view.setFloat32(0, value) : view.setFloat64(0, value)
  return fromBytes(new Uint8Array(view.buffer))
}

export function decodeFloat(text: string): number {
  const view = new DataView(toBytes(text).buffer)
  return text.length === 4 ? view.getFloat32(0) : view.getFloat64(0)
}
