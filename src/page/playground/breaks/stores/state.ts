import type { StoreApi } from 'zustand/vanilla'
import type { Finding, Scenario, SwarmNews, SwarmPlan } from '../../../../contract/swarm.ts'
import { computeFileEdits, type Files, type RunRequest, type SourceProblem } from '../../../shared/stores/contract.ts'
import type { Failure } from '../../../lab/stores/run/failures.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'
import type { LessonStores } from '../../../lab/stores/lesson-stores.ts'

/** [E48] The trial of a generated check, and what the learner is told about it. */
export type CheckTrial = 'trying' | { isAdded: boolean; report: string }

/** One way in which the project has failed. */
export interface ProjectFailure {
  finding: Finding
  /** The files and the lab of the finding's recording: those on which it was found, or last tried again. */
  run: RunRequest
  /** Those on which it was last seen. */
  buggy: RunRequest
  saving: CheckTrial | null
  /** How many of the search's runs failed in this way. */
  count: number
  /** False while its run is being shortened, or if the search was stopped before. */
  isShortest: boolean
  /** The result of trying it again. `changed`: the same run now fails in another way, which has its own entry. */
  retried: 'trying' | 'gone' | 'changed' | 'still' | null
}

export interface BreaksPorts extends LabPorts {
  /** Reads and edits a project's swarm.yaml. Loaded when first used. */
  swarmFile?(): Promise<SwarmFile>
}

export interface BreaksStores extends LessonStores {
  /** "Find what breaks". Only in a project of the learner's own. Loaded when first used; the same promise from then on. */
  breaks?: () => Promise<BreaksStore>
}

/** Status 500 during an outage could be a better response, but is no bug. */
export const isNoBug = ({ drawn, rule, trial }: Finding): boolean =>
  drawn.length > 0 && rule === 'unhandled' && trial.rest !== undefined

/** The set-up steps and the headers of swarm.yaml, one on each line. */
export interface SetUp {
  before: string
  setup: string
  headers: string
}

interface SwarmFile {
  /** `scenario` is null if the file has problems. `lab` has its set-up steps. */
  readSwarmFile(
    text: string,
    project: Pick<RunRequest, 'files' | 'lab'>,
  ): { scenario: Scenario | null; lab: RunRequest['lab']; problems: SourceProblem[] }
  parseSwarmSetUp(text: string): SetUp
  /** Returns null if the file would be empty. */
  writeSwarmSetUp(text: string, setUp: SetUp): string | null
}

/** "Find what breaks": a swarm on the learner's project. */
export interface BreaksState {
  status: 'idle' | 'searching' | 'done' | 'stopped'
  phase: Extract<SwarmNews, { kind: 'phase' }>['phase']
  /** Why the latest search or retry could not be carried out. */
  failure: Failure | null
  /** The files and the lab that were searched. */
  searched: RunRequest | null
  plan: SwarmPlan | null
  /** The runs so far, and their number if this search uses its whole budget. */
  runs: number
  budget: number
  /** The type of each fault that was injected. */
  faults: readonly string[]
  /** Failures that need no fault come first. */
  found: readonly ProjectFailure[]
  /** That of the latest "New check". */
  writing: CheckTrial | null

  /** Searches the present files from the first seed. Opens the first failure as soon as it has been shortened. */
  search(): Promise<void>
  /** Continues the last search with further seeds. */
  searchLonger(): Promise<void>
  stop(): void
  /** Replays a failure as the learner's own run, and shows the moment at which it fails. */
  open(cause: string): Promise<void>
  /** Does the same, and opens the debugger there. */
  debug(cause: string): Promise<void>
  /** [E43] Takes over the finding of a link, and debugs it on the present files. */
  debugLinked(link: string): Promise<void>
  /** [E48] Tries a finding's check. Resolves to whether it is good; if not, its `saving` says why. */
  tryCheck(cause: string): Promise<boolean>
  /** If a finding's check is good, writes it into checks/, and shows it. */
  saveCheck(cause: string): Promise<void>
  /** Only in the draft of a lesson: turns a finding into an exercise. */
  toExercise?(finding: Finding): Promise<void>
  /** Repeats a failure on the present files, and opens the run. */
  retry(cause: string): Promise<void>
  setUp(): Promise<SetUp>
  /** Writes the set-up into swarm.yaml. Rejects if it has a mistake. */
  saveSetUp(setUp: SetUp): Promise<void>
  /** [PG18] Does the same with a check of the learner's requests. Resolves to the report on its trial. */
  newCheck(): Promise<string>
}

export type BreaksStore = StoreApi<BreaksState>

/** Whether the files differ from those of a run. */
export const isEditedSince = (run: RunRequest, files: Readonly<Files>): boolean =>
  Object.keys(computeFileEdits(run.files, files)).length > 0
