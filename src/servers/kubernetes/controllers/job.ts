import type { Condition, Job, Pod } from '../../../contract/kubernetes.ts'
import { type Ns, SECOND } from '../../../lib/time.ts'
import { remove } from '../api-server.ts'
import { type Cluster, getComponentState, requeueAt, toVirtualTime, timestamp } from '../state.ts'
import { get, recordEvent } from '../store.ts'
import { findCondition } from './conditions.ts'
import { claim, nonZero, setStatus, sum } from './objects.ts'
import { createPods, deletePods, hasEnded, sortForDeletion, isActive, isReady } from './pods.ts'

/** Runs pods until enough have succeeded. Source: pkg/controller/job/job_controller.go and backoff_utils.go */

const FIRST_BACK_OFF = 10 * SECOND
const MAX_BACK_OFF = 600 * SECOND

/** What has become of a Job's pods. It outlives them. */
interface Tally {
  /** The names of the pods whose end has yet to be counted. */
  active: Set<string>
  succeeded: number
  failed: number
  failuresInARow: number
  lastFailure: Ns
}

const tallies = (c: Cluster): Map<string, Tally> => getComponentState(c, 'jobs', () => new Map())

export function syncJob(c: Cluster, job: Job): void {
  const { uid = '' } = job.metadata
  const finished = findCondition(job.status, 'Complete') ?? findCondition(job.status, 'Failed')
  if (finished) {
    tallies(c).delete(uid)
    return expire(c, job, finished)
  }
  const tally = tallies(c).get(uid) ?? {
    active: new Set(),
    succeeded: 0,
    failed: 0,
    failuresInARow: 0,
    lastFailure: 0,
  }
  tallies(c).set(uid, tally)
  const pods = claim(c, job, 'Pod')
  count(c, tally, pods)

  const startTime = job.status?.startTime ?? timestamp(c)
  const outcome = job.status?.conditions?.[0] ?? decide(c, job, tally, pods, toVirtualTime(c, startTime))
  if (outcome) deletePods(c, job, pods.filter(isActive))
  else pods.push(...managePods(c, job, tally, pods.filter(isActive)))
  count(c, tally, pods)

  const active = pods.filter(isActive)
  const status: Job['status'] = {
    startTime,
    ...nonZero({ active: active.length, succeeded: tally.succeeded, failed: tally.failed }),
    ready: active.filter(isReady).length,
    ...(outcome && { conditions: [outcome] }),
  }
  // The final condition waits for the pods that are still terminating.
  if (outcome && pods.every(hasEnded)) {
    const failed = outcome.type === 'FailureTarget'
    status.conditions!.push({ ...outcome, type: failed ? 'Failed' : 'Complete', lastTransitionTime: timestamp(c) })
    if (failed) recordEvent(c, job, 'job-controller', 'Warning', outcome.reason!, outcome.message!)
    else {
      status.completionTime = timestamp(c)
      recordEvent(c, job, 'job-controller', 'Normal', 'Completed', 'Job completed')
    }
  }
  setStatus(c, job, status)
}

/** A pod that is deleted before it has succeeded counts as failed, even if it has already gone. */
function count(c: Cluster, tally: Tally, pods: Pod[]): void {
  const active = new Set(pods.filter(isActive).map(({ metadata }) => metadata.name))
  for (const name of tally.active) {
    if (active.has(name)) continue
    if (get(c, 'Pod', name)?.status?.phase === 'Succeeded') {
      tally.succeeded++
      tally.failuresInARow = 0
    } else {
      tally.failed++
      tally.failuresInARow++
      tally.lastFailure = toVirtualTime(c, timestamp(c))
    }
  }
  tally.active = active
}

/** The Job's first condition, once its outcome is certain. */
function decide(c: Cluster, { spec }: Job, tally: Tally, pods: Pod[], start: Ns): Condition | undefined {
  const outcome = (type: string, reason: string, message: string): Condition => ({
    type,
    status: 'True',
    reason,
    message,
    lastTransitionTime: timestamp(c),
  })
  const containers = pods
    .filter((pod) => !hasEnded(pod))
    .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
  const restarts = spec.template.spec.restartPolicy === 'OnFailure' ? sum(containers, (one) => one.restartCount) : 0
  if (tally.failed > spec.backoffLimit || restarts >= Math.max(1, spec.backoffLimit))
    return outcome('FailureTarget', 'BackoffLimitExceeded', 'Job has reached the specified backoff limit')

  const deadline = start + (spec.activeDeadlineSeconds ?? Infinity) * SECOND
  if (c.host.now >= deadline)
    return outcome('FailureTarget', 'DeadlineExceeded', 'Job was active longer than specified deadline')
  if (tally.succeeded >= (spec.completions ?? 1) && !pods.some(isActive))
    return outcome('SuccessCriteriaMet', 'CompletionsReached', 'Reached expected number of succeeded pods')
  if (deadline < Infinity) requeueAt(c, deadline)
  return undefined
}

/** Returns the pods that it has created. */
function managePods(c: Cluster, job: Job, tally: Tally, active: Pod[]): Pod[] {
  const { completions, parallelism } = job.spec
  // Without `completions`, the pods share one queue of work, and the first success says that it is empty.
  const needed =
    completions === undefined ? (tally.succeeded > 0 ? active.length : Infinity) : completions - tally.succeeded
  const missing = Math.min(parallelism, Math.max(0, needed)) - active.length
  if (missing <= 0) {
    const excess = sortForDeletion(c, active).slice(0, -missing)
    for (const { metadata } of excess) tally.active.delete(metadata.name)
    deletePods(c, job, excess)
    return []
  }
  const retry = tally.lastFailure + Math.min(MAX_BACK_OFF, FIRST_BACK_OFF * 2 ** (tally.failuresInARow - 1))
  if (tally.failuresInARow === 0 || c.host.now >= retry) return createPods(c, job, missing)
  requeueAt(c, retry)
  return []
}

/** Source: pkg/controller/ttlafterfinished/ttlafterfinished_controller.go */
function expire(c: Cluster, { metadata, spec }: Job, finished: Condition): void {
  if (spec.ttlSecondsAfterFinished === undefined) return
  const expiry = toVirtualTime(c, finished.lastTransitionTime!) + spec.ttlSecondsAfterFinished * SECOND
  if (c.host.now >= expiry) remove(c, 'Job', metadata.name)
  else requeueAt(c, expiry)
}
