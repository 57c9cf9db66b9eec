import { PLATFORM_PORT } from '../../contract/functions.ts'
import type { LabService } from '../../contract/lab.ts'
import { isRemoved } from '../cluster/pod-state.ts'
import { getLabService, type Kernel } from '../kernel.ts'
import type { ProcessState } from '../state.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { decideDnsFault } from '../faults/dns.ts'
import type { ScopeTarget } from '../faults/scope.ts'
import { DNS_ROUND_TRIP } from './link.ts'

/** What an address or name resolves to. */
export type Host =
  | { kind: 'process'; p: number }
  | { kind: 'outside'; name: string }
  | { kind: 'loopback' }
  | { kind: 'unreachable' }

const LOOPBACK = /^(127\.\d{1,3}\.\d{1,3}\.\d{1,3}|0\.0\.0\.0|::1|::|(.*\.)?localhost)$/i
const IPV4 = /^\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}$/

export const isLoopback = (host: string): boolean => LOOPBACK.test(host)
export const isAddress = (host: string): boolean => IPV4.test(host) || host === '::1' || host === '::'

/** The address of the index-th process of a lab: 10.0.0.1 and up. */
export const processIp = (index: number): string => `10.0.${(index + 1) >> 8}.${(index + 1) & 255}`

/**
 * The address of an outside host, from the benchmarking block 198.18.0.0/15 (RFC 2544), in the order in which the hosts
 * first appear.
 */
function outsideIp(k: Kernel, name: string): string {
  const met = k.state.hosts.outside
  let index = met.indexOf(name)
  if (index < 0) index = met.push(name) - 1
  return `198.${18 + (((index + 1) >> 16) & 1)}.${((index + 1) >> 8) & 255}.${(index + 1) & 255}`
}

/** The address of a caller of `http` commands, from 10.0.255.254 down. The name of a process means that process. */
export function callerIp(k: Kernel, name: string): string {
  const process = k.state.processes.find((p) => p.name === name)
  if (process) return process.ip
  const met = k.state.hosts.callers
  let index = met.indexOf(name)
  if (index < 0) index = met.push(name) - 1
  return `10.0.255.${254 - (index % 250)}`
}

/** Whether two services share a network. A service that names none is on the default network, as in Compose. */
function share(a: LabService, b: LabService): boolean {
  const networks = (s: LabService): string[] => (s.networks.length > 0 ? s.networks : ['default'])
  return a.name === b.name || networks(a).some((name) => networks(b).includes(name))
}

/**
 * Whether a service has an alias for the asker. An alias is valid on networks that both are on; a caller without a
 * service is on all of them.
 */
const hasAlias = ({ aliases = [] }: LabService, name: string, asker: LabService | undefined): boolean =>
  aliases.some(
    (alias) =>
      alias.name.toLowerCase() === name &&
      (!alias.networks || !asker || alias.networks.some((network) => asker.networks.includes(network))),
  )

/** `from` is the asking service, or null for a caller that is on every network. Pods are on every network too. */
function sees(k: Kernel, from: string | null, to: ProcessState): boolean {
  if (to.pod) return !isRemoved(to)
  const asker = k.request.lab.services.find(({ name, workload }) => name === from && !workload)
  return !asker || share(asker, getLabService(k.request.lab, to.service))
}

/**
 * Resolves a name (SPEC N1): names of the lab first, with a service's replicas in turn, then names with a dot as hosts
 * of the outside world, as a container's resolver would forward them. A name without a dot that is not a service does
 * not exist.
 */
export function resolveHostname(k: Kernel, from: string | null, asked: string): string[] {
  const name = asked.toLowerCase().replace(/\.$/, '')
  if (isAddress(name)) return [name]
  if (isLoopback(name)) return ['127.0.0.1']
  const asker = from === null ? undefined : k.request.lab.services.find((service) => service.name === from)
  const own = asker?.hosts?.[name]
  if (own !== undefined) return [own === '' ? outsideIp(k, name) : own]
  // A container's /etc/hosts contains its own host name.
  if (asker?.hostname?.toLowerCase() === name)
    return k.state.processes
      .filter((p) => p.service === from)
      .map((p) => p.ip)
      .slice(0, 1)
  const inCluster = k.cluster?.plane.resolve(k.cluster.host, name)
  if (inCluster) return inCluster
  // Other pods cannot resolve a pod's name. The learner can, in place of `kubectl port-forward`.
  const pod = k.state.processes.find((p) => p.pod && p.name === name && (from === null || from === p.service))
  if (pod && !isRemoved(pod)) return [pod.ip]
  const known = k.state.processes.filter((p) => !p.execution && !p.pod)
  const replica = known.find((p) => p.name.toLowerCase() === name)
  const replicas =
    replica && replica.service !== replica.name
      ? [replica]
      : known.filter(
          (p) => p.service.toLowerCase() === name || hasAlias(getLabService(k.request.lab, p.service), name, asker),
        )
  if (replicas.length > 0) {
    const seen = replicas.filter((p) => sees(k, from, p)).map((p) => p.ip)
    if (seen.length < 2) return seen
    const turn = (k.state.hosts.turn[name] ?? 0) % seen.length
    k.state.hosts.turn[name] = turn + 1
    return [...seen.slice(turn), ...seen.slice(0, turn)]
  }
  if (!name.includes('.') || name.endsWith('.invalid') || asker?.isolated) return []
  return [outsideIp(k, name)]
}

/** The deleted pod that had this address. A connection that still goes there is logged under its name. */
export const removedPodAt = (k: Kernel, ip: string): ProcessState | undefined =>
  k.cluster && k.state.processes.find((process) => process.ip === ip && isRemoved(process))

/** The host at an address. */
export function hostAt(k: Kernel, from: string | null, ip: string): Host {
  if (isLoopback(ip)) return { kind: 'loopback' }
  const p = k.state.processes.findIndex((process) => process.ip === ip)
  if (p >= 0)
    return sees(k, from, k.state.processes[p] as ProcessState) ? { kind: 'process', p } : { kind: 'unreachable' }
  const outside = k.state.hosts.outside.find((name) => outsideIp(k, name) === ip)
  if (outside !== undefined) return { kind: 'outside', name: outside }
  return ip.startsWith('10.0.') ? { kind: 'unreachable' } : { kind: 'outside', name: ip }
}

/**
 * The process that listens on a port of a process's own loopback interface: in an environment, this is the platform for
 * the runtime API.
 */
export function loopbackAt(k: Kernel, p: number, port: number): number {
  const platform = k.state.processes[p]?.execution?.platform
  return platform !== undefined && port === PLATFORM_PORT ? platform : p
}

/** resolv.conf(5): the resolver waits 5 s for an answer and tries twice. */
const RESOLVER_TIMEOUT: Ns = 10 * SECOND

/** The resolver's answer, and how long it takes. `why`: a fault kept the addresses back. */
export interface DnsAnswer {
  addresses: string[]
  after: Ns
  why: 'error' | 'timeout' | null
}

/**
 * Looks up a name for a process or caller. `service` is the asker's service, or null for a caller that is on every
 * network.
 */
export function queryResolver(k: Kernel, asker: ScopeTarget, service: string | null, asked: string): DnsAnswer {
  const why =
    isAddress(asked) || isLoopback(asked) ? null : decideDnsFault(k, asker, asked.toLowerCase().replace(/\.$/, ''))
  if (why === 'timeout') return { addresses: [], after: RESOLVER_TIMEOUT, why }
  return { addresses: why === null ? resolveHostname(k, service, asked) : [], after: DNS_ROUND_TRIP, why }
}
