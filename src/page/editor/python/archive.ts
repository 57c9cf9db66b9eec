import { inflateSync } from 'fflate'
import { listRecords, packedBytes } from '../../../lib/zip.ts'

export interface ArchivedFile {
  size: number
  read(): Uint8Array
}

/**
 * Returns the files of a zip by name. Each is unpacked only when it is read, because a program needs a few hundred of
 * thousands.
 */
export function readZipLazily(zip: Uint8Array): Map<string, ArchivedFile> {
  const text = new TextDecoder()
  return new Map(
    listRecords(zip).map((record) => {
      const { name, size, isDeflated } = record
      const read = (): Uint8Array =>
        isDeflated ? inflateSync(packedBytes(zip, record), { out: new Uint8Array(size) }) : packedBytes(zip, record)
      return [text.decode(name), { size, read }]
    }),
  )
}
