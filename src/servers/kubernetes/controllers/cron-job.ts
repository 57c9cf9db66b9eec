import type { CronJob, Job, Labels } from '../../../contract/kubernetes.ts'
import { nextRun, readSchedule, type Schedule } from '../../../lab/kubernetes/cron-schedule.ts'
import { httpDate, isoSecond } from '../../../lib/calendar.ts'
import { MS } from '../../../lib/time.ts'
import { create, remove } from '../api-server.ts'
import { requeueAt, type Cluster } from '../state.ts'
import { get, list, recordEvent, recordOnce } from '../store.ts'
import { findCondition } from './conditions.ts'
import { ownedBy, setStatus } from './objects.ts'

/** [KU14] Creates Jobs by a schedule. Source: pkg/controller/cronjob/cronjob_controllerv2.go and utils.go */

const FROM = 'cronjob-controller'

type Status = NonNullable<CronJob['status']>

const endOf = ({ status }: Job): string | undefined =>
  (findCondition(status, 'Complete') ?? findCondition(status, 'Failed'))?.type

export function createJobFrom(c: Cluster, cronJob: CronJob, name: string, annotations: Labels): Job {
  const { metadata, spec } = cronJob.spec.jobTemplate
  const own = { ...metadata, name, annotations: { ...metadata?.annotations, ...annotations } }
  const job = create(c, { apiVersion: 'batch/v1', kind: 'Job', metadata: own, spec } as Job)
  job.metadata.ownerReferences = ownedBy(cronJob)
  return job
}

export function syncCronJob(c: Cluster, cronJob: CronJob): void {
  const jobs = list(c, 'Job').filter(({ metadata }) => metadata.ownerReferences?.[0]?.uid === cronJob.metadata.uid)
  const status: Status = { ...cronJob.status }
  status.active = (status.active ?? []).filter(({ name, uid }) => {
    const job = jobs.find(({ metadata }) => metadata.uid === uid)
    if (!job) report(c, cronJob, 'MissingJob', `Active job went missing: ${name}`)
    else if (endOf(job)) report(c, cronJob, 'SawCompletedJob', `Saw completed job: ${name}, condition: ${endOf(job)}`)
    return job && !endOf(job)
  })
  for (const { status: { completionTime = '' } = {} } of jobs)
    if (completionTime > (status.lastSuccessfulTime ?? '')) status.lastSuccessfulTime = completionTime
  const { successfulJobsHistoryLimit: Complete, failedJobsHistoryLimit: Failed, suspend } = cronJob.spec
  for (const [end, limit] of Object.entries({ Complete, Failed })) {
    const ended = jobs.filter((job) => endOf(job) === end)
    for (const { metadata } of ended.slice(0, Math.max(0, ended.length - limit))) deleteJob(c, cronJob, metadata.name)
  }
  if (!suspend) startIfDue(c, cronJob, status)
  if (status.active.length === 0) delete status.active
  setStatus(c, cronJob, status)
}

const report = (c: Cluster, cronJob: CronJob, reason: string, message: string): void =>
  recordEvent(c, cronJob, FROM, 'Normal', reason, message)

function deleteJob(c: Cluster, cronJob: CronJob, name: string): void {
  remove(c, 'Job', name)
  report(c, cronJob, 'SuccessfulDelete', `Deleted job ${name}`)
}

/** Of the times that have passed since the last run, only the latest counts. Times are in ms since 1970. */
function startIfDue(c: Cluster, cronJob: CronJob, status: Status): void {
  const { metadata, spec } = cronJob
  const now = c.host.epoch + c.host.now / MS
  const schedule = readSchedule(spec.schedule) as Schedule
  let due: number | undefined
  let next = nextRun(schedule, Date.parse(status.lastScheduleTime ?? metadata.creationTimestamp!), spec.timeZone)
  for (; next <= now; next = nextRun(schedule, next, spec.timeZone)) due = next
  // A date that is months away lies beyond the virtual clock.
  if (Number.isSafeInteger((next - c.host.epoch) * MS)) requeueAt(c, (next - c.host.epoch) * MS)
  if (due === undefined) return
  if (now > due + (spec.startingDeadlineSeconds ?? Infinity) * 1000) {
    const time = httpDate(due).replace('GMT', '+0000')
    return recordOnce(c, cronJob, FROM, 'Warning', 'MissSchedule', `Missed scheduled time to start a job: ${time}`)
  }
  const name = `${metadata.name}-${Math.floor(due / 60_000)}`
  if (get(c, 'Job', name)) return
  if (spec.concurrencyPolicy === 'Forbid' && status.active!.length > 0) {
    const message = 'Not starting job because prior execution is running and concurrency policy is Forbid'
    return recordOnce(c, cronJob, FROM, 'Normal', 'JobAlreadyActive', message)
  }
  if (spec.concurrencyPolicy === 'Replace') for (const old of status.active!.splice(0)) deleteJob(c, cronJob, old.name)
  status.lastScheduleTime = isoSecond(due)
  const job = createJobFrom(c, cronJob, name, { 'batch.kubernetes.io/cronjob-scheduled-timestamp': isoSecond(due) })
  status.active!.push({ apiVersion: job.apiVersion, kind: 'Job', name, namespace: 'default', uid: job.metadata.uid! })
  report(c, cronJob, 'SuccessfulCreate', `Created job ${name}`)
}
