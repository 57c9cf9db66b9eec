import type { Files } from '../contract/files.ts'
import { DEFAULT_EPOCH, DEFAULT_LIMITS, type RunRequest } from '../contract/run.ts'
import type { Lab } from '../contract/lab.ts'

let runs = 0
export const newRunId = (): string => `cli-${++runs}`

/** Returns the request for a new run of a lab. `machinesDiffer`: as in a lesson. */
export function runRequest(files: Files, lab: Lab, seed: number, machinesDiffer = true): RunRequest {
  return {
    runId: newRunId(),
    files,
    lab,
    seed,
    epoch: DEFAULT_EPOCH,
    machinesDiffer,
    commands: [],
    limits: DEFAULT_LIMITS,
  }
}
