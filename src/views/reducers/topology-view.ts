import { SECOND, type Ns } from '../../lib/time.ts'
import type { ClusterView } from './pods.ts'
import type { View } from './reducer.ts'
import type { Traffic } from './traffic.ts'

export type ProcessState = 'starting' | 'ready' | 'healthy' | 'unhealthy' | 'stopped' | 'crashed'

export interface ProcessView {
  name: string
  service: string
  state: ProcessState
  /** The virtual time since which it has been in this state. */
  since: Ns
  ip: string
  port: number | null
  /** How often it has been started. */
  generation: number
  /** The number of crashes, and a line about the last one. The process may be running again. */
  crashes: number
  lastCrash: string
  /** When it began to listen and when it ended, for all of its starts. */
  history: { t: Ns; state: 'ready' | 'stopped' | 'crashed' }[]
  exitCode: number | null
  /** A line about why it is unhealthy or gone; '' otherwise. */
  detail: string
}

/** A message in transit: the request to the callee, or the response back. */
export interface Leg {
  exchange: number
  way: 'request' | 'response'
  sent: Ns
  arrived: Ns
  failed: boolean
  /** METHOD /path, or the status. */
  label: string
}

export interface LinkView {
  id: string
  from: string
  to: string
  requests: number
  inFlight: Set<number>
  /** Connections without any request so far: they are being opened, or the first request is in transit. */
  opening: Map<number, { t: Ns; established: boolean; pod?: string }>
  /** Ordered by arrival. */
  legs: Leg[]
  traffic: Traffic
  /** The latest error on this link, in a line. */
  lastError: { t: Ns; text: string } | null
}

export interface TopologyView extends View {
  processes: Map<string, ProcessView>
  /** Callers that are not processes of the lab: `client`, and any other sender. */
  outsiders: Set<string>
  links: Map<string, LinkView>
  /** The link of each connection that is open or being opened. */
  conns: Map<number, LinkView>
  /** The serverless functions. */
  functions: Set<string>
  /** The names of Deployments, Jobs and bare pods. */
  workloads: Set<string>
  /**
   * The function of each execution environment, and the workload of each pod and of each Kubernetes Service. Their
   * traffic counts as their owner's.
   */
  owners: Map<string, string>
  cluster: ClusterView
}

export const linkId = (from: string, to: string): string => `${from}\u2192${to}`

export const emptyTopology = (): TopologyView => ({
  version: 0,
  processes: new Map(),
  outsiders: new Set(),
  links: new Map(),
  conns: new Map(),
  functions: new Set(),
  workloads: new Set(),
  owners: new Map(),
  cluster: { pods: new Map(), endpoints: new Map(), rollouts: new Map() },
})

/** The number of open calls on a link: exchanges without an answer, and connections that will carry their first one. */
export function countOpenCalls(link: LinkView, now: Ns): number {
  let opening = 0
  for (const { t, established } of link.opening.values()) if (!established || now - t < UNASKED) opening++
  return link.inFlight.size + opening
}

/** A connection without a request counts as a call only for this long. After that, it is merely being kept open. */
const UNASKED: Ns = 15 * SECOND
