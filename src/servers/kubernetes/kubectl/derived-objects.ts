import { matchesLabelSelector, type ObjectMeta, type Service } from '../../../contract/kubernetes.ts'
import { isActive, isReady } from '../controllers/pods.ts'
import { timestamp, type Cluster } from '../state.ts'
import { list } from '../store.ts'

/** The objects that a real cluster stores, and a lab computes when someone asks. */

interface Address {
  ip: string
  targetRef: { kind: 'Pod'; name: string }
}

interface Subset {
  addresses?: Address[]
  notReadyAddresses?: Address[]
  ports: { name?: string; port: number; protocol: 'TCP' }[]
}

export interface Endpoints {
  apiVersion: 'v1'
  kind: 'Endpoints'
  metadata: ObjectMeta
  subsets?: Subset[]
}

export interface EventObject {
  apiVersion: 'v1'
  kind: 'Event'
  metadata: ObjectMeta
  involvedObject: { kind: string; name: string; uid: string }
  type: string
  reason: string
  message: string
  source: { component: string }
  count: number
  firstTimestamp: string
  lastTimestamp: string
}

/** As on a real cluster, these change at once. It is the routing of connections that follows them late. */
export const deriveEndpoints = (c: Cluster): Endpoints[] =>
  list(c, 'Service')
    .filter(({ spec }) => spec.selector)
    .map((service) => {
      const { name, namespace, labels, creationTimestamp } = service.metadata
      const subsets = deriveSubsets(c, service)
      const metadata = { name, namespace, labels, creationTimestamp }
      return { apiVersion: 'v1', kind: 'Endpoints', metadata, ...(subsets.length > 0 && { subsets }) }
    })

export function deriveSubsets(c: Cluster, { spec }: Service): Subset[] {
  const subsets = new Map<string, Subset>()
  for (const pod of spec.selector ? list(c, 'Pod') : []) {
    const { metadata, status } = pod
    if (!status?.podIP || !isActive(pod)) continue
    if (!matchesLabelSelector({ matchLabels: spec.selector }, metadata.labels)) continue
    const declared = pod.spec.containers.flatMap(({ ports = [] }) => ports)
    const ports = spec.ports.flatMap(({ name, targetPort, protocol }) => {
      const port =
        typeof targetPort === 'number' ? targetPort : declared.find((one) => one.name === targetPort)?.containerPort
      return port === undefined ? [] : [{ name, port, protocol }]
    })
    if (ports.length === 0) continue
    const key = JSON.stringify(ports)
    const subset = subsets.get(key) ?? { ports }
    subsets.set(key, subset)
    const addresses = (subset[isReady(pod) ? 'addresses' : 'notReadyAddresses'] ??= [])
    addresses.push({ ip: status.podIP, targetRef: { kind: 'Pod', name: metadata.name } })
  }
  return [...subsets.values()]
}

/** In the order in which they first happened. A name ends in that time, as on a real cluster. */
export const deriveEvents = (c: Cluster): EventObject[] =>
  c.state.events.map(({ kind, name, uid, type, reason, message, from, count, first, last }, index) => ({
    apiVersion: 'v1',
    kind: 'Event',
    metadata: {
      name: `${name}.${(BigInt(c.host.epoch) * 1_000_000n + BigInt(Math.round(first) + index)).toString(16)}`,
      namespace: 'default',
      creationTimestamp: timestamp(c, first),
    },
    involvedObject: { kind, name, uid },
    type,
    reason,
    message,
    source: { component: from },
    count,
    firstTimestamp: timestamp(c, first),
    lastTimestamp: timestamp(c, last),
  }))
