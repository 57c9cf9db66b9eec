import { createStore, type StoreApi } from 'zustand/vanilla'
import errorPaths from '../../../../python/authoring/error_paths.py?raw'
import mutants from '../../../../python/authoring/mutants.py?raw'
import program from '../../../../python/authoring/program.py?raw'
import structure from '../../../../python/authoring/structure.py?raw'
import { diffMutation, testMutations, type Mutation } from '../../../authoring/mutate.ts'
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
  '.mutator/structure.py': structure,
}
/** Fewer than `faultline mutate` tries, because the page has one sandbox for them. */
const MAX_MUTATIONS = 50

/** A mutant that passes, with its changed lines, and the solution from which it was made. */
export type Survivor = Mutation & { diff: string[]; solved: Files }

export interface MutationsState {
  status: 'idle' | 'running' | 'done'
  tried: number
  survivors: readonly Survivor[]
  problem: string
  search(reading: ParsedDraft): Promise<void>
  stop(): void
}

/** "Find mutants that pass": `faultline mutate` on a draft. */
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
        let done = 0
        const options = {
          mutator: MUTATOR,
          most: MAX_MUTATIONS,
          errorPathOnly: false,
          onTried: () => tell({ tried: ++done }),
        }
        const { tried, survivors } = await testMutations(host, reading.loaded, options)
        const shown = survivors.map((one) => ({
          ...one,
          solved: overlay(buildStarterFiles(lesson), lesson.solution),
          diff: diffMutation(lesson.solution, one),
        }))
        tell({ status: 'done', tried, survivors: shown })
      } catch (error) {
        tell({ status: 'idle', problem: listErrorMessages(error).join(' ') })
      }
    },
  }))
}
