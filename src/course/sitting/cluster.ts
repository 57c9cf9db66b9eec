import type { KubectlCommand } from '../../contract/cluster.ts'
import type { FileEdits } from '../../contract/files.ts'
import { manifestArguments } from '../../contract/kubectl.ts'
import { PACKAGE_LIST } from '../../contract/lab.ts'
import type { ServiceFolder } from '../../contract/sitting.ts'

/** [Z17] How edits reach the cluster that a task has brought. */

const MANIFEST = /^k8s\/.+\.(ya?ml|json)$/

/** A manifest, or a file of a Deployment's image. Packages are installed only once, when the sitting begins. */
export const isClusterFile = (path: string, services: readonly ServiceFolder[]): boolean =>
  services.some(
    ({ inCluster, folder }) =>
      inCluster && (MANIFEST.test(path) || (path.startsWith(`${folder}/`) && !PACKAGE_LIST.test(path))),
  )

export const rolloutRestart = (deployment: string, id: string): KubectlCommand => ({
  type: 'kubectl',
  id,
  args: ['rollout', 'restart', `deployment/${deployment}`],
})

const only = (edits: FileEdits, isWanted: (path: string) => boolean): FileEdits =>
  Object.fromEntries(Object.entries(edits).filter(([path]) => isWanted(path)))

/**
 * Applies the edited manifests, and rolls out each Deployment whose image has changed. As with `kubectl apply`, deleting
 * a manifest deletes no object.
 */
export function clusterDeployment(
  edits: FileEdits,
  services: readonly ServiceFolder[],
  newId: () => string,
): KubectlCommand[] {
  const files = only(edits, (path) => isClusterFile(path, services))
  const paths = Object.keys(files).sort()
  const manifests = paths.filter((path) => MANIFEST.test(path) && files[path] !== null)
  const apply = (): KubectlCommand => ({
    type: 'kubectl',
    id: newId(),
    args: ['apply', ...manifests.flatMap((path) => ['-f', path])],
  })
  const rebuilt = services.filter(({ folder }) => paths.some((path) => path.startsWith(`${folder}/`)))
  const commands = [
    ...(manifests.length > 0 ? [apply()] : []),
    ...rebuilt.map(({ name }) => rolloutRestart(name, newId())),
  ]
  // The workspace has to learn of a deleted manifest too, or it would stay undeployed for ever.
  if (commands.length === 0 && paths.length > 0) commands.push({ type: 'kubectl', id: newId(), args: ['get', 'all'] })
  return commands.map((command) => ({ ...command, files }))
}

/** A command from the terminal reads the manifests that it names from the editor. Code needs Deploy. */
export function withManifests(command: KubectlCommand, edits: FileEdits): KubectlCommand {
  const places = manifestArguments(command.args)
  const isNamed = (path: string): boolean => places.some((place) => path === place || path.startsWith(`${place}/`))
  const files = only(edits, (path) => MANIFEST.test(path) && isNamed(path))
  return command.files !== undefined || Object.keys(files).length === 0 ? command : { ...command, files }
}
