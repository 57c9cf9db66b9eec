import type { FileEdits } from '../../../shared/stores/contract.ts'
import type { BasePorts } from '../../../shared/stores/ports.ts'

/** A lesson's files at one moment. */
export interface Version {
  /** In ms since 1970. */
  at: number
  /** As in a draft: the differences from the lesson's own files. */
  edits: FileEdits
  /**
   * `unchecked`: the checks could not run. `replaced`: the learner reset these files, or put others in their place. `backup`:
   * a backup had these files, and this browser had others.
   */
  outcome: 'passed' | 'failed' | 'unchecked' | 'replaced' | 'backup'
  /** The number of checks that passed, and of all checks. Both are 0 without a verdict. */
  passed: number
  total: number
}

/** The versions of a lesson, latest first. */
export interface LessonVersions {
  lessonId: string
  versions: Version[]
}

/** Each call may reject. */
export interface VersionStorage {
  load(lessonId: string): Promise<Version[]>
  all(): Promise<LessonVersions[]>
  /** Replaces a lesson's versions in one transaction, and resolves to the new ones. */
  update(lessonId: string, change: (stored: Version[]) => Version[]): Promise<Version[]>
}

export interface VersionPorts extends BasePorts {
  /** Where lessons keep the files of each Check. Loaded when first used. */
  versionStorage(): Promise<VersionStorage>
}
