import { getFileText, type Lab } from '../../../shared/stores/contract.ts'
import type { ProjectFiles } from '../../../shared/stores/files.ts'
import type { LabReading } from '../../../lab/stores/ports.ts'
import type { BreaksPorts } from './state.ts'

export const SWARM_FILE = 'swarm.yaml'

type Ports = Pick<BreaksPorts, 'swarmFile'>

/** [PG21] Gives a project's checks the set-up commands of its swarm.yaml, which a saved finding needs. */
export const setUpForChecks =
  (ports: Ports) =>
  async (lab: Lab, files: ProjectFiles): Promise<Lab> => {
    const text = getFileText(files, SWARM_FILE) ?? ''
    // A mistake in a file without such commands is no reason to refuse the checks.
    if (!/\bbefore["']?\s*:/.test(text)) return lab
    const read = (await ports.swarmFile!()).readSwarmFile(text, { files, lab })
    const [problem] = read.problems
    if (problem) throw new Error(`${problem.file}:${problem.line}: ${problem.message}. ${problem.help}`)
    return read.lab
  }

/** Adds the set-up commands of a shared run to its lab. */
export async function withSetUpCommands(
  reading: LabReading,
  before: string[],
  files: ProjectFiles,
  ports: Ports,
): Promise<LabReading> {
  const { lab, problems } = reading
  if (lab === null || problems.length > 0) return reading
  return (await ports.swarmFile!()).readSwarmFile(JSON.stringify({ before }), { files, lab })
}
