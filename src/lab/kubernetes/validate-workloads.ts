import {
  matchesLabelSelector,
  type CronJob,
  type Deployment,
  type IntOrString,
  type Job,
  type LabelSelector,
  type ReplicaSet,
  type StatefulSet,
} from '../../contract/kubernetes.ts'
import { isTimeZone } from '../../lib/time-zone.ts'
import { readSchedule } from './cron-schedule.ts'
import { forbidden, invalid, nonNegative, oneOf, required, when, withHelp, type FieldError } from './field-errors.ts'
import { validateFormat, percentage, validateLabels, validateSelector } from './name-formats.ts'
import { buildStatefulPodTemplate } from './stateful-set.ts'
import { validateTemplate } from './validate-pod.ts'

/** In the order and the words of kubernetes/kubernetes, pkg/apis/{apps,batch}/validation/validation.go. */

const MISMATCH = '`selector` does not match template `labels`'

export function validateReplicas({ kind, spec }: Deployment | ReplicaSet | StatefulSet): FieldError[] {
  const { selector, template } = spec
  const wrongSelector = selector ? validateSelector('spec.selector', selector) : []
  const isEmpty = selector && Object.keys(selector.matchLabels ?? {}).length === 0 && !selector.matchExpressions?.length
  const labels = template.metadata?.labels
  return [
    nonNegative('spec.replicas', spec.replicas),
    when(
      !selector,
      withHelp("Add `selector: {matchLabels: ...}` with the labels of the pod's template.", required('spec.selector')),
    ),
    wrongSelector,
    when(
      isEmpty,
      invalid(
        'spec.selector',
        {},
        `empty selector is invalid for ${kind === 'StatefulSet' ? 'statefulset' : 'deployment'}`,
      ),
    ),
    wrongSelector.length > 0
      ? invalid('spec.selector', asInGo(selector), 'invalid label selector')
      : [
          ...when(
            !selector || !matchesLabelSelector(selector, labels),
            withHelp(
              'Give the template every label that the selector asks for.',
              invalid('spec.template.metadata.labels', labels, MISMATCH),
            ),
          ),
          ...validateTemplate('spec.template', template),
          ...oneOf('spec.template.spec.restartPolicy', template.spec.restartPolicy, ['Always']),
        ],
  ].flat()
}

const asInGo = ({ matchLabels, matchExpressions }: LabelSelector): object => ({
  matchLabels,
  matchExpressions: matchExpressions?.map(({ key, operator, values }) => ({
    key: key ?? '',
    operator: operator ?? '',
    values: values?.length ? values : undefined,
  })),
})

export function validateDeployment(deployment: Deployment): FieldError[] {
  const { strategy, minReadySeconds = 0, revisionHistoryLimit, progressDeadlineSeconds: deadline } = deployment.spec
  return [
    validateReplicas(deployment),
    validateStrategy(strategy),
    nonNegative('spec.minReadySeconds', minReadySeconds),
    nonNegative('spec.revisionHistoryLimit', revisionHistoryLimit),
    nonNegative('spec.progressDeadlineSeconds', deadline),
    when(
      deadline <= minReadySeconds,
      invalid('spec.progressDeadlineSeconds', deadline, 'must be greater than minReadySeconds'),
    ),
  ].flat()
}

function validateStrategy({ type, rollingUpdate }: Deployment['spec']['strategy']): FieldError[] {
  const field = 'spec.strategy.rollingUpdate'
  if (type === 'Recreate')
    return when(rollingUpdate, forbidden(field, "may not be specified when strategy `type` is 'Recreate'"))
  if (type !== 'RollingUpdate') {
    const value = JSON.stringify({
      Type: type,
      RollingUpdate: rollingUpdate
        ? { MaxUnavailable: rollingUpdate.maxUnavailable ?? 0, MaxSurge: rollingUpdate.maxSurge ?? 0 }
        : null,
    })
    return [
      { field: 'spec.strategy', message: `Unsupported value: ${value}: supported values: "Recreate", "RollingUpdate"` },
    ]
  }
  const { maxSurge, maxUnavailable } = rollingUpdate!
  const amount = (value: IntOrString): number => Number(String(value).replace(/%$/, '')) || 0
  const validateAmount = (at: string, value: IntOrString): FieldError[] =>
    typeof value === 'string' ? validateFormat(at, value, percentage) : nonNegative(at, value)
  const unavailable = (detail: string): FieldError[] => invalid(`${field}.maxUnavailable`, maxUnavailable, detail)
  return [
    validateAmount(`${field}.maxUnavailable`, maxUnavailable),
    validateAmount(`${field}.maxSurge`, maxSurge),
    when(amount(maxUnavailable) === 0 && amount(maxSurge) === 0, unavailable('may not be 0 when `maxSurge` is 0')),
    when(
      String(maxUnavailable).endsWith('%') && amount(maxUnavailable) > 100,
      unavailable('must not be greater than 100%'),
    ),
  ].flat()
}

export function validateStatefulSet(set: StatefulSet): FieldError[] {
  const { podManagementPolicy: policy, updateStrategy: strategy, minReadySeconds } = set.spec
  return [
    when(
      !['OrderedReady', 'Parallel'].includes(policy),
      invalid('spec.podManagementPolicy', policy, "must be 'OrderedReady' or 'Parallel'"),
    ),
    when(
      !['RollingUpdate', 'OnDelete'].includes(strategy.type),
      invalid(
        'spec.updateStrategy',
        { Type: strategy.type, RollingUpdate: null },
        "must be 'RollingUpdate' or 'OnDelete'",
      ),
    ),
    nonNegative('spec.updateStrategy.rollingUpdate.partition', strategy.rollingUpdate?.partition),
    nonNegative('spec.minReadySeconds', minReadySeconds),
    validateReplicas({ ...set, spec: { ...set.spec, template: buildStatefulPodTemplate(set, 'pod') } }),
  ].flat()
}

export const validateJob = ({ metadata, spec }: Job): FieldError[] =>
  // The API server labels a Job's pods with its name.
  validateJobSpec('spec', spec, validateLabels('spec.template.labels', { 'job-name': metadata.name }))

function validateJobSpec(
  at: string,
  spec: CronJob['spec']['jobTemplate']['spec'],
  ofLabels: FieldError[],
): FieldError[] {
  const { restartPolicy } = spec.template.spec
  const field = `${at}.template.spec.restartPolicy`
  return [
    ...(
      ['parallelism', 'completions', 'activeDeadlineSeconds', 'backoffLimit', 'ttlSecondsAfterFinished'] as const
    ).map((name) => nonNegative(`${at}.${name}`, spec[name])),
    ofLabels,
    validateTemplate(`${at}.template`, spec.template),
    restartPolicy === 'Always'
      ? withHelp(
          "Write `restartPolicy: Never` in the `spec` of the pod's template.",
          required(field, 'valid values: "OnFailure", "Never"'),
        )
      : oneOf(field, restartPolicy, ['OnFailure', 'Never']),
  ].flat()
}

/** The name of a CronJob's Job is eleven characters longer. */
const MAX_CRON_JOB_NAME_LENGTH = 52

export function validateCronJob({ metadata: { name }, spec }: CronJob): FieldError[] {
  const { schedule, timeZone, concurrencyPolicy, jobTemplate } = spec
  const read = schedule.includes('TZ=')
    ? 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead'
    : readSchedule(schedule)
  return [
    withHelp(
      'Write the minute, hour, day of the month, month and day of the week, as in "*/5 * * * *".',
      schedule === ''
        ? required('spec.schedule')
        : typeof read === 'string'
          ? invalid('spec.schedule', schedule, read)
          : [],
    ),
    nonNegative('spec.startingDeadlineSeconds', spec.startingDeadlineSeconds),
    when(
      timeZone !== undefined && !isTimeZone(timeZone),
      invalid('spec.timeZone', timeZone, `unknown time zone ${timeZone}`),
    ),
    oneOf('spec.concurrencyPolicy', concurrencyPolicy, ['Allow', 'Forbid', 'Replace']),
    validateJobSpec('spec.jobTemplate.spec', jobTemplate.spec, []),
    nonNegative('spec.successfulJobsHistoryLimit', spec.successfulJobsHistoryLimit),
    nonNegative('spec.failedJobsHistoryLimit', spec.failedJobsHistoryLimit),
    when(
      name.length > MAX_CRON_JOB_NAME_LENGTH,
      invalid('metadata.name', name, `must be no more than ${MAX_CRON_JOB_NAME_LENGTH} characters`),
    ),
  ].flat()
}
