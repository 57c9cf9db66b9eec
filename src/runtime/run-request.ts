import type { Files } from '../contract/files.ts'
import { DEFAULT_EPOCH, DEFAULT_LIMITS, type RunRequest } from '../contract/run.ts'
import type { Lab } from '../contract/lab.ts'

let runs = 0
export const newRunId = (): string => `cli-${++runs}`

/** Returns the request for a new run of a lab. */
export function runRequest(files: Files, lab: Lab, seed: number): RunRequest {
  return {
    runId: newRunId(),
    files,
    lab,
    seed,
    epoch: DEFAULT_EPOCH,
    machinesDiffer: true,
    commands: [],
    limits: DEFAULT_LIMITS,
  }
}
