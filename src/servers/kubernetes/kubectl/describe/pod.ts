import type {
  Container,
  ContainerProbe,
  ContainerState,
  ContainerStatus,
  EnvVar,
  Pod,
  PodSpec,
  PodTemplate,
  PodVolume,
} from '../../../../contract/kubernetes.ts'
import { resolveResourceFieldRef } from '../../../../lab/kubernetes/pods.ts'
import { NODE } from '../output/columns.ts'
import { listLabelPairs } from '../selector.ts'
import {
  annotationLines,
  controllerLines,
  formatDescribeDate,
  indented,
  labelLines,
  nameLines,
  optional,
  section,
  tagLines,
  type Lines,
} from './parts.ts'

/** Without the lines about scheduling, service accounts and container ids, which a lab does not have. */
export function podLines({ metadata, spec, status }: Pod): Lines {
  const { deletionTimestamp, deletionGracePeriodSeconds } = metadata
  const conditions = status?.conditions?.map((one) => `${one.type} \t${one.status} `) ?? []
  return [
    ...nameLines(metadata),
    `Node:\t${NODE}`,
    ...optional('Start Time', status?.startTime && formatDescribeDate(status.startTime)),
    ...tagLines(metadata),
    `Status:\t${deletionTimestamp ? 'Terminating' : (status?.phase ?? 'Pending')}`,
    ...optional('Termination Grace Period', deletionTimestamp && `${deletionGracePeriodSeconds}s`),
    `IP:\t${status?.podIP ?? ''}`,
    ...controllerLines(metadata),
    ...containersLines(spec, '  ', [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]),
    ...(conditions.length > 0 ? section('Conditions', ['Type\tStatus', ...conditions]) : []),
    ...section('Volumes', spec.volumes?.flatMap((volume) => volumeLines(volume, '')) ?? []),
  ]
}

export function templateLines({ metadata, spec }: PodTemplate): Lines {
  // In a template, the names of containers and volumes are indented by one space less than in a pod.
  const volumes = spec.volumes?.flatMap((volume) => volumeLines(volume, ' ')) ?? []
  const own = (lines: Lines): Lines => lines.map((line) => (line.startsWith('\t') ? line : `  ${line}`))
  return [
    'Pod Template:',
    ...own(labelLines(metadata?.labels)),
    ...(listLabelPairs(metadata?.annotations).length > 0 ? own(annotationLines(metadata?.annotations)) : []),
    ...containersLines(spec, '   ', []).map((line) => (line.startsWith(' ') ? line : `  ${line}`)),
    ...(volumes.length > 0 ? ['  Volumes:', ...indented(volumes)] : ['  Volumes:\t<none>']),
    '  Node-Selectors:\t<none>',
    '  Tolerations:\t<none>',
  ]
}

function containersLines(
  { initContainers = [], containers }: PodSpec,
  indent: string,
  statuses: ContainerStatus[],
): Lines {
  const describe = (container: Container): Lines => [
    `${indent}${container.name}:`,
    ...indented(
      indented(
        containerLines(
          container,
          statuses.find(({ name }) => name === container.name),
        ),
      ),
    ),
  ]
  return [
    ...(initContainers.length > 0 ? ['Init Containers:', ...initContainers.flatMap(describe)] : []),
    'Containers:',
    ...containers.flatMap(describe),
  ]
}

function containerLines(container: Container, status: ContainerStatus | undefined): Lines {
  const { image, ports = [], command = [], args = [], resources, envFrom = [], env = [], volumeMounts = [] } = container
  const unlessEmpty = (title: string, lines: Lines): Lines => (lines.length > 0 ? section(title, lines) : [])
  const amounts = (given = {}): Lines => listLabelPairs(given).map((pair) => pair.replace('=', ':\t'))
  const portLine = (title: string, numberOf: (port: number) => number): string =>
    `${title}${ports.length > 1 ? 's' : ''}:\t${ports.map(({ containerPort, name }) => `${numberOf(containerPort)}/TCP${name ? ` (${name})` : ''}`).join(', ') || '<none>'}`
  const sources = envFrom.map(({ configMapRef, secretRef, prefix }) => {
    const { name, optional = false } = (configMapRef ?? secretRef)!
    return `${name}\t${configMapRef ? 'ConfigMap' : 'Secret'}${prefix ? ` with prefix '${prefix}'` : ''}\tOptional: ${optional}`
  })
  const mounts = volumeMounts.map(
    ({ mountPath, name, readOnly, subPath }) =>
      `${mountPath} from ${name} (${readOnly ? 'ro' : 'rw'}${subPath ? `,path="${subPath}"` : ''})`,
  )
  return [
    `Image:\t${image}`,
    portLine('Port', (port) => port),
    portLine('Host Port', () => 0),
    ...unlessEmpty(
      'Command',
      command.flatMap((word) => word.split('\n')),
    ),
    ...unlessEmpty(
      'Args',
      args.flatMap((word) => word.split('\n')),
    ),
    ...(status ? statusLines(status) : []),
    ...unlessEmpty('Limits', amounts(resources?.limits)),
    ...unlessEmpty('Requests', amounts(resources?.requests)),
    ...probeLines('Liveness', container.livenessProbe),
    ...probeLines('Readiness', container.readinessProbe),
    ...probeLines('Startup', container.startupProbe),
    ...unlessEmpty('Environment Variables from', sources),
    ...section(
      'Environment',
      env.map((variable) => variableLine(container, variable)),
    ),
    ...section('Mounts', mounts.sort()),
  ]
}

const statusLines = ({ state, lastState, ready, restartCount }: ContainerStatus): Lines => [
  ...stateLines('State', state),
  ...(lastState.terminated ? stateLines('Last State', lastState) : []),
  `Ready:\t${ready ? 'True' : 'False'}`,
  `Restart Count:\t${restartCount}`,
]

function stateLines(title: string, { running, waiting, terminated }: ContainerState): Lines {
  if (running) return [`${title}:\tRunning`, `  Started:\t${formatDescribeDate(running.startedAt)}`]
  if (!terminated) return [`${title}:\tWaiting`, ...optional('  Reason', waiting?.reason)]
  return [
    `${title}:\tTerminated`,
    `  Reason:\t${terminated.reason}`,
    `  Exit Code:\t${terminated.exitCode}`,
    `  Started:\t${formatDescribeDate(terminated.startedAt)}`,
    `  Finished:\t${formatDescribeDate(terminated.finishedAt)}`,
  ]
}

function probeLines(title: string, probe: ContainerProbe | undefined): Lines {
  if (!probe) return []
  const { httpGet, tcpSocket, grpc, exec, initialDelaySeconds = 0, timeoutSeconds, periodSeconds } = probe
  const action = httpGet
    ? `http-get http://:${httpGet.port}${httpGet.path.replace(/^(?!\/)/, '/')}`
    : tcpSocket
      ? `tcp-socket :${tcpSocket.port}`
      : grpc
        ? `grpc <pod>:${grpc.port} ${grpc.service ?? ''}`
        : `exec [${exec?.command.join(' ')}]`
  const timing = `delay=${initialDelaySeconds}s timeout=${timeoutSeconds}s period=${periodSeconds}s`
  return [`${title}:\t${action} ${timing} #success=${probe.successThreshold} #failure=${probe.failureThreshold}`]
}

function variableLine(
  container: Container,
  { name, value = '', valueFrom: { fieldRef, resourceFieldRef, secretKeyRef, configMapKeyRef } = {} }: EnvVar,
): string {
  if (resourceFieldRef)
    return `${name}:\t${resolveResourceFieldRef(container, resourceFieldRef)} (${resourceFieldRef.resource})`
  if (fieldRef) return `${name}:\t (${fieldRef.apiVersion ?? 'v1'}:${fieldRef.fieldPath})`
  const source = secretKeyRef ?? configMapKeyRef
  if (!source) return `${name}:\t${value.replaceAll('\n', '\n      \t')}`
  const place = secretKeyRef ? 'in secret' : 'of config map'
  return `${name}:\t<set to the key '${source.key}' ${place} '${source.name}'>\tOptional: ${source.optional ?? false}`
}

function volumeLines(volume: PodVolume, indent: string): Lines {
  return [`${indent}${volume.name}:`, ...indented(sourceLines(volume))]
}

function sourceLines({ configMap, secret, persistentVolumeClaim: claim }: PodVolume): Lines {
  if (configMap)
    return [
      'Type:\tConfigMap (a volume populated by a ConfigMap)',
      `Name:\t${configMap.name}`,
      `Optional:\t${configMap.optional ?? false}`,
    ]
  if (secret)
    return [
      'Type:\tSecret (a volume populated by a Secret)',
      `SecretName:\t${secret.secretName}`,
      `Optional:\t${secret.optional ?? false}`,
    ]
  if (claim)
    return [
      'Type:\tPersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
      `ClaimName:\t${claim.claimName}`,
      `ReadOnly:\t${claim.readOnly ?? false}`,
    ]
  return ["Type:\tEmptyDir (a temporary directory that shares a pod's lifetime)", 'Medium:\t', 'SizeLimit:\t<unset>']
}
