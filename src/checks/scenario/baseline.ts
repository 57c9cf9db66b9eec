import type { LabEvent } from '../../contract/events.ts'
import type { Lab } from '../../contract/lab.ts'
import type { Ns } from '../../lib/time.ts'
import type { World } from '../../kernel/index.ts'
import { canonicalJson } from '../../lib/canonical-json.ts'
import { findAnomalies, type Anomaly } from './anomalies.ts'
import { findFailedCommands, isFailure, serviceOutages, findUnsettledWorkload } from './cluster-rules.ts'
import {
  describeMissingResponse,
  getEndpointName,
  extractSentRequests,
  getResponseStatus,
  type SentRequest,
} from './sent-requests.ts'
import { getViolationSignature, type Violation } from './violation.ts'
import type { ScenarioResult } from './play-scenario.ts'
import { formatRequestLine, type Probe } from './scenario.ts'

/** What the lab did without faults. Failures that also occur then are not reported. */
export interface Baseline {
  failed: Set<string>
  up: string[]
}

export function recordBaseline(world: World, played: ScenarioResult): Baseline {
  const failed = played.after.filter((sent) => !isWell(sent)).map((sent) => sent.id)
  return { failed: new Set(failed), up: world.processes().filter((name) => isUp(world, name)) }
}

const isWell = (sent: SentRequest): boolean => getResponseStatus(sent) > 0 && getResponseStatus(sent) < 500
const isUp = (world: World, name: string): boolean =>
  world.process(name)?.running === true && world.process(name)?.ready === true

/** Everything that is wrong with a run after its scenario, most telling first. */
export function findViolations(
  world: World,
  lab: Lab,
  played: ScenarioResult,
  baseline: Baseline | null,
  anomalies: readonly Anomaly[] = [],
): Violation[] {
  const events = world.log.events.slice(played.seq)
  return [
    ...stopped(world),
    ...findFailedCommands(events),
    ...ended(events, lab, world),
    ...played.probes.flatMap((probe) => failed(probe)),
    ...unanswered(played.during, downtimes(events, world, lab), lab),
    ...down(world, baseline),
    ...findUnsettledWorkload(world),
    ...unrecovered(played, baseline),
    ...(anomalies.length > 0 ? findAnomalies(world.log.events, lab, anomalies) : []),
  ]
}

/**
 * The part of a run's verdict that depends on its past: what is broken already, and which open requests have met a
 * service that was down. Runs that differ here are different, even if their states are equal.
 */
export function digestRunHistory(world: World, lab: Lab, seq: number): string {
  const events = world.log.events.slice(seq)
  const downs = downtimes(events, world, lab)
  const sent = extractSentRequests(events)
  const over = sent.filter(({ outcome }) => outcome !== null)
  const broken = [...ended(events, lab, world), ...unanswered(over, downs, lab)].map(getViolationSignature)
  const excused = sent.filter((sent) => sent.outcome === null && wasDown(sent, downs, lab)).map(({ id }) => id)
  return [...broken, ...excused].join()
}

/** Requests that got status 500, with which a server reports an exception that nothing has handled. */
export function findUnhandledErrors({ during }: ScenarioResult): Violation[] {
  return during
    .filter((sent) => getResponseStatus(sent) === 500)
    .map((sent): Violation => {
      const subject = getEndpointName(sent)
      return { rule: 'unhandled', subject, message: `${subject} got 500 Internal Server Error`, seq: sent.outcome!.seq }
    })
}

/** The run itself ended: a livelock, or one of its bounds. */
function stopped(world: World): Violation[] {
  return world.ended
    ? [
        {
          rule: 'stopped',
          subject: world.ended.reason,
          message: `the run stopped (${world.ended.reason}): ${world.ended.detail}`,
          seq: null,
        },
      ]
    : []
}

/** Services that ended by themselves. A job that ends with success is no violation. */
function ended(events: LabEvent[], lab: Lab, world: World): Violation[] {
  return events.flatMap((event): Violation[] => {
    if (event.kind !== 'process.exit' || event.cause === 'crash' || event.cause === 'stop') return []
    const service = lab.services.find((service) => service.name === world.process(event.process)?.service)
    const isPod = !world.processes().includes(event.process) && lab.cluster !== undefined
    if (isPod ? !isFailure(event) : event.code === 0 && service?.ports.length === 0) return []
    return [
      {
        rule: 'ended',
        subject: isPod ? world.process(event.process)!.service : event.process,
        message: `${event.process} exited with code ${event.code}: ${event.detail}`,
        seq: event.seq,
      },
    ]
  })
}

type Downs = Map<string, [Ns, Ns][]>

/** Whether the service was down at some time during the request, so that nobody could answer. */
function wasDown({ request, at, outcome }: SentRequest, downs: Downs, lab: Lab): boolean {
  const until = outcome?.t ?? Infinity
  return (downs.get(serviceOf(request.url, lab)) ?? []).some(([from, to]) => from <= until && to >= at)
}

function unanswered(during: SentRequest[], downs: Downs, lab: Lab): Violation[] {
  return during.flatMap((sent): Violation[] => {
    if (sent.outcome?.kind === 'http.response') return []
    if (wasDown(sent, downs, lab)) return []
    const subject = getEndpointName(sent)
    return [
      {
        rule: 'unanswered',
        subject,
        message: `${subject} got no response: ${describeMissingResponse(sent)}`,
        seq: sent.outcome?.seq ?? null,
      },
    ]
  })
}

/** The service to which a URL of the client leads: by its name, or by a published port of localhost. */
function serviceOf(url: string, lab: Lab): string {
  const { host = '', port = '80' } = /^http:\/\/(?<host>[^\s/:?#]+)(?::(?<port>\d+))?/i.exec(url)?.groups ?? {}
  if (host !== 'localhost' && host !== '127.0.0.1') return lab.cluster ? host.split('.')[0]! : host
  const publisher = lab.services.find((service) => service.published.some((p) => p.host === Number(port)))
  return publisher && !publisher.workload ? publisher.name : `localhost:${port}`
}

/** When each process, and so its service, was unreachable: from its end until it was ready again. */
function downtimes(events: LabEvent[], world: World, lab: Lab): Downs {
  const downs: Downs = lab.cluster ? serviceOutages(world.log.events) : new Map()
  const own = world.processes()
  for (const event of lab.cluster ? events.filter(({ process }) => own.includes(process)) : events) {
    const service = event.process.replace(/-\d+$/, '')
    for (const name of new Set([event.process, service])) {
      if (event.kind === 'process.exit') downs.set(name, [...(downs.get(name) ?? []), [event.t, Infinity]])
      const last = downs.get(name)?.at(-1)
      if (event.kind === 'process.ready' && last?.[1] === Infinity) last[1] = event.t
    }
  }
  return downs
}

function down(world: World, baseline: Baseline | null): Violation[] {
  return (baseline?.up ?? [])
    .filter((name) => !isUp(world, name))
    .map((name): Violation => ({
      rule: 'down',
      subject: name,
      message: `${name} has still not recovered, long after the last fault was cleared`,
      seq: null,
    }))
}

/** Requests that were answered without faults have to be answered again once the faults are over. */
function unrecovered({ after }: ScenarioResult, baseline: Baseline | null): Violation[] {
  if (baseline === null) return []
  return after
    .filter((sent) => !isWell(sent) && !baseline.failed.has(sent.id))
    .map((sent): Violation => {
      const subject = getEndpointName(sent)
      const how =
        getResponseStatus(sent) === 0
          ? `got no response (${describeMissingResponse(sent)})`
          : `got ${getResponseStatus(sent)}`
      return {
        rule: 'recovery',
        subject,
        message: `${subject} ${how} long after the last fault was cleared`,
        seq: sent.outcome?.seq ?? null,
      }
    })
}

function failed({ probe, sent }: ScenarioResult['probes'][number]): Violation[] {
  const why = mismatch(probe, sent)
  if (why === null) return []
  const { outcome } = sent
  const violation = { subject: probe.name, message: `${probe.name}: ${why}`, seq: outcome?.seq ?? null }
  const hasStatus = outcome?.kind === 'http.response' && outcome.status === probe.status
  return [{ rule: 'invariant', ...violation, ...(hasStatus && { wrongBody: true }) }]
}

/** How an answer differs from what a probe expects, or null. */
function mismatch(probe: Probe, sent: SentRequest): string | null {
  const { outcome } = sent
  const asked = formatRequestLine(probe.request)
  if (outcome?.kind !== 'http.response') return `${asked} got no response (${describeMissingResponse(sent)})`
  const { text } = outcome.body
  if (outcome.status !== probe.status) return `${asked} got ${outcome.status}, not ${probe.status}: ${short(text)}`
  if (probe.body !== undefined && !new RegExp(probe.body).test(text))
    return `${asked} returned ${short(text)}, which does not match ${probe.body}`
  if (probe.json === undefined) return null
  const wanted = canonicalJson(probe.json)
  return wanted === jsonOf(text) ? null : `${asked} returned ${short(text)}, not ${wanted}`
}

function jsonOf(text: string): string | null {
  try {
    return canonicalJson(JSON.parse(text))
  } catch {
    return null
  }
}

const short = (text: string): string => (text.length <= 200 ? text : `${text.slice(0, 200)}...`)
