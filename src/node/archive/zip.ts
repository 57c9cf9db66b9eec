import { crc32 } from 'node:zlib'
import { strToU8, unzipSync, zipSync, type UnzipFileInfo } from 'fflate'
import { entryName, type Entry, type Selection } from './entries.ts'
import { listRecords, type ZipRecord } from '../../lib/zip.ts'

const STORED = 0
const DEFLATED = 8

export function unzip(zip: Buffer, { wants }: Pick<Selection, 'wants'>): Entry[] {
  const records = recordsOf(zip)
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

/** fflate ignores passwords and checksums: without these records, such a file would unpack to garbage. */
function recordsOf(zip: Buffer): ZipRecord[] {
  try {
    return listRecords(zip)
  } catch (cause) {
    throw new Error('it is incomplete', { cause })
  }
}

/** Makes a zip whose bytes depend only on the files. fflate writes local time, so the date is a local one. */
export const createZip = (files: Readonly<Record<string, string | Uint8Array>>): Uint8Array =>
  zipSync(
    Object.fromEntries(
      Object.entries(files).map(([name, content]) => [name, typeof content === 'string' ? strToU8(content) : content]),
    ),
    { mtime: new Date(2026, 0, 2) },
  )
