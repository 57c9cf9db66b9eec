import type { KubeObject, ObjectOf, PodSpec } from '../../contract/kubernetes.ts'
import { isRecord } from '../../lib/is-record.ts'
import { forbidden, invalid, required, when, type FieldError } from './field-errors.ts'
import {
  configKey,
  validateFormat,
  serviceName,
  subdomain,
  validateAnnotations,
  validateLabels,
} from './name-formats.ts'
import { validateAutoscaler } from './validate-autoscaler.ts'
import { validateIngress } from './validate-ingress.ts'
import { validatePodSpec } from './validate-pod.ts'
import { validateService } from './validate-service.ts'
import {
  validateCronJob,
  validateDeployment,
  validateJob,
  validateReplicas,
  validateStatefulSet,
} from './validate-workloads.ts'

/** What the real API server says about an object that has its defaults. */
export function validate(object: KubeObject): FieldError[] {
  const { name, labels, annotations } = object.metadata
  return [
    name === ''
      ? required('metadata.name', 'name or generateName is required')
      : validateFormat('metadata.name', name, object.kind === 'Service' ? serviceName : subdomain),
    validateLabels('metadata.labels', labels),
    validateAnnotations('metadata.annotations', annotations),
    validateContent(object),
  ].flat()
}

function validateContent(object: KubeObject): FieldError[] {
  switch (object.kind) {
    case 'Pod':
      return validatePodSpec('spec', object.spec)
    case 'ReplicaSet':
      return validateReplicas(object)
    case 'Deployment':
      return validateDeployment(object)
    case 'StatefulSet':
      return validateStatefulSet(object)
    case 'CronJob':
      return validateCronJob(object)
    case 'Job':
      return validateJob(object)
    case 'Service':
      return validateService(object)
    case 'Ingress':
      return validateIngress(object)
    case 'HorizontalPodAutoscaler':
      return validateAutoscaler(object)
    default:
      return Object.keys(object.data ?? {}).flatMap((key) => validateFormat(`data[${key}]`, key, configKey))
  }
}

/** Everything that is wrong with a change, including what `validate` finds in its result. */
export const validateUpdate = (old: KubeObject, next: KubeObject): FieldError[] => [
  ...validate(next),
  ...validateChange(old, next),
]

/** Equal as Go sees it: the order of keys does not count, and an empty list or map is the same as none. */
function normalised(value: unknown): unknown {
  if (Array.isArray(value)) return value.length > 0 ? value.map(normalised) : undefined
  if (!isRecord(value)) return value
  const entries = Object.keys(value)
    .sort()
    .map((key) => [key, normalised(value[key])])
    .filter(([, one]) => one !== undefined)
  return entries.length > 0 ? Object.fromEntries(entries) : undefined
}
const differ = (a: unknown, b: unknown): boolean => JSON.stringify(normalised(a)) !== JSON.stringify(normalised(b))

const immutable = (field: string, old: unknown, next: unknown): FieldError[] =>
  when(differ(old, next), invalid(field, next, 'field is immutable'))

const withoutImages = ({ containers, initContainers = [], ...rest }: PodSpec): object => ({
  ...rest,
  containers: [containers, initContainers].map((all) => all.map((container) => ({ ...container, image: '' }))),
})

const POD_UPDATES =
  'pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)'

const SET_UPDATES =
  "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden"

function validateChange(before: KubeObject, next: KubeObject): FieldError[] {
  const old = <T extends KubeObject>(_like: T): T => before as T
  switch (next.kind) {
    case 'Pod':
      return when(differ(withoutImages(old(next).spec), withoutImages(next.spec)), forbidden('spec', POD_UPDATES))
    case 'ReplicaSet':
    case 'Deployment':
      return immutable('spec.selector', old(next).spec.selector, next.spec.selector)
    case 'StatefulSet': {
      const fixed = ['selector', 'serviceName', 'volumeClaimTemplates', 'podManagementPolicy'] as const
      return when(
        fixed.some((name) => differ(old(next).spec[name], next.spec[name])),
        forbidden('spec', SET_UPDATES),
      )
    }
    case 'Job':
      return (['completions', 'selector', 'template'] as const).flatMap((name) =>
        immutable(`spec.${name}`, old(next).spec[name], next.spec[name]),
      )
    case 'Service': {
      const [was, is] = [old(next).spec.clusterIP, next.spec.clusterIP]
      return when(was && is && was !== is, invalid('spec.clusterIPs[0]', [is], 'may not change once set'))
    }
    case 'Secret':
      return [...immutable('type', old(next).type, next.type), ...validateFrozen(old(next), next)]
    case 'ConfigMap':
      return validateFrozen(old(next), next)
    default:
      return []
  }
}

function validateFrozen<T extends ObjectOf<'ConfigMap' | 'Secret'>>(old: T, next: T): FieldError[] {
  const detail = 'field is immutable when `immutable` is set'
  return when(old.immutable, [
    ...when(!next.immutable, forbidden('immutable', detail)),
    ...when(differ(old.data, next.data), forbidden('data', detail)),
  ])
}

/** The message of the API server's response. Source: NewInvalid in apimachinery/pkg/api/errors/errors.go */
export function invalidMessage({ apiVersion, kind, metadata }: KubeObject, errors: readonly FieldError[]): string {
  const group = apiVersion.includes('/') ? `.${apiVersion.split('/')[0]}` : ''
  const causes = [...new Set(errors.map(({ field, message }) => `${field}: ${message}`))]
  return `${kind}${group} "${metadata.name}" is invalid: ${causes.length === 1 ? causes[0] : `[${causes.join(', ')}]`}`
}
