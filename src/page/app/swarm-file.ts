import type { SourceProblem } from '../../contract/lab.ts'
import type { Scenario } from '../../contract/swarm.ts'
import { parseScenario } from '../../checks/scenario/scenario-file.ts'

/** Reads a project's swarm.yaml as `faultline swarm` does. */
export function readSwarmFile(
  text: string,
  services: string[],
): { scenario: Scenario | null; problems: SourceProblem[] } {
  const problems: SourceProblem[] = []
  return { scenario: parseScenario('swarm.yaml', text, services, 'swarm.yaml', problems), problems }
}
