/** A file in an archive. */
export interface Entry {
  name: string
  bytes: Uint8Array
}

/** Decides which entries are unpacked, before any of them takes up memory. */
export interface Selection {
  /** `name` has forward slashes. `size` is in bytes, unpacked. It may throw to refuse the whole archive. */
  wants(name: string, size: number): boolean
  /** Receives the names of links and devices, which are never unpacked. */
  skipped(name: string): void
  /** The most bytes to which a compressed tar may expand. */
  maxBytes: number
}

const ENDING = /\.(zip|7z|rar|tgz|tbz2?|txz|(tar\.)?(gz|bz2|xz|zst)|tar)$/i

/** Archives are recognised by name, because a .docx is a zip too. Their format is then taken from their content. */
export const isArchiveName = (name: string): boolean => ENDING.test(name)
export const withoutArchiveEnding = (name: string): string => name.replace(ENDING, '')

/**
 * Repairs the name of an entry. Windows PowerShell 5 writes backslashes, tar writes a leading ./, and macOS writes
 * decomposed UTF-8 without flagging it as UTF-8.
 */
export function entryName(raw: string): string {
  const isLatin1 = !/[^\0-\xff]/.test(raw)
  const decoded = isLatin1 ? Buffer.from(raw, 'latin1').toString() : raw
  return (decoded.includes('\ufffd') ? raw : decoded)
    .normalize()
    .replaceAll('\\', '/')
    .replace(/^(\.\/)+/, '')
}

export const tooLarge = (maxBytes: number): Error => new Error(`it contains more than ${maxBytes / 1024 / 1024} MB`)
