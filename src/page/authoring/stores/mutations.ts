import { createStore, type StoreApi } from 'zustand/vanilla'
import errorPaths from '../../../../python/authoring/error_paths.py?raw'
import mutants from '../../../../python/authoring/mutants.py?raw'
import program from '../../../../python/authoring/program.py?raw'
import type { LessonHost } from '../../../authoring/lesson-host.ts'
import { readMutatedLine, testMutations, type Mutation } from '../../../authoring/mutate.ts'
import type { Files } from '../../../contract/files.ts'
import { buildStarterFiles } from '../../../contract/milestones.ts'
import { overlay } from '../../../course/lesson/overlay.ts'
import { listErrorMessages } from './proof.ts'
import type { Prover } from './prover.ts'
import type { ParsedDraft } from './read-draft.ts'

const MUTATOR = {
  '.mutator/error_paths.py': errorPaths,
  '.mutator/mutants.py': mutants,
  '.mutator/program.py': program,
}
/** Fewer than `faultline mutate` tries, because the page has one sandbox for them. */
const MAX_MUTATIONS = 50

/** A wrong solution that passes, with its line before and after the mistake, and the solution from which it was made. */
export type Survivor = Mutation & { right: string; wrong: string; solved: Files }

export interface MutationsState {
  status: 'idle' | 'running' | 'done'
  tried: number
  survivors: readonly Survivor[]
  problem: string
  search(reading: ParsedDraft): Promise<void>
  stop(): void
}

/** "Find wrong solutions that pass": `faultline mutate` on a draft. */
export function createMutations(prover: Prover): StoreApi<MutationsState> {
  let running = new AbortController()
  return createStore<MutationsState>()((set, get) => ({
    status: 'idle',
    tried: 0,
    survivors: [],
    problem: '',
    stop() {
      running.abort()
      if (get().status === 'running') set({ status: 'idle' })
    },
    async search(reading) {
      running.abort()
      const { signal } = (running = new AbortController())
      const tell = (state: Partial<MutationsState>): void => void (signal.aborted || set(state))
      tell({ status: 'running', tried: 0, survivors: [], problem: '' })
      const { lesson } = reading.loaded
      try {
        const host = await prover.hostFor(reading, signal)
        // The first task derives the wrong solutions.
        let done = -1
        const inSandbox: LessonHost['inSandbox'] = (task) => host.inSandbox(task).finally(() => tell({ tried: ++done }))
        const options = { mutator: MUTATOR, most: MAX_MUTATIONS, errorPathOnly: false }
        const { tried, survivors } = await testMutations({ ...host, inSandbox }, lesson, options)
        const shown = survivors.map((one) => ({
          ...one,
          solved: overlay(buildStarterFiles(lesson), lesson.solution),
          right: readMutatedLine(lesson.solution, one).trim(),
          wrong: readMutatedLine({ [one.file]: one.source }, one).trim(),
        }))
        tell({ status: 'done', tried, survivors: shown })
      } catch (error) {
        tell({ status: 'idle', problem: listErrorMessages(error).join(' ') })
      }
    },
  }))
}
