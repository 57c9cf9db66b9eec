import type { FileContent, Files } from './files.ts'

/**
 * Makes a project run as a cluster, although it could run in another way. Each line names manifests to apply at the
 * start, or a Compose file whose services run beside the cluster. `--cluster` and a lesson's `cluster: true` add it.
 * A line such as `max-pods: 8` lowers the limit of pods.
 */
export const CLUSTER_FILE = 'faultline.cluster'

/** The content of the CLUSTER_FILE that `faultline open --cluster` shows in the page without writing it. */
export const CHOSEN_BY_OPTION =
  '# `faultline open --cluster` adds this file in the page only. It is not in your folder.\n'

const hasKind = (path: string, content: FileContent | undefined, kind: RegExp): boolean =>
  /\.(ya?ml|json)$/.test(path) && typeof content === 'string' && /apiVersion/i.test(content) && kind.test(content)

/** Whether a file describes Kubernetes objects. */
export const isManifest = (path: string, content: FileContent | undefined): boolean =>
  hasKind(path, content, /\bkind"?: *["']?[A-Z]/) || hasWorkload(path, content)

/** It allows for slips in the kind, so that the manifest's reader gets to name them. */
const WORKLOAD =
  /\bkind"?\s*:\s*["']?(Deployment|StatefulSet|ReplicaSet|(Cron)?Job|Pod)s?\b|^apiVersion: *(apps|batch)\/v1\s+kind: *(?!DaemonSet)\w/im

/** Whether a file is a manifest with something that runs. */
export const hasWorkload = (path: string, content: FileContent | undefined): boolean => hasKind(path, content, WORKLOAD)

/** A file that a project's cluster could be read from. Whether it is depends on what else the project has. */
export const findClusterFile = (files: Readonly<Files>): string | undefined =>
  Object.hasOwn(files, CLUSTER_FILE) ? CLUSTER_FILE : Object.keys(files).find((path) => hasWorkload(path, files[path]))
