import { gunzipSync, zstdDecompressSync } from 'node:zlib'
import { unpackTar, type TarHeader } from 'modern-tar'
import { entryName, tooLarge, withoutArchiveEnding, type Entry, type Selection } from './entries.ts'
import { unzip } from './zip.ts'

type Decompress = (bytes: Buffer, maxBytes: number) => Buffer | Promise<Buffer>

/** By the first bytes of a file, in hexadecimal. */
const COMPRESSIONS: [string, Decompress][] = [
  ['1f8b', (bytes, maxOutputLength) => gunzipSync(bytes, { maxOutputLength })],
  ['28b52ffd', (bytes, maxOutputLength) => zstdDecompressSync(bytes, { maxOutputLength })],
  ['fd377a585a00', unxz],
  ['425a68', bunzip],
]
const UNSUPPORTED: [string, string][] = [
  ['377abcaf271c', '7z'],
  ['52617221', 'RAR'],
]

/**
 * Unpacks a zip, a tar with any common compression, or one compressed file. Throws an Error that says why it cannot.
 */
export async function unpack(bytes: Buffer, fileName: string, selection: Selection): Promise<Entry[]> {
  const head = bytes.toString('hex', 0, 6)
  if (bytes.length === 0) throw new Error('it is empty')
  if (head.startsWith('504b')) return unzip(bytes, selection)
  const [, unsupported] = UNSUPPORTED.find(([magic]) => head.startsWith(magic)) ?? []
  if (unsupported) throw new Error(`it is a ${unsupported} archive, and only zip and tar are supported`)
  const [, decompress] = COMPRESSIONS.find(([magic]) => head.startsWith(magic)) ?? []
  const plain = decompress ? await decompressed(decompress, bytes, selection.maxBytes) : bytes
  if (plain.toString('latin1', 257, 262) === 'ustar') return untar(plain, selection)
  if (!decompress) throw new Error('it is neither a zip nor a tar')
  const name = withoutArchiveEnding(fileName)
  return selection.wants(name, plain.length) ? [{ name, bytes: plain }] : []
}

async function decompressed(decompress: Decompress, bytes: Buffer, maxBytes: number): Promise<Buffer> {
  try {
    return await decompress(bytes, maxBytes)
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE' ? tooLarge(maxBytes) : error
  }
}

async function untar(tar: Buffer, { wants, skipped }: Selection): Promise<Entry[]> {
  const filter = ({ name, size, type = 'file' }: TarHeader): boolean => {
    if (type !== 'file' && type !== 'directory') skipped(entryName(name))
    return type === 'file' && wants(entryName(name), size)
  }
  const entries = await unpackTar(tar, { filter, strict: true })
  return entries.map(({ header, data }) => ({ name: entryName(header.name), bytes: data ?? new Uint8Array() }))
}

async function unxz(bytes: Buffer, maxBytes: number): Promise<Buffer> {
  // The package is CommonJS, whose named exports Node cannot see.
  const { XzReadableStream } = (await import('xz-decompress')).default
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of new XzReadableStream(new Blob([new Uint8Array(bytes)]).stream())) {
    if ((size += chunk.length) > maxBytes) throw tooLarge(maxBytes)
    chunks.push(Buffer.from(chunk))
  }
  return Buffer.concat(chunks)
}

async function bunzip(bytes: Buffer, maxBytes: number): Promise<Buffer> {
  let output = Buffer.alloc(64 * 1024)
  let size = 0
  const writeByte = (byte: number): void => {
    if (size === maxBytes) throw tooLarge(maxBytes)
    if (size === output.length) output = Buffer.concat([output], 2 * size)
    output[size++] = byte
  }
  const { default: bzip2 } = await import('seek-bzip')
  bzip2.decode(bytes, { writeByte }, true)
  return output.subarray(0, size)
}
