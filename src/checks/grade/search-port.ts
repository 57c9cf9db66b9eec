import type { LabEvent } from '../../contract/events.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { RequestOf } from './judge-protocol.ts'
import type { GradeWorld } from './advance-time.ts'

/** A world that a check looks at, and how it came about. */
export interface SearchedWorld {
  world: GradeWorld
  words: string
}

/** Worlds for one check, one after the other. Each is gone once the next one is requested. */
export interface Search {
  /** null: there are no more. Rejects with a NotFound if there is nothing to look at, or with an Unfinished. */
  next(): Promise<SearchedWorld | null>
  /** Ends the search. Its last world is gone. */
  close(): Promise<void>
}

/** The services do not get as far as the search's start. */
export class NotFound extends Error {}

/** [G87] The search has reached its limit, and has worlds left. */
export class Unfinished extends Error {}

/** Searches for what breaks, for use in checks. src/runtime/engine/searches.ts implements them. */
export interface Searches {
  /** [G18] Everything that can happen in another order from one moment on, the fewest changes first. */
  everyOrder(run: RunRequest, plan: RequestOf<'every_order'>, onEvent: (event: LabEvent) => void): Search
  /** [G19] One run without faults, and then `runs` with random ones. */
  randomFaults(
    run: RunRequest,
    plan: RequestOf<'random_faults'> & { runs: number },
    onEvent: (event: LabEvent) => void,
  ): Search
}
