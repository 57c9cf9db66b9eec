import type { StorageState } from '../../../shared/stores/storage/durability.ts'
import type { VariantStorage } from '../../../shared/stores/storage/types.ts'
import type { PlaygroundPorts } from '../../../playground/stores/ports.ts'
import type { PuzzlePorts } from '../../../practice/puzzles/stores/puzzles.ts'

/** What backups need of the browser, beyond the storage that lessons use. */
export interface BackupStorage {
  /** The lessons and sittings of which localStorage has something. The course may no longer have them all. */
  names(): string[]
  variants: VariantStorage
  /** When the last backup was made, and how much work has been done since. */
  log: { read(): unknown; write(value: unknown): void }
  describe(): Promise<StorageState>
  persist(): Promise<boolean>
}

/** What restoring a backup has done. Lessons and sittings are listed by id, projects by name. */
export interface RestoreResult {
  /** The number of lessons whose results in the backup differ from this browser's. */
  results: number
  /** Lessons whose files were restored. */
  files: string[]
  /** Lessons whose files the learner had changed differently in this browser. The backup's became a version. */
  kept: string[]
  /** Lessons that have gained versions of their files. */
  versions: string[]
  /** Lessons that this course does not have. */
  unknown: string[]
  projects: string[]
  /** Projects that were restored beside a different version of themselves. */
  copies: string[]
  sittings: { name: string; outcome: SittingOutcome }[]
  incidents: number
  postMortems: number
  /** `kept`: this browser has an open incident of its own. Null if the backup has none that is new. */
  openIncident: 'restored' | 'kept' | null
  studyDays: number
  puzzles: number
  answers: string[]
  /** Lessons whose questions the learner had answered differently in this browser. */
  keptAnswers: string[]
  hasSettings: boolean
  /** Entries of the file that were skipped, with what is wrong with each. */
  damaged: string[]
  /** Why something could not be stored, in words for the learner; '' if there was no problem. */
  problem: string
}

/** `own-files`: a running sitting was brought up to date, but its editor still has this browser's files. */
export type SittingOutcome = 'finished' | 'running' | 'own-files' | 'kept'

export interface BackupPorts extends PlaygroundPorts, PuzzlePorts {
  /** Loaded when first used. Without it, a backup has only the lessons of this course, and nothing reminds of one. */
  backups?(): Promise<BackupStorage>
}
