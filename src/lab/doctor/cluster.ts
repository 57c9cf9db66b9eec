import { CLUSTER_FILE, isManifest } from '../../contract/cluster-files.ts'
import type { Finding } from '../../contract/doctor.ts'
import type { Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import { findKustomizationFile } from '../kubernetes/kustomize/kustomization.ts'
import { readManifests } from '../kubernetes/manifests.ts'
import { listPodContainers, isSelected } from '../kubernetes/pods.ts'
import { getParentFolder } from '../paths.ts'
import { formatCodeList } from '../problems.ts'
import { unusedManifest } from '../read-lab.ts'

/** Manifests that are not applied, and Services that lead nowhere. */
export function clusterFindings(files: Files, { cluster }: Lab, isWhole: boolean): Finding[] {
  if (!cluster) {
    const file = unusedManifest(files)
    const wayOut = `To run the manifests instead, add --cluster, or an empty file ${CLUSTER_FILE}.`
    return file === undefined ? [] : [{ kind: 'difference', file, message: 'This manifest is not applied.', wayOut }]
  }
  const { objects } = readManifests(files, cluster.manifests)
  const lonely = objects.filter(
    ({ object }) => object.kind === 'Service' && !objects.some((other) => isSelected(other.object, object)),
  )
  // A workload with a problem is missing from the objects.
  const findings = (isWhole ? lonely : []).map(({ object, file, lineOf }): Finding => ({
    kind: 'difference',
    file,
    line: lineOf('spec.selector'),
    message: `The Service \`${object.metadata.name}\` selects no running pod, so it refuses every connection.`,
    wayOut: "Unless the lab skips its pods, make its `selector` match a pod template's labels.",
  }))
  const taken = [...cluster.manifests, ...Object.values(cluster.kustomized ?? {}).flat()]
  // A note says how to choose another overlay.
  const isOfOverlay = (path: string): boolean =>
    cluster.kustomized !== undefined && findKustomizationFile(files, getParentFolder(path)) !== undefined
  const others = Object.keys(files).filter(
    (path) => isManifest(path, files[path]) && !taken.includes(path) && !isOfOverlay(path),
  )
  const later = readManifests(files, others, false).objects.map(({ file }) => file)
  if (later.length === 0) return findings
  const places = [...new Set(later.map((path) => (getParentFolder(path) === '' ? path : `${getParentFolder(path)}/`)))]
  const message = `The manifests in ${formatCodeList(places)} are not applied at the start.`
  const wayOut = `Apply them with \`kubectl apply -f\`, or list all the start-up manifests in a file named ${CLUSTER_FILE}, one per line.`
  return [...findings, { kind: 'difference', message, wayOut }]
}

/** How a Service leads to a workload. `file` and `line` are those of its `targetPort`. */
export interface Route {
  address: string
  /** A name stays one if no container declares it. */
  targetPort: number | string
  file: string
  line: number
}

/** The route through the first Service in front of each workload that has one. */
export function findWorkloadRoutes(files: Files, { cluster }: Lab): Map<string, Route> {
  const { objects } = readManifests(files, cluster?.manifests ?? [])
  const routes = objects.flatMap(({ object: service, file, lineOf }) => {
    if (service.kind !== 'Service' || service.spec.ports.length === 0) return []
    const { port, targetPort } = service.spec.ports[0]!
    return objects
      .filter(({ object }) => isSelected(object, service))
      .map(({ object }): [string, Route] => {
        const declared = listPodContainers(object).flatMap(({ container }) => container.ports ?? [])
        const route = {
          address: `${service.metadata.name}:${port}`,
          targetPort: declared.find(({ name }) => name === targetPort)?.containerPort ?? targetPort,
          file,
          line: lineOf('spec.ports[0].targetPort'),
        }
        return [object.metadata.name, route]
      })
  })
  return new Map(routes.toReversed())
}
