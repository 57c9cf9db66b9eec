import type { Ingress, IngressBackend, KubeObject, Secret, Service } from '../../../../contract/kubernetes.ts'
import { fromBase64 } from '../../../../lib/base64.ts'
import { listIngressRoutes } from '../../../../lab/kubernetes/ingress.ts'
import { listBackendAddresses } from '../../ingress-controller.ts'
import type { Cluster } from '../../state.ts'
import { deriveSubsets } from '../derived-objects.ts'
import { firstThree } from '../output/columns.ts'
import { align } from '../output/layout.ts'
import { compare } from '../resources.ts'
import { formatLabels } from '../selector.ts'
import { eventLines, nameLines, optional, tagLines, type Lines } from './parts.ts'
import { podLines } from './pod.ts'
import {
  autoscalerLines,
  cronJobLines,
  deploymentLines,
  jobLines,
  replicaSetLines,
  statefulSetLines,
} from './workloads.ts'

export function describeObject(c: Cluster, object: KubeObject): string {
  const events = object.kind === 'Secret' ? [] : eventLines(c, object.metadata)
  // A table of events is aligned by itself.
  const blocks = events.length > 1 ? [linesOf(c, object), events] : [[...linesOf(c, object), ...events]]
  const cellsIn = (lines: Lines): string[][] =>
    lines.flatMap((line) => line.split('\n')).map((line) => line.split('\t'))
  return blocks.map((lines) => align(cellsIn(lines), 2)).join('')
}

function linesOf(c: Cluster, object: KubeObject): Lines {
  switch (object.kind) {
    case 'Pod':
      return podLines(object)
    case 'Deployment':
      return deploymentLines(object, c)
    case 'ReplicaSet':
      return replicaSetLines(object, c)
    case 'StatefulSet':
      return statefulSetLines(object, c)
    case 'CronJob':
      return cronJobLines(object)
    case 'Job':
      return jobLines(object, c)
    case 'HorizontalPodAutoscaler':
      return autoscalerLines(object)
    case 'Service':
      return serviceLines(object, c)
    case 'Ingress':
      return ingressLines(object, c)
    case 'Secret':
      return secretLines(object)
    case 'ConfigMap': {
      const data = entriesOf(object.data).map(([key, value]) => `${key}:\n----\n${value}\n`)
      return [
        ...nameLines(object.metadata),
        ...tagLines(object.metadata),
        '\nData\n====',
        ...data,
        '\nBinaryData\n====\n',
      ]
    }
  }
}

const entriesOf = (data: Record<string, string> = {}): [string, string][] =>
  Object.entries(data).sort(([a], [b]) => compare(a, b))

const secretLines = ({ metadata, type, data }: Secret): Lines => [
  ...nameLines(metadata),
  ...tagLines(metadata),
  `\nType:\t${type}`,
  '\nData\n====',
  ...entriesOf(data).map(([key, value]) => `${key}:\t${fromBase64(value).length} bytes`),
]

function ingressLines(ingress: Ingress, c: Cluster): Lines {
  const { metadata, spec } = ingress
  const shown = (backend: IngressBackend): string => {
    const { name, port } = backend.service
    return `${name}:${port.name ?? port.number} (${firstThree(listBackendAddresses(c, backend))})`
  }
  return [
    ...nameLines(metadata),
    ...tagLines(metadata),
    'Address:\tlocalhost',
    `Ingress Class:\t${spec.ingressClassName ?? '<none>'}`,
    `Default backend:\t${spec.defaultBackend ? shown(spec.defaultBackend) : '<default>'}`,
    'Rules:\n  Host\tPath\tBackends\n  ----\t----\t--------',
    ...listIngressRoutes(ingress).map(({ host, path, backend }) => `  ${host || '*'}\t${path}\t${shown(backend)}`),
  ]
}

function serviceLines(service: Service, c: Cluster): Lines {
  const { metadata, spec } = service
  const endpointsAt = (name: string | undefined): string[] =>
    deriveSubsets(c, service).flatMap(({ addresses = [], ports }) =>
      ports.filter((one) => one.name === name).flatMap(({ port }) => addresses.map(({ ip }) => `${ip}:${port}`)),
    )
  return [
    ...nameLines(metadata),
    ...tagLines(metadata),
    `Selector:\t${formatLabels(spec.selector)}`,
    `Type:\t${spec.type}`,
    'IP Family Policy:\tSingleStack',
    'IP Families:\tIPv4',
    `IP:\t${spec.clusterIP}`,
    `IPs:\t${spec.clusterIP}`,
    ...(spec.type === 'LoadBalancer' ? ['LoadBalancer Ingress:\tlocalhost'] : []),
    ...spec.ports.flatMap(({ name, port, targetPort, nodePort }) => [
      `Port:\t${name ?? '<unset>'}\t${port}/TCP`,
      `TargetPort:\t${targetPort}/TCP`,
      ...optional('NodePort', nodePort && `${name ?? '<unset>'}\t${nodePort}/TCP`),
      `Endpoints:\t${firstThree(endpointsAt(name))}`,
    ]),
    'Session Affinity:\tNone',
    ...(spec.type === 'ClusterIP' ? [] : ['External Traffic Policy:\tCluster']),
    'Internal Traffic Policy:\tCluster',
  ]
}
