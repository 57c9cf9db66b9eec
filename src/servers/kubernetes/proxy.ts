import { ENDPOINTS_LAG, type Route } from '../../contract/cluster.ts'
import { matchesLabelSelector, type Service } from '../../contract/kubernetes.ts'
import type { Ns } from '../../lib/time.ts'
import { randomDuration, resolveContainerPort } from './kubelet/worker.ts'
import { isReady } from './pod-status.ts'
import { getComponentState, type Cluster } from './state.ts'
import { get, list } from './store.ts'

/** [KU7] Services as a connection meets them: the cluster's DNS, and kube-proxy's rules, which lag behind the pods. */

/** `ports`: the pod's port for each port of the Service. */
interface Endpoint {
  pod: string
  address: string
  ports: Record<number, number | undefined>
}

interface Rules {
  current: Endpoint[]
  coming: { at: Ns; endpoints: Endpoint[] }[]
}

const rulesOf = (c: Cluster): Map<string, Rules> => getComponentState(c, 'proxy', () => new Map())

/** Terminating pods serve only if no others are ready. Source: kubernetes/pkg/proxy/topology.go, CategorizeEndpoints. */
function endpointsOf(c: Cluster, { spec: { selector = {}, ports } }: Service): Endpoint[] {
  if (Object.keys(selector).length === 0) return []
  const serving = list(c, 'Pod').filter(
    (pod) => isReady(pod) && matchesLabelSelector({ matchLabels: selector }, pod.metadata.labels),
  )
  const staying = serving.filter(({ metadata }) => metadata.deletionTimestamp === undefined)
  return (staying.length > 0 ? staying : serving).map(({ metadata, spec, status }) => ({
    pod: metadata.name,
    address: status!.podIP!,
    ports: Object.fromEntries(
      ports.map(({ port, targetPort }) => [port, resolveContainerPort(spec.containers[0]!, targetPort)]),
    ),
  }))
}

/** Tells those outside the world, such as a host with real ports, where the cluster can be called. */
function logServices(c: Cluster): void {
  const logged = getComponentState(c, 'services', () => ({ text: '[]' }))
  const services = list(c, 'Service').map(({ metadata: { name }, spec }) => ({
    name,
    ports: spec.ports.map(({ port }) => port),
    published: listPublishedPorts(c).flatMap(({ service, host }) => (service === name ? [host] : [])),
  }))
  if (JSON.stringify(services) !== logged.text) c.host.emit('cluster.services', '', { services })
  logged.text = JSON.stringify(services)
}

/** Sends the changes of pods and Services on their way. */
export function watchEndpoints(c: Cluster): void {
  logServices(c)
  const all = rulesOf(c)
  for (const name of all.keys()) {
    if (get(c, 'Service', name)) continue
    all.delete(name)
    c.host.emit('cluster.endpoints', '', { service: name, pods: [] })
  }
  for (const service of list(c, 'Service')) {
    const rules = all.get(service.metadata.name) ?? { current: [], coming: [] }
    all.set(service.metadata.name, rules)
    const [endpoints, last] = [endpointsOf(c, service), rules.coming.at(-1)]
    if (JSON.stringify(endpoints) === JSON.stringify(last?.endpoints ?? rules.current)) continue
    rules.coming.push({
      at: Math.max(last?.at ?? 0, c.host.now + randomDuration(c, 'endpoints', ENDPOINTS_LAG.least, ENDPOINTS_LAG.most)),
      endpoints,
    })
  }
}

/** Puts the changes that have arrived into effect. Returns when the next one arrives. */
export function syncRules(c: Cluster): Ns {
  let next = Infinity
  for (const [service, rules] of rulesOf(c)) {
    const arrived = rules.coming.findLast(({ at }) => at <= c.host.now)
    rules.coming = rules.coming.filter(({ at }) => at > c.host.now)
    next = Math.min(next, rules.coming[0]?.at ?? Infinity)
    if (!arrived) continue
    rules.current = arrived.endpoints
    c.host.emit('cluster.endpoints', '', { service, pods: rules.current.map(({ pod }) => pod) })
  }
  return next
}

/** Where the connections to a port of a Service go at present, as ADDRESS:PORT. */
export const addressesBehind = (c: Cluster, service: string, port: number): string[] =>
  (rulesOf(c).get(service)?.current ?? []).flatMap(({ address, ports }) =>
    ports[port] ? [`${address}:${ports[port]}`] : [],
  )

export const laggingService = (c: Cluster): string | undefined =>
  [...rulesOf(c)].find(([, { coming }]) => coming.length > 0)?.[0]

export const resolve = (c: Cluster, name: string): string[] | null => resolvePod(c, name) ?? resolveService(c, name)

/** [KU13] A name such as db-0.db, which exists while the pod is among the endpoints of its StatefulSet's Service. */
function resolvePod(c: Cluster, name: string): string[] | null {
  const [host = '', service = '', ...domain] = name.split('.')
  if (!get(c, 'Service', service) || resolveService(c, [service, ...domain].join('.')) === null) return null
  // A namespace often has the name of a Service.
  if (get(c, 'Service', host)) return null
  const { hostname, subdomain } = get(c, 'Pod', host)?.spec ?? {}
  if (hostname !== host || subdomain !== service) return []
  return (rulesOf(c).get(service)?.current ?? []).flatMap(({ pod, address }) => (pod === host ? address : []))
}

function resolveService(c: Cluster, name: string): string[] | null {
  const [first = '', ...domain] = name.split('.')
  const service = get(c, 'Service', first)
  // A lab has one namespace, which also answers to the name that a manifest gives it.
  const isInside = /^([^.]+\.svc(\.cluster\.local)?|default)$/.test(domain.join('.'))
  if (!service) return isInside ? [] : null
  if (!isInside && domain.length > 0 && domain.join('.') !== service.metadata.namespace) return null
  const { clusterIP = 'None' } = service.spec
  return clusterIP === 'None' ? (rulesOf(c).get(first)?.current ?? []).map(({ address }) => address) : [clusterIP]
}

/** Each new connection goes to an endpoint at random, as with kube-proxy's iptables rules. It then stays there. */
export function route(c: Cluster, address: string, port: number): Route | null {
  const found = list(c, 'Service').find(({ spec }) => spec.clusterIP === address)
  if (!found) return null
  const service = found.metadata.name
  const ports = found.spec.ports.map((one) => one.port)
  if (!ports.includes(port))
    return { service, refusal: `the Service ${service} has no port ${port}, only ${ports.join(', ')}` }
  const endpoints = (rulesOf(c).get(service)?.current ?? []).filter((one) => one.ports[port] !== undefined)
  if (endpoints.length === 0)
    return {
      service,
      refusal: `the Service ${service} has no endpoints: no ready pod matches its selector and its port`,
    }
  const chosen = endpoints[Math.floor(c.host.random(`balance/${service}`) * endpoints.length)]!
  return { address: chosen.address, port: chosen.ports[port]! }
}

/** A LoadBalancer is on localhost at its own port, as in Docker Desktop. */
export const listPublishedPorts = (c: Cluster): { host: number; service: string; port: number }[] =>
  list(c, 'Service').flatMap(({ metadata: { name: service }, spec: { type, ports } }) =>
    ports.flatMap(({ port, nodePort }) =>
      [type === 'LoadBalancer' ? port : undefined, type === 'ClusterIP' ? undefined : nodePort].flatMap((host) =>
        host === undefined ? [] : [{ host, service, port }],
      ),
    ),
  )
