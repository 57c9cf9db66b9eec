import { getDeployTarget } from '../../../course/sitting/action-text.ts'
import { clusterDeployment, isClusterFile } from '../../../course/sitting/cluster.ts'
import type { Observations } from '../../../course/sitting/observations.ts'
import type { Plan } from '../../../course/sitting/plan.ts'
import { isDeployable } from '../../../course/sitting/rules.ts'
import { applyEdits, computeFileEdits, type Files } from '../../shared/stores/contract.ts'
import { filesAfter } from '../../lab/stores/run/past-run.ts'
import { isProcessDown, prepareReload } from '../../../lab/reload/reload-plan.ts'
import type { RunStore } from '../../lab/stores/run/state.ts'
import type { LabPorts } from '../../lab/stores/ports.ts'

/** The platform's files as its services have them now. */
export const deployedFiles = ({ platform }: Plan, { actions, deployments }: Observations): Files =>
  filesAfter(
    platform,
    [...actions, ...deployments].sort((a, b) => a.seq - b.seq),
  )

/**
 * Restarts the services whose files were edited, unless their code does not parse, and deploys to the cluster. Returns
 * the names of what was deployed, the ids of the kubectl commands, and the edited files that cannot be deployed.
 */
export async function deploy(
  plan: Plan,
  running: Files,
  edited: Files,
  run: RunStore,
  { runtime, newId }: Pick<LabPorts, 'runtime' | 'newId'>,
): Promise<{ deployed: string[]; kubectl: string[]; refused: string[] }> {
  const { services } = plan.rules
  const edits = Object.entries(computeFileEdits(running, edited))
  const allowed = edits.filter(([path]) => isDeployable(path, plan))
  const files = applyEdits(running, Object.fromEntries(allowed.filter(([path]) => !isClusterFile(path, services))))
  const { lab, events } = run.getState()
  const reload = await prepareReload(
    { lab: lab!, running, files, isDown: (process) => isProcessDown(events, process) },
    runtime,
  )
  run.setState({ held: reload.held })
  const { send } = run.getState()
  const restarted = reload.restart.filter((process) => send({ type: 'restart', process, files: reload.files }))
  const commands = clusterDeployment(Object.fromEntries(allowed), services, newId).filter((command) => send(command))
  return {
    deployed: [...restarted, ...commands.flatMap((command) => getDeployTarget(command) ?? [])],
    kubectl: commands.map(({ id }) => id),
    refused: edits.map(([path]) => path).filter((path) => !isDeployable(path, plan)),
  }
}
