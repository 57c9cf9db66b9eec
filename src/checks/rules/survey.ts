import type { LabEvent } from '../../contract/events.ts'
import { hasProgram, getServerSystem, type Lab } from '../../contract/lab.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { PlannedRequest } from '../../contract/swarm.ts'
import { groupBy } from '../../lib/group-by.ts'
import { MS, SECOND, type Ns } from '../../lib/time.ts'
import type { ScenarioResult } from '../scenario/play-scenario.ts'
import { dedupeRequests, formatRequestLine } from '../scenario/scenario.ts'
import {
  getEndpointName,
  extractSentRequests,
  getResponseStatus,
  succeeded,
  type SentRequest,
} from '../scenario/sent-requests.ts'
import type { Action, Link } from './action.ts'
import { sliceTrialEvents, ofKind, listScenarioSteps, type TrialRunner, type Run } from './trial-runner.ts'
import { findFailurePoints, type FailurePoint } from './failure-points.ts'
import { isHousekeeping } from './messages.ts'
import { Plan } from './plan.ts'

export interface Survey {
  run: Run
  /** Those that succeed, and those that get status 500. */
  actions: Action[]
  failing: Action[]
  /** Each link, with the actions that use it. A worker's link may have none. */
  links: (Link & { actions: Action[] })[]
  points: FailurePoint[]
}

/** A request that takes longer is a stream or a long poll, and tells nothing about faults. */
const MAX_REQUEST_NS = 25 * SECOND
/** Telemetry may be lost or late without harm. */
const TELEMETRY = /^(prometheus|alertmanager|jaeger|grafana|otel-.*)$/

export const linkName = ({ from, to }: Link): string => `${from} → ${to}`

/** [E30] Sends each kind of request once, on its own, and notes which links it uses. */
export async function surveyRequests(
  runner: TrialRunner,
  baseline: ScenarioResult,
  project: Pick<RunRequest, 'files' | 'lab'>,
): Promise<Survey> {
  const all = actionsOf(runner, baseline, extractSentRequests((await runner.run(new Plan().trial(0))).log))
  const plan = new Plan()
  for (const action of all) plan.send(action).wait(SECOND)
  const run = await runner.run(plan.trial(SECOND))
  for (const [i, action] of all.entries()) {
    const sent = run.sent[i]
    action.status = sent ? getResponseStatus(sent) : 0
    action.events = sliceTrialEvents(run, i)
    action.links = linksIn(action.events, run, runner.lab)
    const earlier = all.slice(0, i).filter((other) => other.isWrite && other.status > 0 && other.status < 400)
    action.needs = earlier.filter((other) => {
      if (action.of === undefined) return other.of === undefined
      // A read finds what the set-up has created.
      if (!action.isWrite || sent === undefined) return false
      // A write may fail only because of another, as when it deletes what that one refers to.
      return action.status === 500 || usesOf(sent).includes(run.sent[all.indexOf(other)]!)
    })
  }
  const actions = all.filter((_, i) => run.sent[i] !== undefined && succeeded(run.sent[i]))
  const steps = listScenarioSteps(runner.scenario)
  for (const write of actions.filter(({ isWrite }) => isWrite)) {
    const names = write.of && steps[write.of.step]!.readBy.map(({ endpoint }) => endpoint)
    write.reads = actions.filter((read) => !read.isWrite && (names?.includes(read.name) ?? read.of === undefined))
  }
  const links = linksIn(run.log, run, runner.lab).map((link) => ({
    ...link,
    actions: actions.filter((action) => action.links.some((one) => linkName(one) === linkName(link))),
  }))
  const points = await findFailurePoints(actions, runner, project)
  return { run, actions, points, failing: all.filter(({ status }) => status === 500), links }
}

const usesOf = (sent: SentRequest): SentRequest[] => (sent.of?.uses ?? []).flatMap((used) => [used, ...usesOf(used)])

/** The requests of a round, the writes that only the set-up has, such as signing up, and the aimed steps. */
function actionsOf({ scenario }: TrialRunner, baseline: ScenarioResult, setUp: SentRequest[]): Action[] {
  const steps = listScenarioSteps(scenario)
  const inRound = scenario.workload?.steps.length ?? 0
  const firstAimed = inRound + (scenario.workload?.setup.length ?? 0)
  const written = dedupeRequests(scenario.requests.filter(({ of }) => of === undefined).map(({ request }) => request))
  const byName = groupBy([...baseline.during, ...baseline.after], getEndpointName)
  const took = ({ at, outcome }: SentRequest): Ns => (outcome?.t ?? Infinity) - at
  const actionOf = (name: string, planned: Omit<PlannedRequest, 'at'>, before: SentRequest[]): Action => {
    const takes = Math.ceil(Math.max(0, ...before.map(took)) / MS) * MS
    const isWrite = !['GET', 'HEAD', 'OPTIONS'].includes(planned.request.method)
    return { ...planned, name, isWrite, takes, status: 0, needs: [], reads: [], links: [], events: [] }
  }
  return [
    ...written.map((request) => {
      const name = formatRequestLine(request)
      // A request with `{n}` in its address has another name each time.
      return actionOf(name, { request }, byName.get(name) ?? baseline.during.filter(({ of }) => of === undefined))
    }),
    ...steps.flatMap(({ request, endpoint, role }, step) => {
      const isNew = steps.findIndex((other) => other.endpoint === endpoint) === step
      if (!isNew || (step >= inRound && step < firstAimed && role === 'read')) return []
      const before = byName.get(endpoint) ?? setUp.filter(({ id }) => id === `first-${step - inRound + 1}`)
      return [actionOf(endpoint, { request, of: { step, round: 1 } }, before)]
    }),
  ].filter(({ takes }) => takes <= MAX_REQUEST_NS)
}

function linksIn(events: readonly LabEvent[], { serviceOf }: Run, lab: Lab): Link[] {
  const pairs = [
    ...ofKind(events, 'net.established', 'http.request').map(({ from, to }) => [from, to]),
    ...ofKind(events, 'db.statement').map(({ client, process }) => [client, process]),
    ...ofKind(events, 'bus.produce', 'bus.deliver')
      .filter((event) => !isHousekeeping(event))
      .map((event) => ['from' in event ? event.from : event.to, event.process]),
    ...events.flatMap(({ aside }) => (aside?.trips ?? []).flatMap(({ sent }) => (sent ? [[sent.from, sent.to]] : []))),
  ]
  const links = new Map<string, Link>()
  for (const pair of pairs) {
    const [from, to] = pair.map((process) => lab.services.find(({ name }) => name === serviceOf(process)))
    if (!from || !to || from === to || !hasProgram(from) || TELEMETRY.test(getServerSystem(to) ?? '')) continue
    const link = { from: from.name, to: to.name }
    links.set(linkName(link), link)
  }
  return [...links.values()]
}

/** The requests that cross a link. */
export const callsOn = (link: Link, events: readonly LabEvent[], { serviceOf }: Run) =>
  ofKind(events, 'http.request').filter(({ from, to }) => serviceOf(from) === link.from && serviceOf(to) === link.to)

/** Takes the first of each list, then the second of each, and so on. */
export const interleaveLists = <T>(lists: T[][]): T[] =>
  lists
    .flatMap((list) => list.map((item, turn) => ({ item, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ item }) => item)

/** The first read and the first write. */
export const pickSampleActions = (actions: Action[]): Action[] =>
  [false, true].flatMap((isWrite) => actions.find((action) => action.isWrite === isWrite) ?? [])
