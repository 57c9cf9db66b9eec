import type { Aid } from '../../../contract/lesson-progress.ts'
import type { LocateRequest, Location } from '../../../contract/location.ts'
import type { StoreApi } from 'zustand/vanilla'
import type { ExperimentChange, ExperimentForm, ExperimentVerdict } from '../../../contract/chaos-experiment.ts'
import type { Scaffold } from '../../../contract/scaffold.ts'
import type { PackageInstaller } from '../../../contract/packages.ts'
import type { LessonInEdition } from '../../../contract/lesson.ts'
import type { SiteVersions } from '../../../contract/sitting.ts'
import type { SwarmFile } from '../../playground/breaks/stores/state.ts'
import type {
  BuiltImage,
  ClockState,
  FileEdits,
  Files,
  Folder,
  JoinedRun,
  Lab,
  LabEvent,
  Lesson,
  OutsideWorld,
  Pace,
  ProseSection,
  RunLink,
  RunListener,
  RunRequest,
  SandboxRuntime,
  SourceProblem,
  WorldCommand,
} from './contract.ts'
import type { BackupStorage } from '../../device/backup/stores/types.ts'
import type { PlatformStore } from './learning-platform.ts'
import type { ImportProject } from '../../playground/import/stores/import.ts'
import type { ProjectStorage } from '../../playground/stores/types.ts'
import type { SchoolClient } from './school/client.ts'
import type { SelfTest } from '../../device/self-test/stores/self-test.ts'
import type { VersionStorage } from '../../workbench/versions/stores/types.ts'
import type { RuntimeChoice } from '../../lab/stores/runtime-choice.ts'
import type { CheckpointStorage, DraftStorage, FolderJournal, Journal, TabChannel } from './storage/types.ts'

/**
 * Everything outside the stores that they depend on. src/page/shell/composition-root.ts chooses the implementations, and tests
 * pass scripted ones. No store knows a runtime, a database or a clock.
 */
export interface StorePorts {
  runtime: SandboxRuntime
  /** The host on this machine that runs the labs, such as localhost:4180; undefined if this tab runs them. */
  host?: string | undefined
  /** The host's full address. The learner has to allow the connection. */
  hostAddress?: string | undefined
  /** Joins the host's present run, and receives its whole log first. Resolves to null if nothing runs. */
  joinHost?: JoinRun | undefined
  /**
   * A runtime that chooses for each piece of work where to run it. If the chosen place is unavailable, it says why and
   * uses `runtime`.
   */
  runtimeFor?(choice: () => RuntimeChoice, tell: (fallback: Fallback) => void): SandboxRuntime
  /**
   * Reads the workspace's Compose file into a lab, or returns its problems (readLab in src/lab). Loaded when first
   * used.
   */
  readLab(files: Files): LabReading | Promise<LabReading>
  /** Returns at once the lab that the site's build has read from these files, if they are a lesson's starter. */
  findBuiltLab?(files: Files): Lab | undefined
  /** Replaces ports for a folder, which may use the site's packs. */
  ofProjects?: Pick<StorePorts, 'readLab' | 'packages'>
  /** Installs Python packages. Only projects have it. Loaded when first used. */
  packages?(): Promise<PackageInstaller>
  /** Runs unit tests for alerting rules, and returns why they do not pass. Loaded when first used. */
  testRules?(files: Files, path: string): Promise<string[]>
  /** Works out what `docker build` would make of a folder. Loaded when first used. */
  buildImage?(files: Files, folder: string): Promise<BuiltImage>
  /** Reads and edits a project's swarm.yaml. Loaded when first used. */
  swarmFile?(): Promise<SwarmFile>
  /** The words that a lab's Compose file may contain, for the editor. Loaded when first used. */
  composeCompletions?: (() => Promise<ComposeWords>) | undefined
  /** Returns the lesson's outside world (MSW handlers), or undefined if it has none. */
  loadWorld(lessonId: string): Promise<OutsideWorld | undefined>
  /** [D14] The lesson in each of its archived editions, latest first. */
  earlierEditions?(lesson: Lesson): Promise<LessonInEdition[]>
  /** Starts the outside world of one of those, from its script. */
  runWorld?(script: string): Promise<OutsideWorld>
  /**
   * Turns the workspace into a project for the learner's own machine: real images, toxiproxy, checks. Loaded when first
   * used.
   */
  projectOf(lesson: Lesson, files: Files): Promise<Files>
  /** Finds the place of a mistake by experiment. Loaded when first used. */
  locate?(request: LocateRequest): Promise<Location | null>
  /** Reads and runs chaos experiments. Loaded when first used. */
  experiments?(): Promise<ExperimentTools>
  /** Writes and reads links to a run. Loaded when first used. */
  links(): Promise<RunLinks>
  drafts: DraftStorage
  journal: Journal
  folders: FolderPicker
  folderJournal: FolderJournal
  /** Renders a folder's README as safe HTML, in sections. Loaded when first used. */
  renderReadme(text: string): Promise<ProseSection[]>
  /** Returns the requests that a README's links send. Loaded when first used. */
  requestsInReadme?(text: string): Promise<Lesson['requests']>
  tabs: TabChannel
  /** The learning platform that has opened the page; undefined if the learner opened it. */
  platform?: PlatformStore | undefined
  /** The school that serves the page; undefined on a static site. */
  school?: SchoolClient | undefined
  progress: ProgressStorage
  settings: SettingsStorage
  sittings: SittingStorage
  /** Without it, the answers are forgotten. */
  answers?: AnswerStorage
  /** Without it, a backup has no puzzles. */
  solvedPuzzles?: SolvedPuzzles
  /** Where sittings keep their checkpoints. Loaded when first used. */
  checkpoints?(): Promise<CheckpointStorage>
  /** Where lessons keep the files of each Check. Loaded when first used. */
  versionStorage(): Promise<VersionStorage>
  /** Where the playground keeps its projects. Loaded when first used. */
  projects(): Promise<ProjectStorage>
  /** Writes the files of templates and of "Add". Loaded when first used. */
  scaffold?(): Promise<Scaffold>
  /** Makes a new test of this browser and this site. Loaded when first used. */
  selfTest?(): Promise<SelfTest>
  /** Reads a project from a zip, a folder or GitHub. Loaded when first used. */
  importProject?: ImportProject
  /** Without it, there are no certificates of self-study. */
  verifier?: VerifierPorts
  /** Loaded when first used. Without it, a backup has only the lessons of this course, and nothing reminds of one. */
  backups?(): Promise<BackupStorage>
  /** What the site was built from. */
  versions?: SiteVersions | undefined
  /** Without it, the tab counts as visible and the battery as full. */
  backgroundWork?: BackgroundWork
  timers: Timers
  /** The wall clock, in ms since 1970. */
  now(): number
  /** Returns a unique id for a run, a request or a tab. */
  newId(): string
}

/** What it takes to grade a stranger's work without touching the learner's own. */
export interface VerifierPorts {
  /** `choose` selects the variant, if the lesson has several. The choice is not stored. */
  loadLesson(id: string, choose: (variants: readonly Lesson[]) => Promise<number>): Promise<Lesson>
  /** A sandbox of its own in this tab, wherever the learner's labs run. Disposing of it ends its work at once. */
  newSandbox(): SandboxRuntime
}

/** The parts of the learner's run that an experiment needs. */
export interface WatchedRun {
  getState(): {
    runId: string
    status: string
    lab: Lab | null
    began: RunRequest | null
    events: readonly LabEvent[]
    clock: ClockState
    speed: Pace
    send(command: WorldCommand): boolean
    setPace(pace: Pace): void
    applyEdits(): Promise<unknown>
  }
  setState(part: { driven: boolean }): void
  subscribe(listener: () => void): () => void
}

/** Reads, changes and runs experiment files. */
export interface ExperimentTools {
  /** The text of a new file. */
  begin: string
  /** `form` is null if the text cannot be parsed at all. */
  read(text: string, file: string, services: string[]): { form: ExperimentForm | null; problems: SourceProblem[] }
  change(text: string, file: string, change: ExperimentChange): string
  /**
   * Runs the experiment on the lab that the learner watches. `tell` receives its log, line by line. Rejects with a
   * message for the learner.
   */
  run(
    text: string,
    file: string,
    run: WatchedRun,
    tell: (line: string) => void,
  ): Promise<{ verdict: ExperimentVerdict; journal: string }>
}

/** Why the chosen runtime is unavailable, and what to do about it. */
export interface Fallback {
  /** The place that was chosen. */
  place: RuntimeChoice
  detail: string
  help: string
  /** The address of this page in the form that the runtime needs; '' if another address would not help. */
  address: string
}

export type JoinRun = (listener: RunListener) => Promise<JoinedRun | null>

/** The ways to open a folder on the learner's machine. */
export interface FolderPicker {
  /** The folder that `faultline open` serves with this page; null for any other page. */
  served: (() => Promise<Folder>) | null
  /**
   * Lets the learner choose a folder; resolves to null if they cancel. The function is null if the browser lacks this.
   * Needs a click.
   */
  pick: (() => Promise<Folder | null>) | null
  /** The folder that was last open in this browser. */
  last(): Promise<LastFolder | null>
  /** A template's files, for a folder that holds no lab yet. */
  firstFiles(): Promise<Record<string, string>>
}

export interface LastFolder {
  name: string
  /** The browser grants access without asking again. */
  isAllowed: boolean
  /** Needs a click if `isAllowed` is false. Resolves to null if the learner refuses. */
  open(): Promise<Folder | null>
}

/** Returns the keys under a pattern such as `services.*` ('' is the top level), and the images that a lab can run. */
export interface ComposeWords {
  keysUnder(pattern: string): string[]
  images: readonly string[]
}

export interface LabReading {
  lab: Lab | null
  problems: SourceProblem[]
}

export interface RunLinks {
  /**
   * Returns the link's path, which follows the page's address and a #. If no link is possible, throws an error with a
   * `help`.
   */
  writeLink(link: RunLink): string
  /** Reads the part of a link after /run/. If it cannot be read, throws an error with a `help`. */
  readLink(text: string): RunLink
  computeFilesDigest(files: Readonly<Files>): string
  /** Digest of the packages of this page's sandbox. */
  readonly sandbox: string
  /** The log's hash (SPEC L1) over the first `count` events. */
  hashLog(events: readonly LabEvent[], count: number): Promise<string>
}

/** What speaks against work that the learner has not asked for. */
export type BackgroundWork = StoreApi<{ isHidden: boolean; isBatteryLow: boolean }>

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
  /** The attempts of the daily review, sorted: see review/history.ts. */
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

/** Synchronous, because a tab may be killed at any moment. `write` returns false if the browser refuses. */
export interface SittingStorage {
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
