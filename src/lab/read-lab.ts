import { CLUSTER_FILE, findClusterFile, hasWorkload } from '../contract/cluster-files.ts'
import type { Files } from '../contract/files.ts'
import { hasLabFile, type LabFiles } from './compose/compose-files.ts'
import { findHelmTemplateFolders } from './kubernetes/initial-manifests.ts'
import { readCluster } from './kubernetes/lab.ts'
import { hasServices, readServices, withoutPartial, type LabReading } from './read-services.ts'

export type { LabReading } from './read-services.ts'

/** Whether a folder runs as a cluster: because it says so, or because it has manifests and nothing else to run. */
export const isCluster = (files: LabFiles): boolean =>
  hasLabFile(files, CLUSTER_FILE) || (!hasServices(files) && findClusterFile(files) !== undefined)

/** Returns files that run as a cluster. */
export const chooseCluster = (files: LabFiles): Files =>
  isCluster(files)
    ? files
    : { ...files, [CLUSTER_FILE]: '# This file makes the project run as a Kubernetes cluster.\n' }

/** A manifest of a project that runs in another way; undefined if it has none. A lab cannot run Helm's templates. */
export function unusedManifest(files: LabFiles): string | undefined {
  if (isCluster(files)) return undefined
  const charts = findHelmTemplateFolders(files)
  return Object.keys(files).find(
    (path) => hasWorkload(path, files[path]) && !charts.some((folder) => path.startsWith(`${folder}/`)),
  )
}

/** Whether a folder has anything that a lab can be read from. */
export const hasLab = (files: LabFiles): boolean => hasServices(files) || isCluster(files)

/**
 * Reads the lab from a Compose file, a SAM template or Kubernetes manifests among the workspace's files (with paths
 * relative to its root). Never throws.
 */
export const readLab = (files: LabFiles, composePath?: string): LabReading =>
  withoutPartial(readPartialLab(files, composePath))

/** Like `readLab`, but returns as much of the lab as could be read despite the problems. */
export const readPartialLab = (files: LabFiles, composePath?: string): LabReading =>
  isCluster(files) ? readCluster(files) : readServices(files, composePath)
