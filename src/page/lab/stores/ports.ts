import type { StoreApi } from 'zustand/vanilla'
import type {
  Lab,
  RunRequest,
  LabEvent,
  ClockState,
  Pace,
  WorldCommand,
  SourceProblem,
  RunListener,
  JoinedRun,
  RunLink,
  Files,
  SandboxRuntime,
  OutsideWorld,
} from '../../shared/stores/contract.ts'
import type { ExperimentForm, ExperimentChange, ExperimentVerdict } from '../../../contract/chaos-experiment.ts'
import type { RuntimeChoice } from './runtime-choice.ts'
import type { BasePorts } from '../../shared/stores/ports.ts'
import type { LessonInEdition, Lesson } from '../../../contract/lesson.ts'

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

/** What it takes to run and check a lab. */
export interface LabPorts extends BasePorts {
  runtime: SandboxRuntime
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
  /** Reads and runs chaos experiments. Loaded when first used. */
  experiments?(): Promise<ExperimentTools>
  /** Writes and reads links to a run. Loaded when first used. */
  links(): Promise<RunLinks>
  /** Without it, the tab counts as visible and the battery as full. */
  backgroundWork?: BackgroundWork
  /** Without it, there are no certificates of self-study. */
  verifier?: VerifierPorts
}

/** What it takes to grade a stranger's work without touching the learner's own. */
export interface VerifierPorts {
  /** `choose` selects the variant, if the lesson has several. The choice is not stored. */
  loadLesson(id: string, choose: (variants: readonly Lesson[]) => Promise<number>): Promise<Lesson>
  /** A sandbox of its own in this tab, wherever the learner's labs run. Disposing of it ends its work at once. */
  newSandbox(): SandboxRuntime
}
