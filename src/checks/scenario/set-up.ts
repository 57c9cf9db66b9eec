import type { Files } from '../../contract/files.ts'
import type { Lab, SourceProblem } from '../../contract/lab.ts'
import { BeforeProblem, runBefore } from '../../lab/compose/run-before.ts'
import type { WrittenScenario } from './scenario-file.ts'

/** The lab with a scenario file's `before`. What is wrong with a command is added to `problems`. */
export function withSetUp(
  lab: Lab,
  { before }: Pick<WrittenScenario, 'before'>,
  files: Files,
  file: string,
  problems: SourceProblem[],
): Lab {
  return before.reduce((now, { text, line }, i) => {
    const wrong = (message: string, help: string): Lab => {
      problems.push({ file, line, key: `before.${i}`, message, help })
      return now
    }
    if (lab.cluster)
      return wrong('this is not supported in a cluster', 'Write the command as an init container, or as a Job.')
    try {
      return runBefore(now, text, files)
    } catch (error) {
      if (!(error instanceof BeforeProblem)) throw error
      return wrong(error.message.replace(/\.$/, ''), 'Write the name of a service, and then its command.')
    }
  }, lab)
}
