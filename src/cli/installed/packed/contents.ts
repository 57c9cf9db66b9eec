import fs from 'node:fs'
import path from 'node:path'

/** The file in which a package lists what it has in compressed form. tools/package/compress.ts writes it. */
export const CONTENTS = 'packed/contents.json'

/** Every command that runs a lab needs the sandbox. Only those that show or build a site need the page, and only a school its database. */
export type Part = 'sandbox' | 'page' | 'database'

export type Contents = Record<Part, PackedFile[]>

export interface PackedFile {
  /** The file's path in the folder into which the package is unpacked. */
  path: string
  size: number
  sha256: string
  /** Where its bytes are. */
  slices: Slice[]
  /** Set if the slices hold the file in a form that compresses better. */
  form?: Form
}

/** A range of an archive's content. */
export interface Slice {
  /** The path of an .xz or .zst file in the package. */
  archive: string
  offset: number
  length: number
}

type Form = { kind: 'near-pointers' } | { kind: 'split-sources' }

/** The subfolder for files that are being unpacked. */
export const INCOMPLETE = 'incomplete'

export function isUnpacked(file: PackedFile, folder: string): boolean {
  try {
    return fs.statSync(path.join(folder, file.path)).size === file.size
  } catch {
    return false
  }
}
