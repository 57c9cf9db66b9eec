import {
  groupAndVersion,
  getResourceKind,
  getResourceMetadata,
  getResourceName,
  stringOrEmpty,
  type Resource,
} from './resource.ts'

/** Kustomize prints what others depend on first. Source: its SortOrderTransformer, in the order `legacy`. */
const FIRST = `Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount PodSecurityPolicy Role
  ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass
  PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget`.split(/\s+/)
const LAST = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration']

const rankOf = (kind: string): number =>
  FIRST.includes(kind) ? FIRST.indexOf(kind) - FIRST.length : LAST.indexOf(kind) + 1

/** What is missing sorts last. */
function keyOf(resource: Resource): string {
  const [group, version] = groupAndVersion(resource)
  const namespace = stringOrEmpty(getResourceMetadata(resource)['namespace'])
  return `${group || '~'}_${version}_${getResourceKind(resource)}|${namespace || '~'}|${getResourceName(resource)}`
}

export const sortResources = (resources: readonly Resource[]): Resource[] =>
  resources.toSorted(
    (a, b) => rankOf(getResourceKind(a)) - rankOf(getResourceKind(b)) || (keyOf(a) < keyOf(b) ? -1 : 1),
  )
