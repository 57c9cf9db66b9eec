import { fitCheck, type FittedCheck, type Recording } from '../../checks/generate/fit-check.ts'
import { attemptCheck, explain, type RunCheck } from '../../checks/generate/try-check.ts'
import { writeCheck } from '../../checks/generate/write-check.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import { runRequest } from '../../runtime/run-request.ts'
import type { LessonHost } from '../lesson-host.ts'
import { listLessonVariants } from '../variants.ts'

export interface LessonCheck extends FittedCheck {
  /** Why it should not be added as it is; null if the solution passes it and the starter fails it. */
  problem: string | null
}

/** More than a lesson has by default, because official grading draws data that nobody has seen. */
const TRIAL_SEEDS = [1, 2, 3, 4]

/** [AU9] Fits a check of the author's recording to the solution, and tries it on the starter. */
export async function fitLessonCheck(
  host: LessonHost,
  loaded: LoadedLesson,
  recording: Recording,
): Promise<LessonCheck> {
  const { lesson } = loaded
  const name = `test_${recording.name}`
  const runOn =
    (kind: 'starter' | 'solution', seeds: number[]): RunCheck =>
    async (text, listener) => {
      const variants = listLessonVariants(host, loaded, { solution: kind === 'solution' })
      const { files, lab } = variants.find((one) => one.kind === kind)!
      const run = runRequest(files, await host.withPackages(files, lab), lesson.seeds[0] ?? 1, lesson.machinesDiffer)
      const request = { run, checks: { ...lesson.checks, [`checks/${name}.py`]: text }, seeds, names: [name] }
      return host.inSandbox((runtime) => runtime.check(request, listener, host.world ?? undefined))
    }
  const fitted = await fitCheck({ ...recording, draws: true }, runOn('solution', TRIAL_SEEDS))
  if (fitted.failure !== null) {
    const reason = explain('The solution fails this check', { message: fitted.failure })
    return { ...fitted, problem: `${reason} Did you record it on the starter?` }
  }
  const { outcome } = await attemptCheck(writeCheck(fitted.recipe), runOn('starter', lesson.seeds))
  const unproved = 'The starter passes this check too, so it tests nothing that the learner has to change.'
  return { ...fitted, problem: outcome === 'passed' ? unproved : null }
}
