import { concat } from './bytes.ts'
import { crc32 } from './crc32.ts'

/**
 * Reads the structure of a zip. A Blob is read piece by piece, so that a large one costs only the memory of the files
 * that are wanted. fflate needs the whole zip in memory, and ignores checksums, passwords and links.
 * Source: https://pkware.cachefly.net/webdocs/casestudies/APPNOTE.TXT, section 4.3
 */

/** An entry of the central directory. Sizes and offsets are in bytes. */
export interface ZipRecord {
  /** In UTF-8, or in the code page of the computer that made the zip. */
  name: Uint8Array
  isEncrypted: boolean
  isLink: boolean
  /** Whether it is stored or compressed with Deflate. */
  isSupported: boolean
  isDeflated: boolean
  checksum: number
  size: number
  packedSize: number
  offset: number
}

const END = 0x06054b50
const END_64_LOCATOR = 0x07064b50
const CENTRAL = 0x02014b50
const LOCAL = 0x04034b50
const IN_ZIP_64 = 0xffffffff
const EXTRA = { zip64: 0x0001, unicodePath: 0x7075 }
const [STORED, DEFLATED] = [0, 8]

const viewOf = async (zip: Blob, from: number, length: number): Promise<DataView> =>
  new DataView(await zip.slice(from, from + length).arrayBuffer())
const u16 = (view: DataView, at: number): number => view.getUint16(at, true)
const u32 = (view: DataView, at: number): number => view.getUint32(at, true)
const u64 = (view: DataView, at: number): number => Number(view.getBigUint64(at, true))

function part(view: DataView, at: number, length: number): DataView {
  if (at + length > view.byteLength) throw new RangeError('beyond the end')
  return new DataView(view.buffer, view.byteOffset + at, length)
}
const bytesIn = (view: DataView): Uint8Array => new Uint8Array(view.buffer, view.byteOffset, view.byteLength)

interface Directory {
  count: number
  size: number
  offset: number
}

/** The last record has 22 bytes, a comment of up to 65,535 may follow, and Zip64 puts 76 in front. */
const tailStart = (size: number): number => Math.max(0, size - 22 - 0xffff - 76)

function directoryIn(tail: DataView, from: number): Directory {
  let at = tail.byteLength - 22
  while (u32(tail, at) !== END) at--
  if (at < 20 || u32(tail, at - 20) !== END_64_LOCATOR)
    return { count: u16(tail, at + 10), size: u32(tail, at + 12), offset: u32(tail, at + 16) }
  const end = part(tail, u64(tail, at - 12) - from, 56)
  return { count: u64(end, 32), size: u64(end, 40), offset: u64(end, 48) }
}

/** Finds the central directory, which lists the files. Rejects with a RangeError if the zip is damaged. */
export async function findDirectory(zip: Blob): Promise<Directory> {
  const from = tailStart(zip.size)
  return directoryIn(await viewOf(zip, from, zip.size - from), from)
}

/** Rejects with a RangeError if the zip is damaged. */
export const readDirectory = async (zip: Blob, directory: Directory): Promise<ZipRecord[]> =>
  recordsIn(await viewOf(zip, directory.offset, directory.size), directory)

/** Lists a zip that is in memory. Throws a RangeError if it is damaged. */
export function listRecords(zip: Uint8Array): ZipRecord[] {
  const view = new DataView(zip.buffer, zip.byteOffset, zip.byteLength)
  const from = tailStart(zip.length)
  const directory = directoryIn(part(view, from, zip.length - from), from)
  return recordsIn(part(view, directory.offset, directory.size), directory)
}

/** Returns a file's bytes as they are stored in a zip that is in memory. */
export function packedBytes(zip: Uint8Array, record: ZipRecord): Uint8Array {
  const from = dataOffset(new DataView(zip.buffer, zip.byteOffset + record.offset, 30), record)
  return zip.subarray(from, from + record.packedSize)
}

function dataOffset(header: DataView, record: ZipRecord): number {
  if (u32(header, 0) !== LOCAL) throw new RangeError('not a file')
  return record.offset + 30 + u16(header, 26) + u16(header, 28)
}

function recordsIn(directory: DataView, { count, size }: Directory): ZipRecord[] {
  const records: ZipRecord[] = []
  for (let at = 0; at < size;) {
    if (u32(directory, at) !== CENTRAL) throw new RangeError('not a record')
    const length = 46 + u16(directory, at + 28) + u16(directory, at + 30) + u16(directory, at + 32)
    records.push(recordOf(part(directory, at, length)))
    at += length
  }
  // Some programs let the count overflow instead of writing Zip64.
  if (records.length < count) throw new RangeError('records are missing')
  return records
}

function recordOf(record: DataView): ZipRecord {
  const name = bytesIn(part(record, 46, u16(record, 28)))
  const extras = extrasIn(part(record, 46 + name.length, u16(record, 30)))
  let next = 0
  const [size, packedSize, offset] = [24, 20, 42].map((at) => {
    const wide = extras.get(EXTRA.zip64)
    return u32(record, at) === IN_ZIP_64 && wide ? u64(wide, 8 * next++) : u32(record, at)
  }) as [number, number, number]
  const unicode = extras.get(EXTRA.unicodePath)
  const method = u16(record, 10)
  return {
    name: unicode && u32(unicode, 1) === crc32(name) ? bytesIn(unicode).subarray(5) : name,
    isEncrypted: (u16(record, 8) & 1) === 1,
    // The upper half of the external attributes is a Unix file mode.
    isLink: (u16(record, 40) & 0o170000) === 0o120000,
    isSupported: method === STORED || method === DEFLATED,
    isDeflated: method === DEFLATED,
    checksum: u32(record, 16),
    size,
    packedSize,
    offset,
  }
}

function extrasIn(fields: DataView): Map<number, DataView> {
  const extras = new Map<number, DataView>()
  for (let at = 0; at + 4 <= fields.byteLength; at += 4 + u16(fields, at + 2))
    extras.set(u16(fields, at), part(fields, at + 4, Math.min(u16(fields, at + 2), fields.byteLength - at - 4)))
  return extras
}

/** Unpacks one file, and never more bytes than its record states. Rejects if the file is damaged. */
export async function unpack(zip: Blob, record: ZipRecord): Promise<Uint8Array> {
  if (record.size === 0 && record.checksum === 0) return new Uint8Array()
  const from = dataOffset(await viewOf(zip, record.offset, 30), record)
  const packed = zip.slice(from, from + record.packedSize).stream()
  const reader = (record.isDeflated ? packed.pipeThrough(new DecompressionStream('deflate-raw')) : packed).getReader()
  const chunks: Uint8Array[] = []
  let size = 0
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    chunks.push(read.value)
    if ((size += read.value.length) > record.size) await reader.cancel()
  }
  const bytes = concat(chunks)
  if (size !== record.size || crc32(bytes) !== record.checksum) throw new RangeError('wrong checksum')
  return bytes
}
