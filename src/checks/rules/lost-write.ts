import { hasProgram } from '../../contract/lab.ts'
import type { Trial } from '../../contract/swarm.ts'
import { MS, SECOND } from '../../lib/time.ts'
import { formatRequestLabel } from '../search/finding-text.ts'
import { getResponseStatus, succeeded } from '../scenario/sent-requests.ts'
import { sliceTrialEvents, ofKind, type TrialRunner, type Run } from './trial-runner.ts'
import { claimRecords, countMatchingEffects, extractSideEffects, compareReadsAfterWrite } from './effects.ts'
import { extractJobs } from './messages.ts'
import { createCrashInjection, DISK, duringFault, getFaultedLink, OUTAGE, Plan } from './plan.ts'
import type { Aim, RuleViolation, Rule } from './rule.ts'
import type { Action, Link } from './action.ts'
import { interleaveLists, linkName, type Survey } from './survey.ts'

/** The time in which a retry, a relay or a consumer can catch up. */
const CATCH_UP = 90 * SECOND
/** Keeps a commit on its way until well after a response that was sent with it has arrived. In ms. */
const LATENCY = 50

/** [E35] A write that was acknowledged is not lost. */
export const lostWrite: Rule = {
  name: 'lost-write',

  aims: (survey, runner) =>
    interleaveLists([
      crashes(survey, runner),
      lateCommits(survey, runner),
      ...survey.links.map((link) =>
        link.actions.flatMap((action) => aimAtWrite(linkName(link), action, duringFault(action, link), runner)),
      ),
      // If a caller hides another service's error, the aim at their link shows that.
      survey.points
        .filter(({ service, action }) => !action.links.some(({ to }) => to === service))
        .flatMap(({ service, spec, action }) =>
          aimAtWrite(`${service} disk`, action, duringFault(action, { to: service }, spec), runner),
        ),
    ]),

  async judge(run, runner) {
    const write = run.trial.requests.findLastIndex(({ request }) => request.method !== 'GET')
    const sent = run.sent[write]
    if (!sent || !succeeded(sent)) return null
    const control = await runner.control(run)
    // Another status, such as 202 instead of 201, promises something else.
    if (!control.sent[write] || getResponseStatus(control.sent[write]) !== getResponseStatus(sent)) return null
    return unread(write, run, control) ?? unsent(write, run, control)
  },
}

/** Looks for the effect of a write that is acknowledged despite the plan's fault. */
function aimAtWrite(subject: string, action: Action, plan: Plan, runner: TrialRunner): Aim[] {
  if (!action.isWrite || (action.reads.length === 0 && extractJobs(action.events).length === 0)) return []
  const trial = async () => {
    const sent = (await runner.run(plan.trial(0))).sent.at(-1)
    return sent && succeeded(sent) ? readBack(plan, action) : null
  }
  return [{ subject, trial }]
}

function readBack(plan: Plan, { reads }: Action) {
  plan.wait(CATCH_UP)
  for (const read of reads) plan.send(read)
  return plan.trial(reads.length > 0 ? 0 : CATCH_UP)
}

/** Kills each service that has handled a write without passing it on. A restart is slow, so two writes must do. */
function crashes({ actions, run }: Survey, { lab, scenario }: TrialRunner): Aim[] {
  return lab.services
    .filter((service) => hasProgram(service) && (scenario.crash?.includes(service.name) ?? true))
    .flatMap(({ name, workload }) =>
      actions
        .filter(({ reads, links }) => reads.length > 0 && !links.some(({ from }) => from === name))
        .filter(({ events }) =>
          ofKind(events, 'http.request').some((one) => one.method !== 'GET' && run.serviceOf(one.to) === name),
        )
        .slice(0, 2)
        .map((action) => {
          const plan = new Plan().prepare(action).send(action)
          return {
            subject: name,
            trial: () => readBack(plan.add([createCrashInjection(name, 0, Boolean(workload))]), action),
          }
        }),
    )
}

/** Cuts the link to a database between a response and the commit that follows it. */
function lateCommits({ links, run }: Survey, runner: TrialRunner): Aim[] {
  return links.flatMap((link) =>
    link.actions
      .filter(({ reads, events }) => reads.length > 0 && listCommits(link, { ...run, events }).length > 0)
      .map((action) => ({ subject: `${linkName(link)} commit`, trial: () => cutAfterResponse(action, link, runner) })),
  )
}

const listCommits = ({ from, to }: Link, run: Run) =>
  extractSideEffects(run).flatMap(({ service, event }) =>
    service === from && event.kind === 'db.statement' && run.serviceOf(event.process) === to ? [event] : [],
  )

async function cutAfterResponse(action: Action, link: Link, runner: TrialRunner): Promise<Trial | null> {
  const slow = { type: 'latency', latency: LATENCY, direction: 'upstream' } as const
  const plan = new Plan()
    .prepare(action)
    .inject(slow, link, OUTAGE + action.takes)
    .send(action)
  const watched = await runner.run(plan.trial(0))
  const response = watched.sent.at(-1)?.outcome
  if (!response || !listCommits(link, watched).some(({ t }) => t > response.t + MS)) return null
  return readBack(plan.inject({ type: 'down' }, link, OUTAGE, response.t - watched.from + MS), action)
}

function unread(write: number, run: Run, control: Run): RuleViolation | null {
  const lost = compareReadsAfterWrite(write, run, control).find(({ times, expected }) => times < expected)
  if (!lost) return null
  const { request } = lost
  const { from, to } = getFaultedLink(run.trial)
  const isCrash = run.trial.faults[0]?.kind === 'crash'
  const sent = run.sent[write]!
  const accepted = `${formatRequestLabel(sent)} gets status ${getResponseStatus(sent)}`
  const isCutLater = run.from + run.trial.faults.at(-1)!.at > sent.outcome!.t
  const [fix, what] = isCrash
    ? (['in-memory', `, but its data is lost when ${to} is killed and restarted`] as const)
    : isCutLater
      ? (['late-commit', ` before its commit, so its data is lost if ${to} then becomes unavailable`] as const)
      : (['swallowed', ` while ${to} is unavailable, but its data is lost`] as const)
  return {
    title: accepted + what,
    fix,
    event: run.sent[request]!.outcome!,
    request,
    write,
    clue: isCrash
      ? { service: to, request: write, line: 'handler' }
      : { service: from, request: write, line: 'raised' },
    claim: { response: claimRecords(write, lost, 'least', control) },
  }
}

function unsent(write: number, run: Run, control: Run): RuleViolation | null {
  const { from, to } = getFaultedLink(run.trial)
  const [effects, usual] = [extractSideEffects(run), extractSideEffects(control)]
  const job = extractJobs(sliceTrialEvents(control, write)).find(({ produce }) => {
    const effect = usual.find(({ event }) => event === produce)
    return (
      effect?.service === from &&
      (to === DISK || produce.process === to) &&
      countMatchingEffects(effects, effect) < countMatchingEffects(usual, effect)
    )
  })
  // A service that does something else instead may have a fallback.
  if (!job || effects.some((effect) => countMatchingEffects(usual, effect) === 0)) return null
  const consumer = control.serviceOf(job.delivery.to)
  const sent = run.sent[write]!
  const { channel, process: broker } = job.produce
  const expected = ofKind(control.events, 'bus.produce').filter(
    (one) => one.process === broker && one.channel === channel,
  )
  return {
    title: `${formatRequestLabel(sent)} gets status ${getResponseStatus(sent)} while ${to} is unavailable, but ${job.name} for ${consumer} is never sent`,
    fix: 'swallowed',
    event: sent.outcome!,
    write,
    clue: { service: from, request: write, line: 'raised' },
    claim: {
      lab: {
        kind: 'done',
        work: { kind: 'message', broker, channel },
        bound: 'least',
        count: expected.length,
        meaning: 'a message was lost',
      },
    },
  }
}
