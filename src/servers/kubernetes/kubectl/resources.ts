import type { KubeObject } from '../../../contract/kubernetes.ts'
import type { Cluster } from '../state.ts'
import { list } from '../store.ts'
import { deriveEndpoints, deriveEvents, type Endpoints, type EventObject } from './derived-objects.ts'
import { Failure, quoted, serverFailure } from './failure.ts'

/** Whatever `kubectl get` can show. */
export type Item = KubeObject | Endpoints | EventObject
export type ItemOf<K extends Item['kind']> = Extract<Item, { kind: K }>

export interface Resource {
  kind: Item['kind']
  plural: string
  short?: string
  apiVersion: string
}

/** In the order of `kubectl get all`, which ends at Job. */
export const RESOURCES: readonly Resource[] = [
  { kind: 'Pod', plural: 'pods', short: 'po', apiVersion: 'v1' },
  { kind: 'Service', plural: 'services', short: 'svc', apiVersion: 'v1' },
  { kind: 'Deployment', plural: 'deployments', short: 'deploy', apiVersion: 'apps/v1' },
  { kind: 'ReplicaSet', plural: 'replicasets', short: 'rs', apiVersion: 'apps/v1' },
  { kind: 'StatefulSet', plural: 'statefulsets', short: 'sts', apiVersion: 'apps/v1' },
  { kind: 'HorizontalPodAutoscaler', plural: 'horizontalpodautoscalers', short: 'hpa', apiVersion: 'autoscaling/v2' },
  { kind: 'CronJob', plural: 'cronjobs', short: 'cj', apiVersion: 'batch/v1' },
  { kind: 'Job', plural: 'jobs', apiVersion: 'batch/v1' },
  { kind: 'Ingress', plural: 'ingresses', short: 'ing', apiVersion: 'networking.k8s.io/v1' },
  { kind: 'ConfigMap', plural: 'configmaps', short: 'cm', apiVersion: 'v1' },
  { kind: 'Secret', plural: 'secrets', apiVersion: 'v1' },
  { kind: 'Endpoints', plural: 'endpoints', short: 'ep', apiVersion: 'v1' },
  { kind: 'Event', plural: 'events', short: 'ev', apiVersion: 'v1' },
]

const ELSEWHERE =
  /^(no|nodes?|ns|namespaces?|ds|daemonsets?|pvc?|persistentvolume(claim)?s?|sa|serviceaccounts?|pdb|poddisruptionbudgets?|endpointslices?|netpol|networkpolic(y|ies)|(cluster)?role(binding)?s?|crds?|sc|storageclass(es)?|rc)$/

export const getResource = (kind: Item['kind']): Resource => RESOURCES.find((one) => one.kind === kind)!

/** With its dot, such as `.apps`; empty for the core group. */
const groupOf = ({ apiVersion }: Resource): string => (apiVersion === 'v1' ? '' : `.${apiVersion.split('/')[0]}`)

/** Such as deployment.apps. */
export const typeName = (kind: Item['kind']): string => kind.toLowerCase() + groupOf(getResource(kind))

/** Such as deployment.apps/orders. */
export const fullName = ({ kind, metadata }: Item): string => `${typeName(kind)}/${metadata.name}`

/** The resources that a word such as `deploy`, `pods,svc` or `all` stands for. */
export function resourcesNamed(word: string): Resource[] {
  const named = word.split(',').flatMap((name) => (name === 'all' ? RESOURCES.slice(0, 8) : [resourceNamed(name)]))
  return [...new Set(named)]
}

export function resourceNamed(word: string): Resource {
  const [name = '', ...group] = word.toLowerCase().split('.')
  const found = RESOURCES.find((one) => [one.kind.toLowerCase(), one.plural, one.short].includes(name))
  if (found && (group.length === 0 || [group, group.slice(1)].some((one) => `.${one.join('.')}` === groupOf(found))))
    return found
  const missing = `the server doesn't have a resource type ${quoted(word.split('.')[0]!)}`
  throw new Failure(
    ELSEWHERE.test(name)
      ? `${missing}\nA lab leaves this type out. "kubectl api-resources" lists those it has.`
      : missing,
  )
}

/** Sorted by name, as the API server lists them. */
export function listItems(c: Cluster, kind: Item['kind']): Item[] {
  const items = kind === 'Endpoints' ? deriveEndpoints(c) : kind === 'Event' ? deriveEvents(c) : list(c, kind)
  return (items as Item[]).sort((a, b) => compare(a.metadata.name, b.metadata.name))
}

export const itemNamed = (c: Cluster, kind: Item['kind'], name: string): Item | undefined =>
  listItems(c, kind).find(({ metadata }) => metadata.name === name)

export function notFound(kind: Item['kind'], name: string): Failure {
  const resource = getResource(kind)
  return serverFailure('NotFound', `${resource.plural}${groupOf(resource)} ${quoted(name)} not found`)
}

/** Refuses the items that are only computed from others. */
export function requireStoredObject(item: Item): KubeObject {
  if (item.kind !== 'Endpoints' && item.kind !== 'Event') return item
  throw new Failure(`in a lab, ${getResource(item.kind).plural} can only be read`)
}

export const compare = <T extends string | number>(a: T, b: T): number => (a < b ? -1 : a > b ? 1 : 0)

export const NAMESPACE = 'default'
