import type { LabEvent } from '../../contract/events.ts'
import type { Injected, Trial } from '../../contract/swarm.ts'
import { MS, SECOND } from '../../lib/time.ts'
import type { LabClaim, Work } from '../generate/lab-claims.ts'
import { escapePattern } from '../generate/python.ts'
import { formatRequestLabel } from '../search/finding-text.ts'
import { succeeded } from '../scenario/sent-requests.ts'
import { sliceTrialEvents, ofKind, type TrialRunner, type Run } from './trial-runner.ts'
import { countMatchingEffects, extractSideEffects } from './effects.ts'
import { findJobFunction, extractJobs, findJobSuccess, SUCCESSFUL_RESULT, type Job } from './messages.ts'
import { createCrashInjection, Plan } from './plan.ts'
import type { Rule } from './rule.ts'
import type { Action } from './action.ts'

/** The longest task that is followed to its end. */
const MAX_TASK_NS = 65 * SECOND
/** Longer than Kafka's session timeout, and than the 100 s between two of Celery's looks for abandoned tasks. */
const CATCH_UP = 120 * SECOND
/** Stretches a task that takes no time, so that a crash can come in the middle of it. In ms. */
const LATENCY = 100
/** On Redis, Celery and RQ take up an abandoned task only after a time limit, which is often hours. In ms. */
const TWO_DAYS = 48 * 3_600_000

/** What differs between two lines that report the same work. */
const NUMBERS = /[\da-f-]{8,}|\d+/g

/** [E36] A task that was accepted is done, even if its worker is killed. */
export const lostTask: Rule = {
  name: 'lost-task',

  aims: ({ actions, run }, runner) =>
    actions.flatMap((action) =>
      extractJobs(action.events).flatMap(({ delivery }, nth) => {
        const worker = run.serviceOf(delivery.to)
        if (runner.scenario.crash?.includes(worker) === false || nth > 1) return []
        return [{ subject: worker, trial: () => killedAtWork(action, nth, worker, runner) }]
      }),
    ),

  async judge(run, runner) {
    const write = run.sent.length - 1
    const sent = run.sent[write]
    const crash = run.trial.faults.find((fault) => fault.kind === 'crash')
    const exit = ofKind(run.events, 'process.exit').find(({ cause }) => cause === 'crash')
    if (!sent || !succeeded(sent) || !crash || !exit) return null
    const worker = run.serviceOf(exit.process)
    // Nothing can be said of a worker that has not come back.
    if (!run.running.some((process) => run.serviceOf(process) === worker)) return null
    const jobs = extractJobs(sliceTrialEvents(run, write))
    const spared = await untilDone({ ...run.trial, faults: run.trial.faults.filter(isLatency) }, runner)
    const usual = extractJobs(sliceTrialEvents(spared, write))
    for (const [nth, job] of jobs.entries()) {
      const end = usual[nth] && endOf(usual[nth], spared)
      if (!end || job.delivery.to !== exit.process || job.delivery.seq > exit.seq) continue
      if (isDeliveredAgain(job, run) || findJobSuccess(job, run.events)) continue
      if (end.what !== undefined && tracesOf(job, run).some(({ what }) => what === end.what)) continue
      return {
        title: `${formatRequestLabel(sent)} is accepted, but ${job.name} is never finished if ${worker} is killed while working on it`,
        fix: job.kind === 'message' ? 'early-ack' : job.kind,
        event: job.delivery,
        write,
        clue: { service: worker, request: write, line: 'task', task: findJobFunction(job, run.events) },
        claim: { lab: claimFinished(job, end.event, spared) },
      }
    }
    return null
  },
}

const isLatency = (fault: Injected): boolean => fault.kind === 'fault' && fault.command.spec.type === 'latency'

/** Runs a trial until the jobs of its last request have ended. An idle worker is slow to simulate, so it tries briefly first. */
async function untilDone(trial: Trial, runner: TrialRunner): Promise<Run> {
  const brief = await runner.run({ ...trial, rest: 3 * SECOND })
  const isDone = extractJobs(sliceTrialEvents(brief, brief.sent.length - 1)).every((job) =>
    findJobSuccess(job, brief.events),
  )
  return isDone ? brief : runner.run({ ...trial, rest: MAX_TASK_NS })
}

/** Watches the task once, and then kills its worker shortly before the end. */
async function killedAtWork(action: Action, nth: number, worker: string, runner: TrialRunner): Promise<Trial | null> {
  for (const isSlowed of [false, true]) {
    const plan = new Plan().prepare(action)
    if (isSlowed) plan.inject({ type: 'latency', latency: LATENCY }, { from: worker }, 10 * SECOND)
    const watched = await untilDone(plan.send(action).trial(0), runner)
    const job = extractJobs(sliceTrialEvents(watched, watched.sent.length - 1))[nth]
    const end = job && endOf(job, watched)
    if (!job || !end) return null
    const takes = end.event.t - job.delivery.t
    if (!isSlowed && takes < SECOND / 2) continue
    // What the worker has sent arrives even after its death.
    const moment = isSlowed ? end.event.t - 1.5 * LATENCY * MS : job.delivery.t + takes / 2
    if (moment <= job.delivery.t) return null
    const at = Math.round((moment - watched.from) / MS) * MS
    const crash = createCrashInjection(
      job.delivery.to,
      at,
      runner.lab.services.some(({ name, workload }) => name === worker && workload),
    )
    const faults = [...watched.trial.faults, crash]
    if (job.kind !== 'message' && job.produce.system === 'redis') faults.push(muchLater(worker, at))
    return { ...watched.trial, faults, rest: CATCH_UP + takes }
  }
  return null
}

/** It comes with the crash, because a worker looks for abandoned tasks as soon as it starts. */
function muchLater(to: string, at: number): Injected {
  const id = 'much-later'
  const spec = { type: 'clock_jump', offset: TWO_DAYS } as const
  return { at, kind: 'fault', id, command: { type: 'arm', id, spec, scope: { to, duration: 1000 } } }
}

/** The last sign of a job's work. `what` is missing if Celery or RQ reports the end. */
function endOf(job: Job, run: Run): { event: LabEvent; what?: string } | undefined {
  const success = findJobSuccess(job, run.events)
  if (success) return { event: success }
  const traces = tracesOf(job, run)
  // What a worker does time and again is not done for this job.
  const once = traces.filter(({ what }) => traces.filter((other) => other.what === what).length === 1)
  return once.findLast(({ event }) => event.kind !== 'stdout' && event.kind !== 'stderr') ?? once.at(-1)
}

/** The claim that the last sign of a job's work is seen as often as in the run in which its worker is spared. */
function claimFinished({ kind, name, delivery }: Job, end: LabEvent, spared: Run): LabClaim {
  const claim = (work: Work, count: number): LabClaim => ({
    kind: 'done',
    work,
    bound: 'least',
    count,
    meaning: `the work on ${name} was never finished`,
  })
  const service = spared.serviceOf(delivery.to)
  if (end.kind === 'stdout' || end.kind === 'stderr') {
    const line = end.text.trim().split('\n')[0]!.split(NUMBERS).map(escapePattern).join('.*')
    const pattern = { celery: 'succeeded in', rq: 'Job OK', message: line }[kind]
    const printed = ofKind(spared.events, 'stdout', 'stderr').filter(
      ({ process }) => spared.serviceOf(process) === service,
    )
    const count = printed.filter(({ text }) => new RegExp(pattern).test(text)).length
    return count > 0
      ? claim({ kind: 'output', service, pattern }, count)
      : claim({ kind: 'output', service, pattern: line }, 1)
  }
  if (end.kind === 'bus.produce' && kind !== 'message' && SUCCESSFUL_RESULT.test(end.body.text)) {
    const results = ofKind(spared.events, 'bus.produce').filter(({ body }) => SUCCESSFUL_RESULT.test(body.text))
    return claim({ kind: 'result', broker: end.process, pattern: SUCCESSFUL_RESULT.source }, results.length)
  }
  const effects = extractSideEffects(spared)
  const effect = effects.findLast(({ event }) => event === end)!
  return claim(effect.work, countMatchingEffects(effects, effect))
}

/** What a worker has done and printed since it got a job. */
function tracesOf({ delivery }: Job, run: Run): { event: LabEvent; what: string }[] {
  const worker = run.serviceOf(delivery.to)
  const printed = ofKind(run.events, 'stdout', 'stderr')
    .filter(({ process }) => run.serviceOf(process) === worker)
    .map((event) => ({ event, what: event.text.replaceAll(NUMBERS, '') }))
  return [...extractSideEffects(run).filter(({ service }) => service === worker), ...printed]
    .filter(({ event }) => event.seq > delivery.seq)
    .sort((a, b) => a.event.seq - b.event.seq)
}

function isDeliveredAgain({ id, produce, delivery }: Job, { events }: Run): boolean {
  const isSame = (one: typeof delivery) =>
    one.process === produce.process && one.message === produce.message && one.queue === delivery.queue
  const later = events.filter(({ seq }) => seq > delivery.seq)
  return (
    ofKind(later, 'bus.deliver').some(isSame) ||
    extractJobs(later).some((job) => job.id === id && job.delivery.t > delivery.t + SECOND / 2)
  )
}
