import type { Container, HorizontalPodAutoscaler, KubeObject, Service } from '../../contract/kubernetes.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { classifyOmittedImage } from '../images/supported.ts'
import type { Finding } from './decode.ts'
import { defaultPullPolicy } from './defaults.ts'
import { readBaseImage, folderOfImage } from './image-folders.ts'
import { resolveResourceFieldRef, listPodContainers, getPodTemplate } from './pods.ts'
import { ONLY_CPU } from './schema.ts'

/** The values of a valid object that are beyond a lab. The schema knows the fields that are, whatever their value. */

const refuse = (condition: unknown, field: string, what: string, help: string): Finding[] =>
  condition ? [{ field, message: `a lab does not support ${what}`, help }] : []

export function findUnsupportedFields(object: KubeObject): Finding[] {
  if (object.kind === 'Service') return inService(object)
  if (object.kind === 'HorizontalPodAutoscaler') return inAutoscaler(object)
  const pods = getPodTemplate(object)
  if (!pods) return []
  return [
    refuse(
      pods.spec.containers.length > 1,
      `${pods.field}.containers[1]`,
      'several containers in one pod',
      'Give each its own Deployment and Service, or remove the sidecar. Work that ends can go into `initContainers`.',
    ),
    refuse(object.kind === 'Job' && object.spec.selector, 'spec.selector', 'a `selector` in a Job', 'Remove it.'),
    ...listPodContainers(object).map(({ field, container }) => inContainer(field, container)),
  ].flat()
}

const POD_FIELDS = /^(metadata\.(name|namespace|uid|labels\[.*)|status\.podIP|spec\.nodeName)$/

function inContainer(field: string, container: Container): Finding[] {
  const { startupProbe, readinessProbe, livenessProbe, lifecycle, env = [] } = container
  const actions = { startupProbe, readinessProbe, livenessProbe, 'lifecycle.preStop': lifecycle?.preStop }
  return [
    ...Object.entries(actions).map(([name, action]) =>
      refuse(
        action?.httpGet && action.httpGet.scheme !== 'HTTP',
        `${field}.${name}.httpGet.scheme`,
        'HTTPS here',
        'Use HTTP, or `exec` with curl.',
      ),
    ),
    ...env.map(({ valueFrom }, i) =>
      refuse(
        valueFrom?.fieldRef && !POD_FIELDS.test(valueFrom.fieldRef.fieldPath),
        `${field}.env[${i}].valueFrom.fieldRef.fieldPath`,
        `${valueFrom?.fieldRef?.fieldPath} as a variable`,
        "Use metadata.name, metadata.namespace, metadata.uid, metadata.labels['KEY'], status.podIP or spec.nodeName.",
      ),
    ),
    ...env.map(({ valueFrom: { resourceFieldRef: amount } = {} }, i) =>
      refuse(
        amount && resolveResourceFieldRef(container, amount) === null,
        `${field}.env[${i}].valueFrom.resourceFieldRef`,
        `${amount?.resource} as a variable here`,
        "Use the container's own CPU or memory. A limit must be set, because a lab has no node whose size could stand in.",
      ),
    ),
  ].flat()
}

const inService = ({ spec }: Service): Finding[] =>
  [
    refuse((spec.type as string) === 'ExternalName', 'spec.type', 'ExternalName', 'Select pods with a `selector`.'),
    ...spec.ports.map(({ protocol }, i) =>
      refuse(protocol !== 'TCP', `spec.ports[${i}].protocol`, protocol, 'Remove this port: a lab has only TCP.'),
    ),
  ].flat()

const inAutoscaler = ({ spec }: HorizontalPodAutoscaler): Finding[] =>
  [
    refuse(
      spec.scaleTargetRef.kind !== 'Deployment',
      'spec.scaleTargetRef.kind',
      `scaling a ${spec.scaleTargetRef.kind}`,
      'Write `kind: Deployment`.',
    ),
    refuse(!spec.metrics.some(isCpu), 'spec.metrics', 'scaling without a CPU metric', ONLY_CPU),
  ].flat()

const isCpu = ({ resource }: HorizontalPodAutoscaler['spec']['metrics'][number]): boolean => resource?.name === 'cpu'

/** The fields that have no effect because of their value. */
export function findNoEffectFields(object: KubeObject): string[] {
  if (object.kind === 'HorizontalPodAutoscaler')
    return object.spec.metrics.flatMap((metric, i) =>
      isCpu(metric) ? [] : [`spec.metrics[${i}].resource.${metric.resource?.name}`],
    )
  return listPodContainers(object).flatMap(
    ({ field, container: { image, imagePullPolicy, resources, ports = [] } }) => [
      // A lab has its images already, which is what the other policies ask for.
      ...(imagePullPolicy === 'Always' && defaultPullPolicy(image) !== 'Always' ? [`${field}.imagePullPolicy`] : []),
      ...(['limits', 'requests'] as const).flatMap((list) =>
        Object.keys(resources?.[list] ?? {})
          .filter((name) => name !== 'cpu' && name !== 'memory')
          .map((name) => `${field}.resources.${list}.${name}`),
      ),
      ...ports.flatMap(({ protocol }, i) => (protocol === 'TCP' ? [] : [`${field}.ports[${i}].protocol`])),
    ],
  )
}

/** Says why a workload is left out, if it is a proxy, a front end or a tool, as a Compose service would be. */
export function explainOmittedWorkload(files: LabFiles, object: KubeObject): string | null {
  const kinds = (getPodTemplate(object)?.spec.containers ?? []).map(({ image }) => {
    const folder = folderOfImage(files, image)
    return classifyOmittedImage(folder === undefined ? image : readBaseImage(files, folder))
  })
  if (kinds.length === 0 || kinds.includes(undefined)) return null
  const because =
    kinds[0] === 'tool'
      ? 'a lab has panels for what other services contain'
      : 'a lab runs services in Python. Send requests to them directly'
  return `\`${object.metadata.name}\` is left out, because ${because}`
}
