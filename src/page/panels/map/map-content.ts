import { listProcessNames, type Lab } from '../../../contract/lab.ts'
import { busSystems, modelServers } from '../../../contract/servers.ts'
import { isBrokerFault, isProcessFault } from '../../../contract/fault-targets.ts'
import type { FaultSpec } from '../../../contract/faults.ts'
import { SECOND, type Ns } from '../../../lib/time.ts'
import {
  blockedAt,
  countsAt,
  countText,
  linkId,
  shareText,
  clockText,
  whoText,
  affectsProcess,
  affectsLink,
  countOpenCalls,
  computeTrafficWindow,
  type FaultView,
  type FaultsView,
  type FleetCounts,
  type FunctionsView,
  type LinkView,
  type ProcessView,
  type TimelineView,
  type TopologyView,
  type TrafficWindow,
} from '../../../views/reducers/index.ts'
import { buildFaultBadge, type Badge } from './badge.ts'
import { CLIENT, expectedLinks } from './expected-links.ts'
import { workloadRenderKey, buildMapWorkload, type MapWorkload } from './workload.ts'

export { CLIENT }

/** The map shows the traffic of the last ten seconds of virtual time. */
const RATE_SPAN: Ns = 10 * SECOND

export type NodeState = ProcessView['state'] | 'running' | 'waiting' | 'outsider'

export interface MapNode {
  id: string
  title: string
  /** The name of its service in the lab, which replicas share. */
  service: string
  state: NodeState
  process: ProcessView | null
  outsider: boolean
  /** The name of the broker's system; '' for other services. */
  broker: string
  /** What the environments of a serverless function do; null for other services. */
  fleet: FleetCounts | null
  /** Its pods, if it is part of a Kubernetes cluster. */
  workload: MapWorkload | null
  /** The latest error on one of its links, in a line; '' if there was none. */
  lastError: string
  /** The call that blocks the event loop; '' if none does. */
  blocked: string
  /** Faults in the process itself. */
  faults: FaultView[]
  badge: Badge | null
  /** A key that stays the same until something visible changes. */
  look: string
}

export interface MapLink {
  id: string
  from: string
  to: string
  view: LinkView | null
  /** Messages go to a broker, and statements to a database. */
  carries: keyof typeof PER_SECOND
  traffic: TrafficWindow
  inFlight: number
  faults: FaultView[]
  cut: boolean
  badge: Badge | null
  /** A key that stays the same until something visible changes. */
  look: string
}

export interface MapContent {
  nodes: MapNode[]
  links: MapLink[]
}

/**
 * Returns the content of the map at `now`: the lab's services, other processes, the links between them, and active
 * faults. While the lab is `starting`, services without events count as starting. `asked`: the addresses of the
 * lesson's requests.
 */
export function buildMapContent(
  lab: Lab | null,
  state: TopologyView,
  faults: FaultsView,
  now: Ns,
  starting = false,
  spans: Pick<TimelineView, 'blocked'> = NOTHING_BLOCKED,
  asked: readonly string[] = [],
  functions: Pick<FunctionsView, 'all'> = NO_FUNCTIONS,
): MapContent {
  const fleetOf = (process: string): FleetCounts | null => {
    const view = functions.all.get(process)
    return view ? countsAt(view, now) : null
  }
  const nodes = nodesOf(
    lab,
    state,
    faults,
    now,
    starting,
    (process) => blockedAt(spans, process, now)?.what ?? '',
    fleetOf,
  )
  const known = new Set(nodes.map((n) => n.id))
  const ids = new Map<string, { from: string; to: string }>()
  for (const link of expectedLinks(lab, asked))
    if (known.has(link.from) && known.has(link.to)) ids.set(linkId(link.from, link.to), link)
  for (const link of state.links.values()) if (known.has(link.from) && known.has(link.to)) ids.set(link.id, link)
  const links = [...ids].map(([id, { from, to }]) =>
    linkOf(id, from, to, state, faults, now, carriedTo(nodes.find((node) => node.id === to)!)),
  )
  return { nodes, links }
}

const NOTHING_BLOCKED = { blocked: new Map() }
const NO_FUNCTIONS = { all: new Map() }
const NO_FLEET: FleetCounts = { starting: 0, busy: 0, warm: 0, throttled: 0 }

function nodesOf(
  lab: Lab | null,
  state: TopologyView,
  faults: FaultsView,
  now: Ns,
  starting: boolean,
  blockedBy: (process: string) => string,
  fleetOf: (process: string) => FleetCounts | null,
): MapNode[] {
  const nodes: MapNode[] = [outsider(CLIENT, 'you')]
  const brokers = new Map(
    (lab?.services ?? []).flatMap(({ name, broker }) => (broker ? [[name, SERVER_NAMES[broker]] as const] : [])),
  )
  // [KU11] A workload that asks for no pods stays off the map until it has had one.
  const withPods = new Set(state.owners.values())
  const hidden = (lab?.services ?? []).flatMap(({ name, dormant }) => (dormant && !withPods.has(name) ? [name] : []))
  const seen = new Set([CLIENT, ...hidden])
  const add = (id: string) => {
    if (seen.has(id)) return
    seen.add(id)
    const process = state.workloads.has(id) ? null : (state.processes.get(id) ?? null)
    const look = process
      ? `${process.state} ${process.since} ${process.generation} ${process.port} ${process.detail}`
      : String(starting)
    const lastError = lastErrorOf(id, state)
    const service = lab?.services.find((one) =>
      process ? one.name === process.service : listProcessNames(one).includes(id),
    )
    const workload = buildMapWorkload(id, service?.workload, state.cluster, now, state.workloads.has(id))
    const blocked = workload ? '' : blockedBy(id)
    const portless = service?.ports.length === 0
    const fleet = fleetOf(id) ?? (service?.function ? NO_FLEET : null)
    const here = [...faults.armed.values()].filter(
      (fault) =>
        (isProcessFault(fault.spec.type) || isBrokerFault(fault.spec.type)) &&
        affectsProcess(fault, namesOf(state, id)),
    )
    nodes.push({
      id,
      title: id,
      service: service?.name ?? id,
      broker: brokers.get(process?.service ?? id) ?? '',
      state:
        workload && state.workloads.has(id)
          ? WORKLOAD_STATES[workload.meaning ?? 'none']
          : stateOf(process, starting, portless),
      process,
      lastError,
      blocked,
      outsider: false,
      fleet,
      workload,
      faults: here,
      badge: buildFaultBadge(here),
      look: `${look} ${lastError} ${blocked} ${here.map((fault) => `${fault.id} ${fault.armedSeq}`).join()} ${fleet ? Object.values(fleet).join() : ''} ${workload ? workloadRenderKey(workload) : ''}`,
    })
  }
  for (const service of lab?.services ?? []) for (const name of listProcessNames(service)) add(name)
  for (const name of state.workloads) add(name)
  for (const name of state.processes.keys()) if (!state.owners.has(name)) add(name)
  // Add other callers, and hosts outside the lab that are called.
  for (const { from, to } of state.links.values()) {
    for (const id of [from, to]) {
      if (seen.has(id)) continue
      seen.add(id)
      nodes.push(outsider(id, id))
    }
  }
  return nodes
}

const WORKLOAD_STATES: Record<NonNullable<MapWorkload['meaning']> | 'none', NodeState> = {
  healthy: 'ready',
  degraded: 'unhealthy',
  failed: 'crashed',
  none: 'stopped',
}

/** A program without ports counts as running as soon as it starts, because no further event will say so. */
const stateOf = (process: ProcessView | null, starting: boolean, portless: boolean): NodeState =>
  process === null
    ? starting
      ? 'starting'
      : 'waiting'
    : process.state === 'starting' && portless
      ? 'running'
      : process.state

const SERVER_NAMES = {
  kafka: 'Kafka',
  rabbitmq: 'RabbitMQ',
  redis: 'Redis',
  nats: 'NATS',
  aws: 'AWS',
  zookeeper: 'ZooKeeper',
  prometheus: 'Prometheus',
  alertmanager: 'Alertmanager',
  jaeger: 'Jaeger',
  grafana: 'Grafana',
  'otel-collector': 'OpenTelemetry Collector',
  'otel-lgtm': 'Grafana LGTM',
  k6: 'k6',
  lambda: 'AWS Lambda',
  azurite: 'Azurite',
  'api-gateway': 'API Gateway',
  scheduler: 'EventBridge Scheduler',
  'google-functions': 'Google Cloud Functions',
  'azure-functions': 'Azure Functions',
  postgres: 'PostgreSQL',
  mailpit: 'Mailpit',
  nginx: 'nginx',
  'tensorflow-serving': 'TensorFlow Serving',
  triton: 'Triton',
  mlserver: 'MLServer',
} as const

/** Whether the node is a broker for messages. */
const hasMessages = ({ broker }: Pick<MapNode, 'broker'>): boolean =>
  busSystems.some((system) => SERVER_NAMES[system] === broker)

export const runsModels = ({ broker }: Pick<MapNode, 'broker'>): boolean =>
  modelServers.some((system) => SERVER_NAMES[system] === broker)
export const isDatabase = ({ broker }: Pick<MapNode, 'broker'>): boolean => broker === SERVER_NAMES.postgres

const carriedTo = (node: MapNode): MapLink['carries'] =>
  hasMessages(node) ? 'message' : isDatabase(node) ? 'statement' : 'request'

const outsider = (id: string, title: string): MapNode => ({
  id,
  title,
  service: '',
  state: 'outsider',
  process: null,
  outsider: true,
  broker: '',
  fleet: null,
  workload: null,
  lastError: '',
  blocked: '',
  faults: [],
  badge: null,
  look: '',
})

function lastErrorOf(id: string, state: TopologyView): string {
  let last: LinkView | null = null
  for (const link of state.links.values()) {
    if (link.lastError && (link.from === id || link.to === id) && link.lastError.t >= (last?.lastError?.t ?? 0))
      last = link
  }
  return last?.lastError
    ? `${endsText(last.from, last.to)}, ${clockText(last.lastError.t)}: ${last.lastError.text}`
    : ''
}

function linkOf(
  id: string,
  from: string,
  to: string,
  state: TopologyView,
  faults: FaultsView,
  now: Ns,
  carries: MapLink['carries'],
): MapLink {
  const view = state.links.get(id) ?? null
  const here = [...faults.armed.values()].filter(
    (f) =>
      !isProcessFault(f.spec.type) &&
      !isBrokerFault(f.spec.type) &&
      affectsLink(f.scope, namesOf(state, from), namesOf(state, to)),
  )
  const link = {
    id,
    from,
    to,
    view,
    carries,
    traffic: view
      ? computeTrafficWindow(view.traffic, now, RATE_SPAN)
      : { finished: 0, failed: 0, rate: 0, errorShare: 0 },
    inFlight: view ? countOpenCalls(view, now) : 0,
    faults: here,
    cut: here.some((f) => isCut(f.spec)),
    badge: buildFaultBadge(here),
  }
  return { ...link, look: `${linkText(link)} ${here.map((f) => f.id).join()} ${view !== null}` }
}

/** Returns the names for an end of a link: its process and its service, or a workload and its pods. */
function namesOf(state: TopologyView, id: string): string[] {
  if (state.workloads.has(id))
    return [id, ...[...state.cluster.pods.values()].flatMap(({ name, workload }) => (workload === id ? name : []))]
  const service = state.processes.get(id)?.service
  return service === undefined || service === id ? [id] : [id, service]
}

function isCut(spec: FaultSpec): boolean {
  return spec.type === 'down' || spec.type === 'partition' || (spec.type === 'loss' && spec.percent >= 100)
}

export const endsText = (from: string, to: string): string => `${whoText(from)} to ${to}`

/** Up to this number, requests are counted. A rate would say little about so few. */
const COUNTED = 20
const PER_SECOND = { request: 'req/s', message: 'msg/s', statement: 'stmt/s' }

/** Describes the recent traffic on a link: "1 request", "12 req/s". */
export function trafficText({ traffic: { finished, rate }, carries }: Pick<MapLink, 'traffic' | 'carries'>): string {
  if (finished <= COUNTED) return countText(finished, carries)
  return `${rate < 10 ? rate.toFixed(1) : Math.round(rate)} ${PER_SECOND[carries]}`
}

/** Describes a link in words, for its label and for screen readers. */
export function linkText(link: Omit<MapLink, 'look'>): string {
  const parts = [endsText(link.from, link.to)]
  if (link.badge) parts.push(`fault: ${link.badge.title}`)
  if (link.traffic.finished > 0) parts.push(trafficText(link), `${shareText(link.traffic.errorShare)} failed`)
  else parts.push('no traffic in the last 10 s')
  if (link.inFlight > 0) parts.push(`${link.inFlight} in flight`)
  return parts.join(', ')
}
