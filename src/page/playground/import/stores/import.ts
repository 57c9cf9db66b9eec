import type { Finding, Platform } from '../../../../contract/doctor.ts'
import type { GitHubAddress } from '../../../../lib/github-address.ts'
import type { Files, LeftOut } from '../../../shared/stores/contract.ts'

/** Where a project comes from. `folder`: the files of an `<input webkitdirectory>`. */
export type ImportSource =
  | { kind: 'zip'; file: File }
  | { kind: 'folder'; files: readonly File[] }
  | { kind: 'drop'; items: readonly (FileSystemEntry | File)[] }
  | { kind: 'github'; address: GitHubAddress }

/** The learner's side of an import that is under way. */
export interface ImportWatcher {
  signal: AbortSignal
  /** Counts files. */
  progress(done: number, total: number): void
  /** Asks which of several folders to import. Resolves to one of them, or to null for everything. */
  choose(folders: readonly string[]): Promise<string | null>
}

export interface ImportedProject {
  name: string
  files: Files
  /** Where the files came from, such as "shop.zip" or "owner/shop at 1a2b3c4". */
  origin: string
  /** What no project needs, such as .venv/. A folder's path ends with a slash. */
  skipped: LeftOut[]
  /** What the project may need, but does not have. */
  left: LeftOut[]
  /** Anything else that the learner should read before the project opens, a sentence or two each. */
  notes: string[]
  /** What will not run, or will differ from `platform`. */
  findings: Finding[]
  platform: Platform
}

/** Rejects with a message for the learner. Nothing is stored. */
export type ImportProject = (source: ImportSource, watcher: ImportWatcher) => Promise<ImportedProject>
