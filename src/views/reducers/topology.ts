import type { EventOf, LabEvent } from '../../contract/events.ts'
import { statusWord } from './response-status.ts'
import type { Ns } from '../../lib/time.ts'
import { snapshotCluster, applyPodEvent } from './pods.ts'
import { reducer } from './reducer.ts'
import { durationText, withSeconds } from './units.ts'
import { emptyTraffic, recordTraffic } from './traffic.ts'
import { CALL_ERRORS } from '../../contract/call-errors.ts'
import { emptyTopology, linkId, type LinkView, type ProcessState, type TopologyView } from './topology-view.ts'

export const topology = reducer<TopologyView>(
  emptyTopology,
  (state, logged) => {
    if (state.workloads.size > 0) countForPod(state, logged)
    const event = asItsOwner(state, logged)
    if (event === null) return
    // A log may have a hundred thousand events, so those without an effect here must cost nothing.
    switch (event.kind) {
      case 'stdout':
      case 'stderr':
      case 'dns':
      case 'command':
        return
      case 'http.request':
      case 'http.response':
      case 'http.failed':
        return takeExchange(state, event)
      case 'bus.produce':
      case 'bus.deliver':
        return takeMessage(state, event)
      case 'db.connect':
      case 'db.statement':
        return takeStatement(state, event)
      case 'bus.ack':
      case 'bus.channel':
      case 'bus.group':
      case 'bus.leader':
      case 'bus.requeue':
      case 'bus.dead':
      case 'bus.drop':
      case 'bus.error':
        return
      case 'cluster.pod':
      case 'cluster.rollout':
      case 'cluster.endpoints':
        return takeCluster(state, event)
      case 'net.connect': {
        const link = linkOf(state, event.from, event.to)
        const { from } = logged as typeof event
        link.opening.set(event.conn, { t: event.t, established: false, ...(from !== event.from && { pod: from }) })
        return void state.conns.set(event.conn, link)
      }
      case 'process.exit':
        takeProcess(state, event)
        return takeConnection(state, event)
      case 'process.start':
      case 'process.ready':
      case 'process.healthy':
      case 'process.unhealthy':
        return takeProcess(state, event)
      default:
        return takeConnection(state, event)
    }
  },
  keep,
)

/**
 * The event as if the function or the workload itself had sent or received it. Null for what a function and its environments tell each
 * other.
 */
function asItsOwner({ functions, workloads, owners }: TopologyView, event: LabEvent): LabEvent | null {
  if (event.kind === 'function.settings') functions.add(event.process)
  if (functions.size === 0 && workloads.size === 0) return event
  if (event.kind === 'process.start' && functions.has(event.service) && event.process !== event.service)
    owners.set(event.process, event.service)
  if (owners.size === 0) return event
  if (event.kind.startsWith('process.')) return functions.has(owners.get(event.process) ?? '') ? null : event
  const { from, to } = event as { from?: string; to?: string }
  if (from === undefined || to === undefined || !(owners.has(from) || owners.has(to))) return event
  const ends = { from: owners.get(from) ?? from, to: owners.get(to) ?? to }
  return ends.from === ends.to ? null : ({ ...event, ...ends } as LabEvent)
}

function takeCluster(
  { cluster, workloads, owners, processes }: TopologyView,
  event: EventOf<'cluster.pod' | 'cluster.rollout' | 'cluster.endpoints'>,
): void {
  if (event.kind === 'cluster.rollout') {
    workloads.add(event.deployment)
    cluster.rollouts.set(event.deployment, event)
  } else if (event.kind === 'cluster.endpoints') {
    cluster.endpoints.set(event.service, event.pods)
    // A Service without endpoints refuses connections in its own name.
    const workload = owners.get(event.pods[0] ?? '')
    if (workload !== undefined && !workloads.has(event.service)) owners.set(event.service, workload)
  } else {
    workloads.add(event.workload)
    owners.set(event.process, event.workload)
    applyPodEvent(cluster, event)
    if (event.status === 'Deleted') processes.delete(event.process)
  }
}

function countForPod({ cluster: { pods } }: TopologyView, event: LabEvent): void {
  if (event.kind !== 'http.response' && event.kind !== 'http.failed' && event.kind !== 'net.refused') return
  const pod = event.from === event.to ? undefined : pods.get(event.to)
  if (pod) recordTraffic(pod.traffic, event.t, event.kind !== 'http.response' || event.status >= 500)
}

function keep({
  version,
  processes,
  outsiders,
  links,
  conns,
  functions,
  workloads,
  owners,
  cluster,
}: TopologyView): () => TopologyView {
  const copied = [...processes].map(([name, process]) => [name, { ...process, history: [...process.history] }] as const)
  const [known, deployed, inside, clusterAgain] = [
    [...functions],
    [...workloads],
    [...owners],
    snapshotCluster(cluster),
  ]
  const [others, made, open] = [
    [...outsiders],
    [...links.values()].map(keepLink),
    [...conns].map(([conn, { id }]) => [conn, id] as const),
  ]
  return () => {
    const again = new Map(made.map((make) => make()).map((link) => [link.id, link]))
    return {
      version,
      processes: new Map(copied.map(([name, process]) => [name, { ...process, history: [...process.history] }])),
      outsiders: new Set(others),
      links: again,
      conns: new Map(open.map(([conn, id]) => [conn, again.get(id)!])),
      functions: new Set(known),
      workloads: new Set(deployed),
      owners: new Map(inside),
      cluster: clusterAgain(),
    }
  }
}

/** Saves a link. Its legs and traffic only grow, so their lengths are enough. */
function keepLink({ legs, traffic, inFlight, opening, ...rest }: LinkView): () => LinkView {
  const [sent, finished, flying] = [legs.length, traffic.times.length, [...inFlight]]
  const asked = [...opening].map(([conn, one]) => [conn, { ...one }] as const)
  return () => ({
    ...rest,
    legs: legs.slice(0, sent),
    traffic: { times: traffic.times.slice(0, finished), errorsUpTo: traffic.errorsUpTo.slice(0, finished) },
    inFlight: new Set(flying),
    opening: new Map(asked.map(([conn, one]) => [conn, { ...one }])),
  })
}

function takeProcess(state: TopologyView, event: LabEvent): void {
  const process = state.processes.get(event.process)
  const become = (next: ProcessState, detail = '') => {
    if (!process) return
    if (process.state !== next) process.since = event.t
    process.state = next
    process.detail = detail
  }
  switch (event.kind) {
    case 'process.start':
      state.outsiders.delete(event.process)
      state.processes.set(event.process, {
        name: event.process,
        service: event.service,
        state: 'starting',
        since: event.t,
        ip: event.ip,
        port: null,
        generation: event.generation,
        crashes: process?.crashes ?? 0,
        lastCrash: process?.lastCrash ?? '',
        history: process?.history ?? [],
        exitCode: null,
        detail: '',
      })
      return
    case 'process.ready':
      if (process) process.port = event.port
      process?.history.push({ t: event.t, state: 'ready' })
      return become('ready')
    case 'process.healthy':
      return become('healthy')
    case 'process.unhealthy':
      return become('unhealthy', event.detail)
    case 'process.exit':
      if (process) process.exitCode = event.code
      if (event.cause === 'stop' || (event.cause === 'exit' && event.code === 0)) {
        process?.history.push({ t: event.t, state: 'stopped' })
        return become('stopped', event.detail)
      }
      process?.history.push({ t: event.t, state: 'crashed' })
      if (process)
        Object.assign(process, { crashes: process.crashes + 1, lastCrash: event.detail || `exit code ${event.code}` })
      return become('crashed', event.detail)
  }
}

function takeConnection(state: TopologyView, event: LabEvent): void {
  switch (event.kind) {
    case 'net.established': {
      const opening = state.conns.get(event.conn)?.opening.get(event.conn)
      if (opening) opening.established = true
      return
    }
    case 'net.close': {
      const link = state.conns.get(event.conn)
      const opening = link?.opening.get(event.conn)
      leave(state, event.conn)
      // The caller closed the connection before it was established. This is a connect timeout, which the network itself
      // does not report.
      if (link && opening && !opening.established) fail(link, event.t, describeAbandonedConnect(event.t - opening.t))
      return
    }
    case 'net.refused':
    case 'net.reset': {
      // A reset names the two ends as seen by the one that receives it. The link belongs to the connection.
      const link = state.conns.get(event.conn) ?? linkOf(state, event.from, event.to)
      leave(state, event.conn)
      // A refused connection counts as a failed call, although no exchange ever began.
      if (event.kind === 'net.refused') fail(link, event.t, event.detail)
      else link.lastError = { t: event.t, text: event.detail }
      return
    }
    case 'fault.hit': {
      // A fault holds a request on an open connection. This is the first event about that request.
      if (event.conn === undefined) return
      const link = state.conns.get(event.conn)
      if (link && link.inFlight.size === 0 && !link.opening.has(event.conn))
        link.opening.set(event.conn, { t: event.t, established: true })
      return
    }
    case 'process.exit':
      for (const [conn, link] of state.conns)
        if ((link.opening.get(conn)?.pod ?? link.from) === event.process) leave(state, conn)
  }
}

/** Describes a caller that closed a connection before it was established. */
export const describeAbandonedConnect = (waited: Ns): string =>
  `${CALL_ERRORS.gaveUpConnecting} ${durationText(waited)}`

function fail(link: LinkView, t: Ns, text: string): void {
  link.lastError = { t, text: withSeconds(text) }
  recordTraffic(link.traffic, t, true)
}

function leave(state: TopologyView, conn: number): void {
  state.conns.get(conn)?.opening.delete(conn)
  state.conns.delete(conn)
}

function takeExchange(state: TopologyView, event: LabEvent): void {
  switch (event.kind) {
    case 'http.request': {
      const link = linkOf(state, event.from, event.to)
      link.opening.delete(event.conn)
      link.requests++
      link.inFlight.add(event.exchange)
      link.legs.push({
        exchange: event.exchange,
        way: 'request',
        sent: event.sent,
        arrived: event.t,
        failed: false,
        label: `${event.method} ${event.path}`,
      })
      return
    }
    case 'http.response': {
      const link = callLink(state, event)
      const failed = event.status >= 500
      link.inFlight.delete(event.exchange)
      link.legs.push({
        exchange: event.exchange,
        way: 'response',
        sent: event.sent,
        arrived: event.t,
        failed,
        label: statusWord(event),
      })
      recordTraffic(link.traffic, event.t, failed)
      if (failed) link.lastError = { t: event.t, text: `responded with ${statusWord(event)}` }
      return
    }
    case 'http.failed': {
      const link = callLink(state, event)
      link.inFlight.delete(event.exchange)
      link.opening.delete(event.conn)
      fail(link, event.t, event.error)
    }
  }
}

const linkBetween = ({ links, owners }: TopologyView, from: string, to: string): LinkView | undefined =>
  links.get(linkId(owners.get(from) ?? from, owners.get(to) ?? to))

/** Handles a message that enters or leaves a broker, on the link that the client opened. */
function takeMessage(state: TopologyView, event: EventOf<'bus.produce'> | EventOf<'bus.deliver'>): void {
  const produced = event.kind === 'bus.produce'
  const client = produced ? event.from : event.to
  const link = linkBetween(state, client, event.process)
  if (!link) return
  for (const conn of [...link.opening.keys()]) link.opening.delete(conn)
  link.requests++
  recordTraffic(link.traffic, event.t, false)
  link.legs.push({
    exchange: -event.seq,
    way: produced ? 'request' : 'response',
    sent: event.t,
    arrived: event.t,
    failed: false,
    label: `#${event.message} ${event.channel}`,
  })
}

/** Counts a statement on its client's link. A session that has signed in is no call that waits. */
function takeStatement(state: TopologyView, event: EventOf<'db.connect'> | EventOf<'db.statement'>): void {
  const link = linkBetween(state, event.client, event.process)
  if (!link) return
  for (const [conn, { established }] of link.opening) if (established) link.opening.delete(conn)
  if (event.kind === 'db.connect') return
  link.requests++
  if (event.error === undefined) recordTraffic(link.traffic, event.t, false)
  else fail(link, event.t, event.error)
}

/** The link of the call to which an answer belongs, whichever order the answer gives its ends in. */
function callLink(state: TopologyView, event: { exchange: number; from: string; to: string }): LinkView {
  const back = state.links.get(linkId(event.to, event.from))
  return back?.inFlight.has(event.exchange) ? back : linkOf(state, event.from, event.to)
}

function linkOf(state: TopologyView, from: string, to: string): LinkView {
  const id = linkId(from, to)
  let link = state.links.get(id)
  if (!link) {
    link = {
      id,
      from,
      to,
      requests: 0,
      inFlight: new Set(),
      opening: new Map(),
      legs: [],
      traffic: emptyTraffic(),
      lastError: null,
    }
    state.links.set(id, link)
    for (const end of [from, to]) if (!state.processes.has(end) && !state.workloads.has(end)) state.outsiders.add(end)
  }
  return link
}
