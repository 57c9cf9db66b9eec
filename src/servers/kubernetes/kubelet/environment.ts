import type { Container, EnvVar, Pod, Service } from '../../../contract/kubernetes.ts'
import { resolveResourceFieldRef } from '../../../lab/kubernetes/pods.ts'
import type { Cluster } from '../state.ts'
import { list } from '../store.ts'
import { readConfigData, MissingConfiguration } from './configuration.ts'

/** [KU8] A container's variables. Source: kubernetes/pkg/kubelet/kubelet_pods.go, makeEnvironmentVariables. */

export const NODE_NAME = 'lab'

const textOf = (bytes: Uint8Array): string => new TextDecoder().decode(bytes)

/** `env` overrides `envFrom`, and both override the addresses of Services. */
export function buildContainerEnv(c: Cluster, pod: Pod, container: Container): Map<string, string> {
  const { env = [], envFrom = [] } = container
  const variables = new Map(pod.spec.enableServiceLinks === false ? [] : list(c, 'Service').flatMap(linksOf))
  for (const { prefix = '', configMapRef, secretRef } of envFrom) {
    const content = configMapRef
      ? readConfigData(c, 'ConfigMap', configMapRef)
      : readConfigData(c, 'Secret', secretRef!)
    for (const [key, bytes] of content ?? []) variables.set(prefix + key, textOf(bytes))
  }
  for (const { name, value = '', valueFrom } of env) {
    const text = valueFrom ? lookUp(c, pod, container, valueFrom) : expand(value, variables)
    if (text !== null) variables.set(name, text)
  }
  return variables
}

/** Replaces $(NAME). An unknown name stays as it is, and $$ is a dollar sign. */
export const expand = (text: string, variables: Map<string, string>): string =>
  text.replace(/\$\$|\$\(([^)]{0,256})\)/g, (whole, name?: string) =>
    name === undefined ? '$' : (variables.get(name) ?? whole),
  )

function lookUp(c: Cluster, pod: Pod, container: Container, from: NonNullable<EnvVar['valueFrom']>): string | null {
  if (from.fieldRef) return fieldOf(pod, from.fieldRef.fieldPath)
  if (from.resourceFieldRef) return resolveResourceFieldRef(container, from.resourceFieldRef)
  const kind = from.secretKeyRef ? 'Secret' : 'ConfigMap'
  const reference = from.secretKeyRef ?? from.configMapKeyRef
  if (!reference) return ''
  const bytes = readConfigData(c, kind, reference)?.get(reference.key)
  if (bytes) return textOf(bytes)
  if (reference.optional) return null
  throw new MissingConfiguration(`couldn't find key ${reference.key} in ${kind} default/${reference.name}`)
}

function fieldOf({ metadata, status }: Pod, path: string): string {
  const [, map, key] = /^metadata\.(labels|annotations)\['(.+)'\]$/.exec(path) ?? []
  const fields = map
    ? (metadata[map as 'labels' | 'annotations'] ?? {})
    : {
        'metadata.name': metadata.name,
        'metadata.namespace': 'default',
        'metadata.uid': metadata.uid,
        'spec.nodeName': NODE_NAME,
        'spec.serviceAccountName': 'default',
        'status.podIP': status?.podIP,
        'status.podIPs': status?.podIP,
      }
  return new Map(Object.entries(fields)).get(key ?? path) ?? ''
}

/** A Service called redis sets REDIS_PORT to a URL. Source: kubernetes/pkg/kubelet/envvars/envvars.go. */
function linksOf({ metadata, spec: { clusterIP: ip, ports } }: Service): [string, string][] {
  if (ip === undefined || ip === 'None' || ports.length === 0) return []
  const upper = (name: string): string => name.toUpperCase().replaceAll('-', '_')
  const links: [string, string | number][] = [
    ['SERVICE_HOST', ip],
    ['SERVICE_PORT', ports[0]!.port],
    ['PORT', `tcp://${ip}:${ports[0]!.port}`],
  ]
  for (const { name, port } of ports) {
    const prefix = `PORT_${port}_TCP`
    if (name) links.push([`SERVICE_PORT_${upper(name)}`, port])
    links.push([prefix, `tcp://${ip}:${port}`], [`${prefix}_PROTO`, 'tcp'], [`${prefix}_PORT`, port])
    links.push([`${prefix}_ADDR`, ip])
  }
  return links.map(([name, value]) => [`${upper(metadata.name)}_${name}`, String(value)])
}
