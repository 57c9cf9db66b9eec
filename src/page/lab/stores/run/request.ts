import { DEFAULT_EPOCH, DEFAULT_LIMITS } from '../../../shared/stores/contract.ts'
import type { Lab, Lesson, Ns, RunRequest, TimedCommand } from '../../../shared/stores/contract.ts'
import type { ProjectFiles } from '../../../shared/stores/files.ts'
import type { RunState } from './state.ts'
import type { LabPorts } from '../ports.ts'

export interface Replay {
  files: ProjectFiles
  epoch: number
  machinesDiffer?: boolean | undefined
  commands: TimedCommand[]
  until: Ns
  forwardOnly?: boolean
}

export function buildRunRequest(
  runId: string,
  files: ProjectFiles,
  lab: Lab,
  seed: number,
  replay?: Replay,
): RunRequest {
  const { epoch, machinesDiffer, commands } = replay ?? { epoch: DEFAULT_EPOCH, machinesDiffer: true, commands: [] }
  return {
    runId,
    files: { ...files },
    lab,
    seed,
    epoch,
    ...(machinesDiffer && { machinesDiffer }),
    commands,
    limits: DEFAULT_LIMITS,
    ...(replay?.forwardOnly ? { forwardOnly: true } : {}),
  }
}

/** The run from which the worlds of a lesson's checks are made. */
export const buildGradedRun = (
  runId: string,
  files: ProjectFiles,
  lab: Lab,
  lesson: Pick<Lesson, 'seeds' | 'machinesDiffer'>,
): RunRequest => ({
  ...buildRunRequest(runId, files, lab, lesson.seeds[0] ?? 1),
  machinesDiffer: lesson.machinesDiffer ?? true,
})

/** Returns no lab if there is any problem: the errors of half a lab would explain less than the problem does. */
export async function readValidLab(
  files: ProjectFiles,
  ports: Pick<LabPorts, 'readLab'>,
): Promise<Pick<RunState, 'lab' | 'problems'>> {
  const { lab, problems } = await ports.readLab({ ...files })
  return { lab: problems.length === 0 ? lab : null, problems }
}
