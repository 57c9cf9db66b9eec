import type { WorldCommand } from '../../contract/commands.ts'
import type { Step } from '../../contract/workload.ts'
import type { Ns } from '../../lib/time.ts'
import type { World } from '../../kernel/index.ts'
import { letSettle } from './cluster-rules.ts'
import { SentRequests, succeeded, type SentRequest } from './sent-requests.ts'
import {
  dedupeRequests,
  kubectlCommands,
  numberRequest,
  type PlannedRequest,
  type Probe,
  type Scenario,
} from './scenario.ts'
import { Flow } from './workload.ts'

/** The result of a scenario in one world. */
export interface ScenarioResult {
  /** When the lab was ready, and how long its log was then. */
  from: Ns
  seq: number
  during: SentRequest[]
  /** Each request once more, after the faults. */
  after: SentRequest[]
  probes: { probe: Probe; sent: SentRequest }[]
  /** After the recovery: each acknowledged write of the workload in `during`, with each read of its step's `readBy`. */
  readBacks?: { write: SentRequest; read: SentRequest }[]
}

/** The maximum number of different requests that are sent again at the end. */
const MAX_AGAIN = 10

/**
 * Runs a scenario from the moment at which the lab is ready: first the requests and the faults, then time to recover,
 * then the invariants and each request once more. `requests` replaces those that are sent during the faults.
 */
export async function play(
  world: World,
  scenario: Scenario,
  injected: { at: Ns; command: WorldCommand }[],
  requests = scenario.requests,
): Promise<ScenarioResult> {
  const from = world.now
  const answers = new SentRequests(world)
  const played: ScenarioResult = { from, seq: world.log.events.length, during: [], after: [], probes: [] }
  const flow = new Flow(scenario.workload ?? { setup: [], steps: [] }, scenario.workload && world)
  const steps = scenario.workload?.steps ?? []
  let n = 0
  for (const act of inOrder(requests, [...injected, ...kubectlCommands(scenario)])) {
    await world.runUntil(from + act.at)
    if ('command' in act) world.apply(act.command)
    else {
      const id = `request-${++n}`
      const sent = act.of
        ? flow.send(answers, id, steps[act.of.step]!, act.of.round)
        : answers.send(id, numberRequest(act.request, n))
      if (sent) played.during.push(sent)
    }
  }
  await answers.settle()
  await world.runUntil(Math.max(world.now, from + scenario.length + scenario.recovery))
  await letSettle(world, scenario.length)
  // A crash or a jump of the clock may rightly have ended the session.
  for (const step of scenario.workload?.setup.filter(({ role }) => role === 'sign-in') ?? []) {
    flow.send(answers, 'last-0', step, 0)
    await answers.settle()
  }
  if (steps.length > 0) played.readBacks = await readBack(played.during, steps, flow, answers)
  await runFinalChecks(world, scenario, answers, played)
  const lastRound = Math.max(0, ...scenario.requests.map(({ of }) => of?.round ?? 0)) + 1
  for (const [i, step] of steps.entries()) {
    const sent = flow.send(answers, `last-${i + 1}`, step, lastRound)
    if (sent) played.after.push(sent)
    await answers.settle()
  }
  return played
}

/** Reads each acknowledged write back. A list that has several of them is read only once. */
async function readBack(during: SentRequest[], steps: Step[], flow: Flow, answers: SentRequests) {
  const reads = new Map<string, SentRequest>()
  const pairs: { write: SentRequest; read: SentRequest }[] = []
  for (const write of during.filter(succeeded)) {
    for (const { endpoint } of write.of?.step.readBy ?? []) {
      const step = steps.find((one) => one.endpoint === endpoint)
      const url = step && flow.fill(step, write.of!.round)?.request.url
      if (step === undefined || url === undefined) continue
      if (!reads.has(url)) reads.set(url, flow.send(answers, `read-${reads.size + 1}`, step, write.of!.round)!)
      await answers.settle()
      pairs.push({ write, read: reads.get(url)! })
    }
  }
  return pairs
}

/**
 * Checks the invariants, then sends each request once more, one after the other. Their effects on the services are not
 * judged.
 */
export async function runFinalChecks(
  world: World,
  scenario: Scenario,
  answers: SentRequests,
  played: Pick<ScenarioResult, 'during' | 'after' | 'probes'>,
): Promise<void> {
  for (const probe of scenario.invariants) {
    played.probes.push({ probe, sent: answers.send(`invariant-${played.probes.length + 1}`, probe.request) })
    await answers.settle()
  }
  const written = scenario.requests.filter(({ of }) => of === undefined).map(({ request }) => request)
  for (const request of dedupeRequests(written).slice(0, MAX_AGAIN)) {
    played.after.push(
      answers.send(
        `after-${played.after.length + 1}`,
        numberRequest(request, played.during.length + played.after.length + 1),
      ),
    )
    await answers.settle()
  }
}

/** Sorts actions by time. Faults come first at the same moment, so that a request sent right then is affected. */
function inOrder(requests: PlannedRequest[], injected: { at: Ns; command: WorldCommand }[]) {
  return [...injected, ...requests].sort((a, b) => a.at - b.at)
}
