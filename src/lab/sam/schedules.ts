import type { LabService } from '../../contract/lab.ts'
import type { FunctionSchedule } from '../../contract/function-schedule.ts'
import { asText, reportField, type Field } from '../yaml/fields.ts'
import type { FunctionEvent } from './events.ts'
import { getScalarText } from './intrinsics.ts'
import { readTimes } from './schedule-times.ts'

/** No function and no API can have a name with a dot. */
const NAME = 'aws.scheduler'

/** The service that calls functions at their times; none if no function has any. */
export function readSchedules(events: readonly FunctionEvent[]): LabService[] {
  const schedules = events.flatMap((event) => scheduleOf(event) ?? [])
  return schedules.length === 0
    ? []
    : [
        {
          name: NAME,
          context: '',
          image: null,
          command: [],
          broker: 'scheduler',
          schedules,
          environment: {},
          ports: [],
          published: [],
          dependsOn: [],
          healthcheck: null,
          replicas: 1,
          networks: ['default'],
          copies: [],
        },
      ]
}

function scheduleOf({ name, type, function: target, place, properties }: FunctionEvent): FunctionSchedule | null {
  if (type !== 'Schedule' && type !== 'ScheduleV2') return null
  const field = properties.get(type === 'Schedule' ? 'Schedule' : 'ScheduleExpression')
  if (!field)
    return reportField(
      place,
      `the event \`${name}\` has no time`,
      `For example: ${type === 'Schedule' ? 'Schedule' : 'ScheduleExpression'}: rate(5 minutes)`,
    )
  const expression = asText(field, 'rate(5 minutes)')
  const input = properties.get('Input')
  const zone = getScalarText(properties.get('ScheduleExpressionTimezone')?.value) ?? 'UTC'
  if (expression === null) return null
  if (!readTimes(expression))
    return reportField(
      field,
      `\`${expression}\` is no schedule`,
      'Write rate(5 minutes), cron(0 12 * * ? *) with six fields of which one day is ?, or at(2026-01-31T12:00:00).',
    )
  if (type === 'Schedule' && /^\s*(at\(|rate\(\s*(1\s+\w+s|(?!1\s)\d+\s+\w+[^s\s])\s*\))/.test(expression))
    return reportField(
      field,
      `EventBridge refuses \`${expression}\` in a rule`,
      'Write the unit in the singular for 1, and in the plural otherwise: rate(1 minute), rate(5 minutes). For at(...), use Type: ScheduleV2.',
    )
  const [start, end] = [readDate(properties.get('StartDate')), readDate(properties.get('EndDate'))]
  if (!/^(Etc\/)?(UTC|GMT)$/.test(zone))
    place.problems.notes.add(
      `${field.from.file}:${field.line}: the times of \`${name}\` are in UTC in a lab, not in ${zone}`,
    )
  const isOff =
    /^false$/i.test(getScalarText(properties.get('Enabled')?.value) ?? '') ||
    getScalarText(properties.get('State')?.value) === 'DISABLED'
  return isOff
    ? null
    : {
        name,
        function: target,
        expression,
        kind: type === 'Schedule' ? 'rule' : 'scheduler',
        ...(start === undefined ? {} : { start }),
        ...(end === undefined ? {} : { end }),
        ...(input ? { input: asText(input, '\'{"key": "value"}\'') ?? '{}' } : {}),
      }
}

function readDate(field: Field | undefined): number | undefined {
  const text = field ? asText(field, '2026-01-31T12:00:00Z') : null
  if (text === null) return undefined
  const time = /^\d{4}-\d\d-\d\dT.*(Z|[+-]\d\d:\d\d)$/.test(text) ? Date.parse(text) : NaN
  if (!Number.isNaN(time)) return time
  return (
    reportField(field!, `\`${text}\` is no date with a time and its zone`, 'For example: 2026-01-31T12:00:00Z') ??
    undefined
  )
}
