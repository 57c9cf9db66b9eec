import { readExperiment } from '../../chaos/read.ts'
import { runExperiment } from '../../chaos/run.ts'
import { summarizeJournal } from '../../chaos/verdict.ts'
import { getFileText } from '../../../contract/files.ts'
import type { LabEvent } from '../../../contract/events.ts'
import type { RunRequest } from '../../../contract/run.ts'
import type { LabApi } from '../lab-api.ts'
import type { Answer } from '../judge-protocol.ts'
import type { GradeWorld } from '../advance-time.ts'
import { chaosLab } from './lab.ts'

interface Fresh {
  world: GradeWorld
  hear(listener: (event: LabEvent) => void): void
}

/**
 * [X4] Runs an experiment from the learner's files in a fresh world. The check can examine that world afterwards
 * through `api`. If the file is invalid, `problem` says why, and no world is created.
 */
export async function runExperimentFile(
  file: string,
  { files, lab, epoch }: RunRequest,
  fresh: () => Promise<Fresh>,
): Promise<{ api: LabApi | null } & Answer> {
  const text = getFileText(files, file)
  if (text === undefined) return { api: null, problem: `there is no ${file}` }
  const { experiment, problems } = readExperiment(
    text,
    file,
    lab.services.map((service) => service.name),
  )
  if (!experiment)
    return {
      api: null,
      problem: problems.map(({ line, message, help }) => `${file}:${line}: ${message}. ${help}`).join(' '),
    }
  const { world, hear } = await fresh()
  const chaos = chaosLab(world, lab)
  hear((event) => chaos.api.onEvent(event))
  const journal = await runExperiment(experiment, { lab: chaos.lab, epoch, node: lab.name })
  return { api: chaos.api, now: world.now, problem: '', journal, ...summarizeJournal(journal, epoch) }
}
