import type {
  CronJob,
  Deployment,
  HorizontalPodAutoscaler,
  Job,
  ObjectMeta,
  ReplicaSet,
  StatefulSet,
} from '../../../../contract/kubernetes.ts'
import { getRevision } from '../../controllers/deployment-revisions.ts'
import type { Cluster } from '../../state.ts'
import { list } from '../../store.ts'
import { formatJobDuration } from '../output/columns.ts'
import { listRevisions } from '../revisions.ts'
import { formatLabels, formatSelector } from '../selector.ts'
import {
  conditionLines,
  controllerLines,
  formatDescribeDate,
  nameLines,
  optional,
  tagLines,
  type Lines,
} from './parts.ts'
import { templateLines } from './pod.ts'

export function deploymentLines(deployment: Deployment, c: Cluster): Lines {
  const { metadata, spec, status = {} } = deployment
  const { updatedReplicas = 0, replicas = 0, availableReplicas = 0, unavailableReplicas = 0 } = status
  const { rollingUpdate } = spec.strategy
  const sets = (latest: boolean): string =>
    listRevisions(c, deployment)
      .filter((set) => (getRevision(set) === getRevision(deployment)) === latest)
      .map((set) => `${set.metadata.name} (${set.status?.replicas ?? 0}/${set.spec.replicas} replicas created)`)
      .join(', ') || '<none>'
  return [
    ...nameLines(metadata),
    `CreationTimestamp:\t${formatDescribeDate(metadata.creationTimestamp)}`,
    ...tagLines(metadata),
    `Selector:\t${formatSelector(spec.selector)}`,
    `Replicas:\t${spec.replicas} desired | ${updatedReplicas} updated | ${replicas} total | ${availableReplicas} available | ${unavailableReplicas} unavailable`,
    `StrategyType:\t${spec.strategy.type}`,
    `MinReadySeconds:\t${spec.minReadySeconds ?? 0}`,
    ...optional(
      'RollingUpdateStrategy',
      rollingUpdate && `${rollingUpdate.maxUnavailable} max unavailable, ${rollingUpdate.maxSurge} max surge`,
    ),
    ...templateLines(spec.template),
    ...conditionLines(status.conditions, ['Type', 'Status', 'Reason']),
    `OldReplicaSets:\t${sets(false)}`,
    `NewReplicaSet:\t${sets(true)}`,
  ]
}

function podsStatus(c: Cluster, { uid }: ObjectMeta): string {
  const pods = list(c, 'Pod').filter((pod) => pod.metadata.ownerReferences?.[0]?.uid === uid)
  const count = (phase: string): number => pods.filter((pod) => (pod.status?.phase ?? 'Pending') === phase).length
  return `Pods Status:\t${count('Running')} Running / ${count('Pending')} Waiting / ${count('Succeeded')} Succeeded / ${count('Failed')} Failed`
}

export function replicaSetLines({ metadata, spec, status }: ReplicaSet, c: Cluster): Lines {
  return [
    ...nameLines(metadata),
    `Selector:\t${formatSelector(spec.selector)}`,
    ...tagLines(metadata),
    ...controllerLines(metadata),
    `Replicas:\t${status?.replicas ?? 0} current / ${spec.replicas} desired`,
    podsStatus(c, metadata),
    ...templateLines(spec.template),
  ]
}

export function statefulSetLines({ metadata, spec, status }: StatefulSet, c: Cluster): Lines {
  const claims = (spec.volumeClaimTemplates ?? []).flatMap(({ metadata: own, spec: claim }) => [
    `  Name:\t${own?.name}`,
    `  StorageClass:\t${claim?.storageClassName ?? ''}`,
    `  Labels:\t${formatLabels(own?.labels)}`,
    `  Annotations:\t${formatLabels(own?.annotations)}`,
    `  Capacity:\t${claim?.resources?.requests?.['storage'] ?? '<default>'}`,
    `  Access Modes:\t[${[claim?.accessModes ?? []].flat().join(' ')}]`,
  ])
  return [
    ...nameLines(metadata),
    `CreationTimestamp:\t${formatDescribeDate(metadata.creationTimestamp)}`,
    `Selector:\t${formatSelector(spec.selector)}`,
    ...tagLines(metadata),
    `Replicas:\t${spec.replicas} desired | ${status?.replicas ?? 0} total`,
    `Update Strategy:\t${spec.updateStrategy.type}`,
    ...optional('  Partition', spec.updateStrategy.rollingUpdate?.partition),
    podsStatus(c, metadata),
    ...templateLines(spec.template),
    ...(claims.length > 0 ? ['Volume Claims:', ...claims] : ['Volume Claims:\t<none>']),
  ]
}

export function cronJobLines({ metadata, spec, status = {} }: CronJob): Lines {
  const { parallelism = '<unset>', completions = '<unset>', activeDeadlineSeconds, template } = spec.jobTemplate.spec
  const deadline = spec.startingDeadlineSeconds
  return [
    ...nameLines(metadata),
    ...tagLines(metadata),
    `Schedule:\t${spec.schedule}`,
    `Concurrency Policy:\t${spec.concurrencyPolicy}`,
    `Suspend:\t${spec.suspend ? 'True' : 'False'}`,
    `Successful Job History Limit:\t${spec.successfulJobsHistoryLimit}`,
    `Failed Job History Limit:\t${spec.failedJobsHistoryLimit}`,
    `Starting Deadline Seconds:\t${deadline === undefined ? '<unset>' : `${deadline}s`}`,
    'Selector:\t<unset>',
    `Parallelism:\t${parallelism}`,
    `Completions:\t${completions}`,
    ...optional('Active Deadline Seconds', activeDeadlineSeconds && `${activeDeadlineSeconds}s`),
    ...templateLines(template),
    `Last Schedule Time:\t${status.lastScheduleTime ? formatDescribeDate(status.lastScheduleTime) : '<unset>'}`,
    `Active Jobs:\t${status.active?.map(({ name }) => name).join(', ') ?? '<none>'}`,
  ]
}

export function jobLines(job: Job, c: Cluster): Lines {
  const { metadata, spec, status = {} } = job
  const { startTime, completionTime, active = 0, ready = 0, succeeded = 0, failed = 0 } = status
  return [
    ...nameLines(metadata),
    `Selector:\t${formatSelector(spec.selector)}`,
    ...tagLines(metadata),
    ...controllerLines(metadata),
    `Parallelism:\t${spec.parallelism}`,
    `Completions:\t${spec.completions ?? '<unset>'}`,
    'Completion Mode:\tNonIndexed',
    'Suspend:\tfalse',
    `Backoff Limit:\t${spec.backoffLimit}`,
    ...optional('TTL Seconds After Finished', spec.ttlSecondsAfterFinished),
    ...optional('Start Time', startTime && formatDescribeDate(startTime)),
    ...optional('Completed At', completionTime && formatDescribeDate(completionTime)),
    ...optional('Duration', completionTime && formatJobDuration(c, job)),
    ...optional('Active Deadline Seconds', spec.activeDeadlineSeconds && `${spec.activeDeadlineSeconds}s`),
    `Pods Statuses:\t${active} Active (${ready} Ready) / ${succeeded} Succeeded / ${failed} Failed`,
    ...templateLines(spec.template),
  ]
}

export function autoscalerLines({ metadata, spec, status }: HorizontalPodAutoscaler): Lines {
  const metrics = spec.metrics.map(({ resource: { name, target } }, index) => {
    const { averageValue, averageUtilization } = status?.currentMetrics?.[index]?.resource?.current ?? {}
    if (target.averageValue !== undefined)
      return `  resource ${name} on pods:\t${averageValue ?? '<unknown>'} / ${target.averageValue}`
    const current = averageUtilization === undefined ? '<unknown>' : `${averageUtilization}% (${averageValue})`
    return `  resource ${name} on pods  (as a percentage of request):\t${current} / ${target.averageUtilization}%`
  })
  return [
    ...nameLines(metadata),
    ...tagLines(metadata),
    `CreationTimestamp:\t${formatDescribeDate(metadata.creationTimestamp)}`,
    `Reference:\tDeployment/${spec.scaleTargetRef.name}`,
    'Metrics:\t( current / target )',
    ...metrics,
    `Min replicas:\t${spec.minReplicas}`,
    `Max replicas:\t${spec.maxReplicas}`,
    `Deployment pods:\t${status?.currentReplicas ?? 0} current / ${status?.desiredReplicas ?? 0} desired`,
    ...conditionLines(status?.conditions, ['Type', 'Status', 'Reason', 'Message']),
  ]
}
