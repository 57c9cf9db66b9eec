import type { Files } from '../contract/files.ts'
import type { Lesson } from '../contract/lesson.ts'
import type { RunRequest } from '../contract/run.ts'
import { readLab } from '../lab/read-lab.ts'
import { runRequest } from '../runtime/run-request.ts'
import type { LessonHost } from './lesson-host.ts'

/** Returns the request that runs one version of a lesson's files on its first seed. Rejects if they define no lab. */
export async function requestRun(
  host: Pick<LessonHost, 'withPackages'>,
  { seeds, machinesDiffer }: Pick<Lesson, 'seeds' | 'machinesDiffer'>,
  files: Files,
): Promise<RunRequest> {
  const { lab, problems } = readLab(files)
  if (lab === null) throw new Error(problems.map(({ file, message }) => `${file}: ${message}`).join('\n'))
  return runRequest(files, await host.withPackages(files, lab), seeds[0] ?? 1, machinesDiffer)
}

/** The same for a run that stands for the learner's lab in the page, where machines always differ. */
export const requestLearnerRun = (
  host: Pick<LessonHost, 'withPackages'>,
  { seeds }: Pick<Lesson, 'seeds'>,
  files: Files,
): Promise<RunRequest> => requestRun(host, { seeds, machinesDiffer: true }, files)
