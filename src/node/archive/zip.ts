import { crc32 } from 'node:zlib'
import { strToU8, unzipSync, zipSync, type UnzipFileInfo } from 'fflate'
import { entryName, type Entry, type Selection } from './entries.ts'

const STORED = 0
const DEFLATED = 8

export function unzip(zip: Buffer, { wants }: Pick<Selection, 'wants'>): Entry[] {
  const records = directoryOf(zip)
  const checksums = new Map<string, number | undefined>()
  let index = 0
  const filter = ({ name: raw, originalSize, compression }: UnzipFileInfo): boolean => {
    const record = records[index++]
    const name = entryName(raw)
    if (name === '' || name.endsWith('/') || !wants(name, originalSize)) return false
    if (record?.isEncrypted) throw new Error('it is protected by a password')
    if (compression !== STORED && compression !== DEFLATED) throw new Error('it is not compressed with Deflate')
    checksums.set(raw, record?.checksum)
    return true
  }
  return Object.entries(unzipSync(zip, { filter })).map(([raw, bytes]) => {
    const expected = checksums.get(raw)
    if (expected !== undefined && crc32(bytes) !== expected) throw new Error(`${entryName(raw)} in it is damaged`)
    return { name: entryName(raw), bytes }
  })
}

/**
 * Reads two fields of the central directory that fflate ignores: without them, an encrypted or damaged file would
 * unpack to garbage. Source: https://pkware.cachefly.net/webdocs/casestudies/APPNOTE.TXT, 4.3.12
 */
function directoryOf(zip: Buffer): { isEncrypted: boolean; checksum: number }[] {
  const end = zip.lastIndexOf('PK\x05\x06', -22)
  if (end < 0) throw new Error('it is incomplete')
  const records = []
  let at = zip.readUInt32LE(end + 16)
  while (at + 46 <= zip.length && zip.readUInt32LE(at) === 0x02014b50) {
    records.push({ isEncrypted: (zip.readUInt16LE(at + 8) & 1) === 1, checksum: zip.readUInt32LE(at + 16) })
    at += 46 + zip.readUInt16LE(at + 28) + zip.readUInt16LE(at + 30) + zip.readUInt16LE(at + 32)
  }
  return records
}

/** Makes a zip whose bytes depend only on the files. fflate writes local time, so the date is a local one. */
export const zipOf = (files: Readonly<Record<string, string | Uint8Array>>): Uint8Array =>
  zipSync(
    Object.fromEntries(
      Object.entries(files).map(([name, content]) => [name, typeof content === 'string' ? strToU8(content) : content]),
    ),
    { mtime: new Date(2026, 0, 2) },
  )
