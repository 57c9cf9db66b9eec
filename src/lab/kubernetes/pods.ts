import {
  matchesLabelSelector,
  parseQuantity,
  type Container,
  type EnvVar,
  type KubeObject,
  type Labels,
  type PodSpec,
  type Service,
} from '../../contract/kubernetes.ts'

/** The pods that an object describes, and the field in which it does; null if it describes none. */
export function getPodTemplate(
  object: KubeObject,
): { field: string; spec: PodSpec; labels: Labels | undefined } | null {
  if (object.kind === 'Pod') return { field: 'spec', spec: object.spec, labels: object.metadata.labels }
  if (object.kind === 'CronJob') {
    const { spec, metadata } = object.spec.jobTemplate.spec.template
    return { field: 'spec.jobTemplate.spec.template.spec', spec, labels: metadata?.labels }
  }
  if (!('spec' in object && 'template' in object.spec)) return null
  return { field: 'spec.template.spec', spec: object.spec.template.spec, labels: object.spec.template.metadata?.labels }
}

/** The containers of an object's pods with their fields, in the order in which they run. */
export function listPodContainers(object: KubeObject): { field: string; container: Container }[] {
  const pods = getPodTemplate(object)
  return (['initContainers', 'containers'] as const).flatMap((list) =>
    (pods?.spec[list] ?? []).map((container, i) => ({ field: `${pods!.field}.${list}[${i}]`, container })),
  )
}

/** Whether a Service sends connections to an object's pods. */
export function isSelected(object: KubeObject, { spec: { selector = {} } }: Service): boolean {
  return (
    Object.keys(selector).length > 0 && matchesLabelSelector({ matchLabels: selector }, getPodTemplate(object)?.labels)
  )
}

/**
 * The value of a `resourceFieldRef`, rounded up; null if a lab has none. A limit stands in for a missing request.
 * Source: kubernetes/pkg/api/v1/resource/helpers.go, ExtractContainerResourceValue
 */
export function resolveResourceFieldRef(
  { name, resources: { limits, requests } = {} }: Container,
  { containerName, resource, divisor }: NonNullable<NonNullable<EnvVar['valueFrom']>['resourceFieldRef']>,
): string | null {
  const [list, what = ''] = resource.split('.')
  const amount = list === 'limits' ? limits?.[what] : (requests?.[what] ?? limits?.[what] ?? '0')
  if (amount === undefined || !['cpu', 'memory'].includes(what) || (containerName || name) !== name) return null
  const thousandths = (quantity: string): number => Math.round(parseQuantity(quantity)! * 1000)
  return String(Math.ceil(thousandths(amount) / (thousandths(divisor) || 1000)))
}
