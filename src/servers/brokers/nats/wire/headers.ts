import { encodeUtf8, decodeUtf8 } from '../../../payload.ts'

/** A header block as it is sent: NATS/1.0, a line for each header, and an empty line. Names are case-sensitive. */
const FIRST = 'NATS/1.0'

export const parseHeaderBlock = (block: Uint8Array | null): [string, string][] =>
  block === null ? [] : linesOf(block).map(pairOf)

export function readHeaderValue(block: Uint8Array | null, name: string): string {
  if (block === null) return ''
  return parseHeaderBlock(block).find(([one]) => one === name)?.[1] ?? ''
}

const linesOf = (block: Uint8Array): string[] =>
  decodeUtf8(block)
    .split('\r\n')
    .slice(1)
    .filter((line) => line.includes(':'))

function pairOf(line: string): [string, string] {
  const at = line.indexOf(':')
  return [line.slice(0, at), line.slice(at + 1).trim()]
}

export const encodeHeaderBlock = (pairs: readonly (readonly [string, string])[], status = ''): Uint8Array =>
  encodeUtf8(
    `${FIRST}${status === '' ? '' : ` ${status}`}\r\n${pairs.map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n`,
  )

/** Adds lines to the end of a header block. */
export function withHeaders(block: Uint8Array | null, pairs: readonly (readonly [string, string])[]): Uint8Array {
  if (block === null) return encodeHeaderBlock(pairs)
  return encodeUtf8(
    `${decodeUtf8(block).slice(0, -2)}${pairs.map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n`,
  )
}
