import type { LeftOut } from '../../../../contract/folder.ts'

/** The files of a zip, a folder or a repository, before any of them is read. */
export interface Listing {
  /** The name for a project that consists of everything. */
  name: string
  /** Names the source in messages. */
  origin: string
  entries: Entry[]
  /** What is there, but is not a file that can be read. */
  left: LeftOut[]
  /** The folder that the learner asked for; '' for everything. */
  start: string
  /** The file that the learner's address pointed at, if any. */
  named?: string
  notes: string[]
  /** Beyond these, the import is refused before it reads a file. `advice` is the way out. */
  limits: { files: number; bytes: number; advice: string }
}

export interface Entry {
  /** With forward slashes, and not yet checked. */
  path: string
  /** In bytes, unpacked. */
  size: number
  /** Rejects with `Unreadable` to leave out this file alone, and with any other error to end the import. */
  read(signal: AbortSignal): Promise<Uint8Array>
}

/** Its message is the reason for which a file is left out. */
export class Unreadable extends Error {}

export const SYMLINK = 'a symbolic link; copy the files that it points to instead'
export const SUBMODULE = 'a Git submodule, whose files are in another repository'

export const getBaseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** Whether a path is below a folder. '' is the top folder. */
export const isBelow = (folder: string, path: string): boolean => folder === '' || path.startsWith(`${folder}/`)

/** Makes a path that is below a folder relative to it. */
export const relativeTo = (folder: string, path: string): string => path.slice(folder === '' ? 0 : folder.length + 1)
