import { createStore, type StoreApi } from 'zustand/vanilla'
import type { ExperimentChange, ExperimentVerdict } from '../../../contract/chaos-experiment.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { getFileText } from '../../shared/stores/contract.ts'
import type { ProjectFiles } from '../../shared/stores/files.ts'
import type { ExperimentTools } from './ports.ts'
import { isLive, type RunStore } from './run/state.ts'
import type { WorkspaceStore } from './workspace.ts'

interface Outcome {
  file: string
  /** The run on which the experiment ran. */
  runId: string
  verdict: ExperimentVerdict
  /** The journal that `chaos run` would write. */
  journal: string
}

export interface ExperimentsState {
  /** The experiment that the learner has chosen; '' means the first one. */
  chosen: string
  /** The file that is being run; '' for none. */
  running: string
  /** The log of the steps so far. */
  lines: readonly string[]
  outcome: Outcome | null
  /** Why an action failed, in words for the learner; '' if none did. */
  problem: string

  /** All experiments of the workspace. */
  files(): string[]
  choose(file: string): void
  /** Adds a new experiment to the workspace. */
  begin(): void
  change(file: string, change: ExperimentChange): void
  read(file: string): ReturnType<ExperimentTools['read']>
  /** Runs the experiment in a file. Starts the lab first if it is not running. */
  run(file: string): Promise<void>
}

export type ExperimentsStore = StoreApi<ExperimentsState>

const FOLDER = 'experiments/'

/** Finds the experiments of a workspace: the files in their folder, and any other file with a hypothesis. */
const experimentsIn = (files: ProjectFiles): string[] =>
  Object.keys(files)
    .filter(
      (path) =>
        /\.(ya?ml|json)$/.test(path) &&
        (path.startsWith(FOLDER) || /^ *["']?steady-state-hypothesis["']? *:/m.test(getFileText(files, path) ?? '')),
    )
    .sort()

export function createExperiments(workspace: WorkspaceStore, run: RunStore, tools: ExperimentTools): ExperimentsStore {
  const textIn = (file: string): string => getFileText(workspace.getState().files, file) ?? ''
  const services = (): string[] => run.getState().lab?.services.map(({ name }) => name) ?? []
  return createStore<ExperimentsState>()((set, get) => ({
    chosen: '',
    running: '',
    lines: [],
    outcome: null,
    problem: '',

    files: () => experimentsIn(workspace.getState().files),
    choose: (chosen) => set({ chosen, problem: '' }),
    begin() {
      const taken = get().files()
      const name = (n: number): string => `${FOLDER}${n === 1 ? 'experiment' : `experiment-${n}`}.yaml`
      let n = 1
      while (taken.includes(name(n))) n++
      const problem = workspace.getState().add(name(n), tools.begin)
      set(problem === '' ? { chosen: name(n), problem } : { problem })
    },
    change(file, change) {
      try {
        workspace.getState().edit(file, tools.change(textIn(file), file, change))
        set({ problem: '' })
      } catch {
        // Values from an alias or a merged map have no line of their own that could be changed.
        set({ problem: `The form cannot change this part of ${file}. Change it in the editor.` })
      }
    },
    read: (file) => tools.read(textIn(file), file, services()),
    async run(file) {
      if (get().running !== '') return
      set({ running: file, lines: [], outcome: null, problem: '' })
      try {
        const { status, start } = run.getState()
        if (!isLive({ status })) await start()
        const outcome = await tools.run(textIn(file), file, run, (line) => set({ lines: [...get().lines, line] }))
        set({ outcome: { ...outcome, file, runId: run.getState().runId } })
      } catch (error) {
        set({ problem: getErrorMessage(error) })
      } finally {
        set({ running: '' })
      }
    },
  }))
}
