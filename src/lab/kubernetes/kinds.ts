import { formatCodeList, findClosestName } from '../problems.ts'
import { isRecord } from '../../lib/is-record.ts'
import type { Finding } from './decode.ts'
import { SCHEMAS } from './schema.ts'
import type { Struct } from './schema-builders.ts'

/** Kinds without which the others still run, and why each has no effect. */
const WITHOUT_EFFECT: [kinds: string, because: string][] = [
  ['IngressClass', 'One controller serves every Ingress'],
  ['Gateway HTTPRoute', 'Write an Ingress, or give the Service `type: LoadBalancer`'],
  ['PersistentVolumeClaim', 'Every claim that a pod names exists, and has no size limit'],
  ['PersistentVolume StorageClass', 'A lab keeps the files of each claim by itself'],
  ['Namespace', 'A lab has one namespace for everything'],
  ['ServiceAccount Role RoleBinding ClusterRole ClusterRoleBinding', 'Its pods cannot call the API server'],
  ['PodDisruptionBudget PriorityClass RuntimeClass DaemonSet', 'A lab has no nodes'],
  ['NetworkPolicy', 'Every pod can reach every other, unless you cut a link'],
  ['ResourceQuota LimitRange', "Only a container's own `resources` count"],
  ['Endpoints EndpointSlice', 'A Service finds its pods by its `selector`'],
  ['CustomResourceDefinition ValidatingWebhookConfiguration MutatingWebhookConfiguration', 'A lab runs no operators'],
  ['Kustomization', 'kubectl reads it only with -k'],
]

const BUILT_IN = /^(v\d\w*|(apps|batch|autoscaling|extensions|policy)(\/.*)?|[^./]*(\/.*)?)$/i

/** What a document is: something to read with this schema, something to name in a note, or a problem. */
export function classifyDocument(value: unknown): { schema: Struct } | { note: string } | { problem: Finding } {
  const refuse = (field: string, message: string, help: string) => ({ problem: { field, message, help } })
  const { kind, apiVersion } = isRecord(value) ? value : ({} as Record<string, unknown>)
  if (!kind || !apiVersion || typeof kind !== 'string' || typeof apiVersion !== 'string') {
    const missing = Object.entries({ apiVersion, kind }).filter(([, one]) => !one || typeof one !== 'string')
    return refuse(
      '',
      `error validating data: ${bracketed(missing.map(([name]) => `${name} not set`))}`,
      'A manifest begins with both, as in `apiVersion: apps/v1` and `kind: Deployment`. Keep other files in another folder.',
    )
  }
  const unknown = `no matches for kind "${kind}" in version "${apiVersion}"`
  if (kind === 'CronJob' && apiVersion === 'batch/v1beta1')
    return {
      note: `this CronJob is left out, because Kubernetes no longer has ${apiVersion}. Write \`apiVersion: batch/v1\``,
    }
  if (Object.hasOwn(SCHEMAS, kind) && (BUILT_IN.test(apiVersion) || apiVersion.startsWith('networking.k8s.io/'))) {
    const versions = SCHEMAS[kind as keyof typeof SCHEMAS]
    return Object.hasOwn(versions, apiVersion)
      ? { schema: versions[apiVersion]! }
      : refuse('apiVersion', unknown, `Write \`apiVersion: ${Object.keys(versions)[0]}\`.`)
  }
  const because = WITHOUT_EFFECT.find(([kinds]) => kinds.split(' ').includes(kind))?.[1]
  if (because) return { note: `this ${kind} has no effect in a lab. ${because}` }
  if (!BUILT_IN.test(apiVersion))
    return { note: `this ${kind} of ${apiVersion} has no effect: a lab runs no operators` }
  if (kind === 'ReplicationController' || kind === 'PodTemplate')
    return refuse('kind', `a lab does not support the kind ${kind}`, 'Write a Deployment instead.')
  const names = [...Object.keys(SCHEMAS), ...WITHOUT_EFFECT.flatMap(([kinds]) => kinds.split(' '))]
  const near = names.find((name) => name.toLowerCase() === kind.toLowerCase()) ?? findClosestName(kind, names)
  return refuse(
    'kind',
    unknown,
    near ? `Did you mean \`${near}\`?` : `A lab runs ${formatCodeList(Object.keys(SCHEMAS))}.`,
  )
}

const bracketed = (parts: string[]): string => (parts.length === 1 ? parts[0]! : `[${parts.join(', ')}]`)
