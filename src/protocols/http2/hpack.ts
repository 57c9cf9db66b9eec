/**
 * HPACK, the compression of HTTP/2's headers (RFC 7541). Names and values are Latin-1 text. The decoder's whole state is
 * plain data, so that a checkpoint can hold it. The encoder writes plain literals, which need no state.
 */
export type Headers = [name: string, value: string][]

/** The dynamic table of one direction of a connection, newest entry first. */
export interface HeaderTable {
  entries: Headers
  size: number
  capacity: number
}

export const headerTable = (): HeaderTable => ({ entries: [], size: 0, capacity: 4096 })

const ENTRY_OVERHEAD = 32
const MAX_TABLE_BYTES = 65_536
/** A block may name a large entry many times. */
const MAX_HEADER_LIST_BYTES = 1024 * 1024

/** Appendix A. */
const STATIC_TABLE: Headers = `
  :authority :method=GET :method=POST :path=/ :path=/index.html :scheme=http :scheme=https :status=200 :status=204
  :status=206 :status=304 :status=400 :status=404 :status=500 accept-charset accept-encoding=gzip,_deflate
  accept-language accept-ranges accept access-control-allow-origin age allow authorization cache-control
  content-disposition content-encoding content-language content-length content-location content-range content-type
  cookie date etag expect expires from host if-match if-modified-since if-none-match if-range if-unmodified-since
  last-modified link location max-forwards proxy-authenticate proxy-authorization range referer refresh retry-after
  server set-cookie strict-transport-security transfer-encoding user-agent vary via www-authenticate`
  .trim()
  .split(/\s+/)
  .map((entry) => [entry.split('=')[0]!, entry.split('=')[1]?.replace('_', ' ') ?? ''])

/** Appendix B. The Huffman code is canonical, so the length of each byte's code (one digit in base 32) defines it. */
const CODE_LENGTHS =
  'dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6cad67777777777777777777777878djde6' +
  'f56565666577666567655677777fbedskmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmn' +
  'qqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrq'

/** Each code, with a leading 1 that marks its length, and its character. */
const SYMBOLS = new Map<number, string>()
for (let length = 1, code = 0; length <= 30; length++, code *= 2)
  for (let byte = 0; byte < 256; byte++)
    if (Number.parseInt(CODE_LENGTHS[byte]!, 32) === length)
      SYMBOLS.set(2 ** length + code++, String.fromCharCode(byte))

class Undecodable extends Error {}

const sizeOf = ([name, value]: Headers[number]): number => name.length + value.length + ENTRY_OVERHEAD

export function encodeHeaders(headers: Headers): Uint8Array {
  const block: number[] = []
  for (const header of headers) {
    block.push(0)
    for (const text of header) {
      let rest = text.length
      if (rest >= 127) for (block.push(127), rest -= 127; rest >= 128; rest >>= 7) block.push((rest & 127) | 128)
      block.push(rest)
      for (let i = 0; i < text.length; i++) block.push(text.charCodeAt(i))
    }
  }
  return Uint8Array.from(block)
}

/** Returns null if the block is malformed. The table is then of no further use. */
export function decodeHeaders(table: HeaderTable, block: Uint8Array): Headers | null {
  try {
    return new BlockReader(table, block).all()
  } catch (error) {
    if (error instanceof Undecodable) return null
    throw error
  }
}

class BlockReader {
  readonly #table: HeaderTable
  readonly #block: Uint8Array
  #at = 0

  constructor(table: HeaderTable, block: Uint8Array) {
    this.#table = table
    this.#block = block
  }

  all(): Headers {
    const headers: Headers = []
    let size = 0
    while (this.#at < this.#block.length) {
      const header = this.#field(this.#block[this.#at]!)
      if (header === null) continue
      headers.push(header)
      size += sizeOf(header)
      if (size > MAX_HEADER_LIST_BYTES) throw new Undecodable()
    }
    return headers
  }

  /** Returns null for a change of the table's capacity. */
  #field(first: number): Headers[number] | null {
    const table = this.#table
    if (first & 128) return this.#entry(this.#integer(127))
    if (first < 32) return this.#literal(15)
    const header = first & 64 ? this.#literal(63) : null
    if (header === null) table.capacity = Math.min(this.#integer(31), MAX_TABLE_BYTES)
    else {
      table.entries.unshift([...header])
      table.size += sizeOf(header)
    }
    while (table.size > table.capacity) table.size -= sizeOf(table.entries.pop()!)
    return header
  }

  #entry(index: number): Headers[number] {
    const entry = STATIC_TABLE[index - 1] ?? this.#table.entries[index - 1 - STATIC_TABLE.length]
    if (entry === undefined) throw new Undecodable()
    return [...entry]
  }

  #literal(mask: number): Headers[number] {
    const index = this.#integer(mask)
    return [index === 0 ? this.#string() : this.#entry(index)[0], this.#string()]
  }

  #byte(): number {
    if (this.#at >= this.#block.length) throw new Undecodable()
    return this.#block[this.#at++]!
  }

  #integer(mask: number): number {
    let value = this.#byte() & mask
    if (value < mask) return value
    for (let unit = 1; unit < 2 ** 35; unit *= 128) {
      const byte = this.#byte()
      value += (byte & 127) * unit
      if (byte < 128) return value
    }
    throw new Undecodable()
  }

  #string(): string {
    const isHuffman = (this.#block[this.#at] ?? 0) >= 128
    let text = ''
    let code = 1
    for (let left = this.#integer(127); left > 0; left--) {
      const byte = this.#byte()
      if (!isHuffman) text += String.fromCharCode(byte)
      else
        for (let shift = 7; shift >= 0; shift--) {
          code = code * 2 + ((byte >> shift) & 1)
          const symbol = SYMBOLS.get(code)
          if (symbol === undefined) continue
          text += symbol
          code = 1
        }
    }
    // What remains is padding: at most seven ones.
    if (code > 255 || (code & (code + 1)) !== 0) throw new Undecodable()
    return text
  }
}
