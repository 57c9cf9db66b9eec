import type { StoreApi } from 'zustand/vanilla'
import type { DrawnFigure } from '../../../contract/figure.ts'
import type { ChecksStore } from './checks.ts'
import type { ExperimentsStore } from './experiments.ts'
import type { FileContent, Files, LabEvent, LeftOut, Lesson, RunLink } from '../../shared/stores/contract.ts'
import type { Autosave } from './saving/autosave.ts'
import type { ReplayStatus } from './replay.ts'
import type { RunStore } from './run/state.ts'
import type { ShareOptions } from './share-options.ts'
import type { TerminalStore } from './terminal-state.ts'
import type { TrialRunner } from './trial-run.ts'
import type { UiStore } from './ui.ts'
import type { WorkspaceStore } from './workspace.ts'

/**
 * Everything that exists while a lesson is open, or anything else that has a lab. A feature extends this with its own
 * stores, and `createLessonStores` puts them together.
 */
export interface LessonStores {
  /** `link`: somebody else's run or project. `host`: the lab of `faultline host`. `draft`: an author's lesson. */
  kind: 'lesson' | 'link' | 'sitting' | 'incident' | 'project' | 'folder' | 'host' | 'draft'
  lesson: Lesson
  workspace: WorkspaceStore
  autosave: Autosave
  run: RunStore
  checks: ChecksStore
  ui: UiStore
  /** Only available in the learner's own work on a lesson. */
  tryOut?: TrialRunner
  /** Only available if the learner's own files run here. Loaded when first used; the same object from then on. */
  experiments?: (() => Promise<ExperimentsStore>) | undefined
  /** Only in a lesson that no build has seen: runs one of its figures, unless `signal` is aborted before its turn. */
  drawFigure?(id: string, signal: AbortSignal): Promise<DrawnFigure>
  /** Adds a first check. Only in a project of the learner's own. Resolves to a report on its trial. */
  addCheck?(): Promise<string>
  /** Loaded when first used; the same object from then on. */
  terminal(): Promise<TerminalStore>
  /** The shared run that the page shows; null in the learner's own work. */
  shared: SharedRunView | null
  /** The folder that contains these files; null in a lesson. */
  folder: OpenFolder | null
  /** The workspace as a project for the learner's own machine, by path. */
  project(): Promise<Files>
  /** The files that the lab gets, where they are not simply those of the workspace. */
  labFiles?(): Files
  /** Where the run's log conceals something from the learner: returns its events as the lab has logged them. */
  revealLog?(events: readonly LabEvent[]): readonly LabEvent[]
  /** Takes the place of downloading the project. */
  download?(): void
  /** Returns the path of a link to the moment in view. Rejects with an error that has a `help`. */
  share(options?: ShareOptions): Promise<string>
  /** The lesson that the files come from, if that is not `lesson`; null if they are all the user's own. */
  published?: Lesson | null
  /** Ends the run and saves unsaved edits. */
  dispose(): Promise<void>
}

export interface FolderConflict {
  path: string
  /** The folder's text; null where another program has deleted the file. */
  theirs: FileContent | null
}

export interface FolderState {
  /** Files that both the page and another program have changed. The learner chooses a version. */
  conflicts: readonly FolderConflict[]
  /** Files that are in the folder but not in the lab. */
  left: readonly LeftOut[]
}

export interface OpenFolder {
  name: string
  store: StoreApi<FolderState>
  /** The folder's files by their paths in it. The editor for lessons shows them under other paths. */
  workspace: WorkspaceStore
  /** Adds a first service to a project's folder without a lab. */
  addFirstFiles?(): Promise<void>
}

export interface SharedState {
  link: RunLink
  /** The link was made on another edition of the lesson. */
  otherLesson: boolean
  /** The run was made with other versions of the sandbox's libraries. */
  otherLibraries: boolean
  arrival: ReplayStatus
}

/** Somebody else's run. Nothing of it is stored unless the learner takes it over. */
export interface SharedRunView {
  store: StoreApi<SharedState>
  /** Counts the learner's own edited files that taking over this run would replace. */
  ownEdits(): Promise<number>
  /** Makes the shared files the learner's own work. Returns '' or, in words for the learner, why that is impossible. */
  takeOver(): Promise<string>
}

/** [PG22] What the course has published of the open files. Nothing in it is a secret. */
export const publishedOf = ({ lesson, published = lesson }: Pick<LessonStores, 'lesson' | 'published'>): unknown =>
  published

/** Whether the files are a project of the learner's own, in a folder or in the playground, and not a lesson's. */
export const isOwnProject = ({ kind }: Pick<LessonStores, 'kind'>): boolean =>
  kind === 'project' || kind === 'folder' || kind === 'draft'

/** Whether edits reach the lab only when the learner deploys them. Such a lab has no checks, and cannot be copied. */
export const isDeployed = (kind: LessonStores['kind']): boolean => kind === 'sitting' || kind === 'incident'
