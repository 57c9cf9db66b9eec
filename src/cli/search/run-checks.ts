import type { RunCheck } from '../../checks/generate/try-check.ts'
import { runChecks, type CheckDeps } from '../../checks/grade/run-checks.ts'
import type { Files } from '../../contract/files.ts'
import { JUDGE_LIMITS } from '../../contract/limits.ts'
import type { PlainRequest } from '../../contract/swarm.ts'
import { recordChecks } from '../../runtime/engine/record-checks.ts'
import { runProgram } from '../../runtime/engine/run-program.ts'
import { runRequest } from '../../runtime/run-request.ts'
import type { SandboxContext } from '../../node/sandbox/enter-sandbox.ts'
import type { Project } from './messages.ts'
import { makeWorld } from './labs.ts'

const SEED = 1

const checkDepsOf = (inside: SandboxContext): CheckDeps => ({
  createWorld: (run, onEvents) => makeWorld(inside, run, onEvents),
  judge: (spec, call, onOutput) =>
    runProgram({ ...spec, name: 'judge', call, limits: JUDGE_LIMITS }, inside.pool, inside.platform, onOutput),
  realNow: inside.platform.realNow,
})

/** Runs a generated check on a project, as `faultline test` would. */
export const createCheckRunner =
  (inside: SandboxContext, { files, lab }: Project): RunCheck =>
  (text, listener) =>
    runChecks(
      { run: runRequest(files, lab, SEED), checks: { 'checks/test_generated.py': text }, seeds: [SEED] },
      checkDepsOf(inside),
      listener,
    )

/** Returns the different requests that a project's checks send. They show which traffic its author expects. */
export async function requestsOfChecks(
  inside: SandboxContext,
  { files, lab }: Project,
  checks: Files,
): Promise<PlainRequest[]> {
  const { verdict, requests } = await recordChecks(
    { run: runRequest(files, lab, SEED), checks, seeds: [SEED] },
    checkDepsOf(inside),
  )
  if (verdict.error !== '') throw new Error(`the checks, whose requests drive the lab, could not run: ${verdict.error}`)
  return requests
}
