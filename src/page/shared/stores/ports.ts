import type { Aid } from '../../../contract/lesson-progress.ts'
import type { FileEdits } from './contract.ts'
import type { SchoolClient } from './school/client.ts'
import type { DraftStorage, Journal, TabChannel } from './storage/types.ts'
import type { SiteVersions } from '../../../contract/sitting.ts'

/**
 * What any store may need from outside. Each feature adds its own ports, the shell's composition root chooses the
 * implementations, and tests pass scripted ones. No store knows a runtime, a database or a clock.
 */
export interface BasePorts {
  drafts: DraftStorage
  journal: Journal
  tabs: TabChannel
  /** The learning platform that has opened the page; undefined if the learner opened it. */
  platform?: object | undefined
  /** The school that serves the page; undefined on a static site. */
  school?: SchoolClient | undefined
  progress: ProgressStorage
  settings: SettingsStorage
  activity: ActivityStorage
  /** Without it, the answers are forgotten. */
  answers?: AnswerStorage
  /** What the site was built from. */
  versions?: SiteVersions | undefined
  timers: Timers
  /** The wall clock, in ms since 1970. */
  now(): number
  /** Returns a unique id for a run, a request or a tab. */
  newId(): string
}

export interface Timers {
  /** Calls `action` after `ms` of wall time. Returns a function that cancels it. */
  after(ms: number, action: () => void): () => void
}

export interface LessonProgress {
  lessonId: string
  /** Names of the checks that have passed on every seed at least once. */
  passed: string[]
  /** The number of checks in the lesson when it was last open. */
  total: number
  points: number
  pointsMax: number
  /** [G24] `guards`: scored with the lesson's guards. `estimate`: scored before it had any, and converted since. */
  scoring?: 'guards' | 'estimate'
  /** Ids of the completed exercises in the lesson's text. */
  steps?: string[]
  /** The attempts of the daily review, sorted: see course/stores/history.ts. */
  reviewed?: string[]
  /** [A20] The defences that the learner has finished in the page, which nobody supervises. Earliest first. */
  defences?: DefenceResult[]
  /** The ids of the challenges that the learner has met, sorted. */
  practised?: string[]
  /** [U80] The learner has seen a solution, or the last step of help, since they began or started over. */
  usedSolution?: true
  /** [A22] When they last started over, to pass without the solution. In ms since 1970. */
  startedOver?: number
  /** [A21] `none` once they have passed without the solution. Absent if a pass is from before this was recorded. */
  aid?: Aid
  /** When all checks first passed, in ms since 1970. */
  finished?: number
  /** The edition that the course had then. Absent for the first. */
  edition?: string
  /** The files and results that passed, for a record that can be graded again. */
  work?: PassedWork
}

export interface DefenceResult {
  /** When it ended, in ms since 1970. */
  at: number
  score: number
  challenges: number
}

export interface PassedWork {
  /** The learner's changes to the lesson's files. */
  edits: FileEdits
  /** [D14] The id of the lesson's edition, if it had one. */
  edition?: string
  /** Digests of the lesson's own files including its checks, and of the sandbox's libraries. */
  version: string
  sandbox: string
  /** The result of each check on each seed, with the hash of its world's log. Equal files give equal hashes. */
  checks: { id: string; title: string; seed: number; points: number; hash: string }[]
}

/** [U95] Holds each pass from its verdict until it is stored. Unlike a database, it is written at once. */
export interface PassJournal {
  read(): LessonProgress[]
  /** Without a pass, it forgets the lesson's. */
  write(lessonId: string, pass?: LessonProgress): void
}

export interface ProgressStorage {
  journal?: PassJournal
  load(): Promise<LessonProgress[]>
  /** Reads and replaces a lesson's result in one step, so that no other tab comes between. */
  update(lessonId: string, change: (stored: LessonProgress | undefined) => LessonProgress): Promise<void>
}

export interface SettingsStorage {
  read(): unknown
  write(value: unknown): void
}

/** The learner's answers to the questions in each lesson's text. */
export interface AnswerStorage {
  read(lessonId: string): string[]
  /** Returns false if the browser refuses. */
  write(lessonId: string, answers: readonly string[]): boolean
}

/**
 * Holds sittings, incidents, defences and the days of study, each under its own name. It is synchronous, because a tab
 * may be killed at any moment. `write` returns false if the browser refuses.
 */
export interface ActivityStorage {
  read(name: string): unknown
  /** `waits`: a refused value can still be read in this tab, and is stored once the browser has room. */
  write(name: string, value: unknown, waits?: boolean): boolean
}

/** The ids of the solved puzzles. They are apart from progress, because a visitor has not begun the course. */
export interface SolvedPuzzles {
  read(): string[]
  /** Returns false if the browser refuses. */
  add(ids: readonly string[]): boolean
}
