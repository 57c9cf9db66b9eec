import { readSource } from '../../../../checks/chaos/parse-source.ts'
import { readForm } from '../../../../checks/chaos/form/read.ts'
import { applyExperimentChange, NEW_EXPERIMENT } from '../../../../checks/chaos/form/write.ts'
import { readExperiment } from '../../../../checks/chaos/read.ts'
import { runExperiment } from '../../../../checks/chaos/run.ts'
import { summarizeJournal } from '../../../../checks/chaos/verdict.ts'
import type { LabEvent } from '../../../../contract/events.ts'
import { SECOND } from '../../../../lib/time.ts'
import { chaosLab } from '../../../../checks/grade/experiment/lab.ts'
import { processIsUp, getProcessService } from '../../../../checks/grade/wait-until-ready.ts'
import { runWorld } from '../../../../checks/grade/advance-time.ts'
import type { ExperimentTools } from '../../../lab/stores/ports.ts'
import { WatchedLab } from './watched-lab.ts'

/** The virtual time that services have to start. */
const START_LIMIT = 60 * SECOND

/** Counts the experiments that a run has seen. The number is a prefix for the names of each experiment's commands. */
const experimentsIn = (events: readonly LabEvent[]): number =>
  events.reduce((most, event) => {
    const name =
      event.kind !== 'command'
        ? ''
        : event.command.type === 'http'
          ? event.command.request.id
          : event.command.type === 'arm'
            ? event.command.id
            : ''
    return Math.max(most, Number(/^experiment-(\d+)-/.exec(name)?.[1] ?? 0))
  }, 0)

/** [X6] Reads and runs experiments as `faultline chaos` does, but on the lab that the learner watches. */
export const experimentTools: ExperimentTools = {
  begin: NEW_EXPERIMENT,
  read(text, file, services) {
    const { value, problems } = readSource(text, file)
    return {
      form: problems.length > 0 ? null : readForm(value),
      problems: readExperiment(text, file, services).problems,
    }
  },
  change: applyExperimentChange,
  async run(text, file, run, tell) {
    const { lab, began } = run.getState()
    if (lab === null || began === null) throw new Error('The lab is not running.')
    const { experiment, problems } = readExperiment(
      text,
      file,
      lab.services.map(({ name }) => name),
    )
    if (experiment === null)
      throw new Error(problems.map(({ line, message, help }) => `${file}:${line}: ${message}. ${help}`).join(' '))
    const watched = await WatchedLab.take(run)
    const { lab: acted, api } = chaosLab(watched, lab, `experiment-${1 + experimentsIn(watched.log.events)}-`)
    const leave = watched.hear((event) => api.onEvent(event))
    try {
      const isUp = (): boolean =>
        watched.processes().length > 0 &&
        watched.processes().every((name) => {
          const process = watched.process(name)!
          return !process.running || processIsUp(process, getProcessService(lab, watched, name))
        })
      await runWorld(watched, watched.now + START_LIMIT, isUp)
      const journal = await runExperiment(experiment, { lab: acted, epoch: began.epoch, node: lab.name, tell })
      if (!watched.ended)
        return { verdict: summarizeJournal(journal, began.epoch), journal: `${JSON.stringify(journal, null, 2)}\n` }
    } catch (error) {
      if (!watched.ended) throw error
    } finally {
      leave()
      watched.release()
    }
    throw new Error('The lab was stopped before the experiment ended.')
  },
}
