import path from 'node:path'
import { getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { Header } from '../../checks/scenario/scenario.ts'
import { parseScenario, type ScenarioFile, type WrittenScenario } from '../../checks/scenario/scenario-file.ts'
import { UsageError } from '../../contract/usage-error.ts'

/** Reads DIR/swarm.yaml or DIR/explore.yaml. Returns null if there is none. */
export function readScenario(
  dir: string,
  name: ScenarioFile,
  files: Files,
  services: string[],
  headers: Header[] = [],
): WrittenScenario | null {
  const text = getFileText(files, name)
  if (text === undefined) return null
  const file = path.join(dir, name)
  const problems: SourceProblem[] = []
  const scenario = parseScenario(name, text, services, file, problems, headers)
  if (scenario === null) throw new UsageError(`${file} cannot be used:`, problems)
  return scenario
}
