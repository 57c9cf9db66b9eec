import type { Range, TimeSpan } from '../../contract/alertmanager.ts'
import { asItems, asText, reportField, type Field } from '../yaml/fields.ts'
import { readServerSettings } from '../images/settings-file.ts'

const DAYS = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday']
const MONTHS = [
  'january',
  'february',
  'march',
  'april',
  'may',
  'june',
  'july',
  'august',
  'september',
  'october',
  'november',
  'december',
]
const EXAMPLE = '{weekdays: ["saturday", "sunday"]}'

/**
 * `time_intervals`, by their names. Source: https://prometheus.io/docs/alerting/latest/configuration/#time-interval-0
 */
export function readTimes(field: Field | undefined): Record<string, TimeSpan[]> {
  return Object.fromEntries(
    (field ? (asItems(field, `time_intervals: [{name: weekend, time_intervals: [${EXAMPLE}]}]`) ?? []) : []).map(
      (item) => {
        const fields = readServerSettings("a lab's Alertmanager", item, '{name: weekend, time_intervals: [...]}', [
          'name',
          'time_intervals',
        ])
        const spans = fields.get('time_intervals')
        return [
          (fields.has('name') && asText(fields.get('name')!, 'weekend')) || '',
          spans ? (asItems(spans, `[${EXAMPLE}]`) ?? []).map(readSpan) : [],
        ]
      },
    ),
  )
}

function readSpan(item: Field): TimeSpan {
  const fields = readServerSettings("a lab's Alertmanager", item, EXAMPLE, [
    'times',
    'weekdays',
    'days_of_month',
    'months',
    'years',
    'location',
  ])
  const location = fields.get('location')
  if (location && !/^(UTC|Etc\/UTC)$/.test(asText(location, 'UTC') ?? ''))
    reportField(
      location,
      "a lab's Alertmanager knows no time zone but UTC",
      'Write the times in UTC, and leave `location` out.',
    )
  const ranges = (name: string, example: string, read: (text: string) => number): Range[] => {
    const field = fields.get(name)
    return field ? (asItems(field, `[${example}]`) ?? []).map((one) => readRange(one, example, read)) : []
  }
  const times = fields.get('times')
  return {
    times: times ? (asItems(times, '[{start_time: "09:00", end_time: "17:00"}]') ?? []).map(readTimesOfDay) : [],
    weekdays: ranges('weekdays', '"monday:friday"', (text) => DAYS.indexOf(text)),
    daysOfMonth: ranges('days_of_month', '"1:7"', Number),
    months: ranges('months', '"june:august"', (text) =>
      /^\d+$/.test(text) ? Number(text) : MONTHS.indexOf(text) + 1 || -1,
    ),
    years: ranges('years', '"2026"', Number),
  }
}

function readRange(item: Field, example: string, read: (text: string) => number): Range {
  const text = asText(item, example) ?? ''
  const [from = NaN, to = from] = text
    .toLowerCase()
    .split(':')
    .map((part) => read(part.trim()))
  const isRange =
    Number.isInteger(from) &&
    Number.isInteger(to) &&
    (to >= from || (from > 0 && to < 0)) &&
    !(from === -1 && /[a-z]/.test(text))
  if (!isRange && text !== '') reportField(item, `"${text}" is not a range of them`, `For example: ${example}`)
  return [from, to]
}

/** The end does not belong to the range. */
function readTimesOfDay(item: Field): Range {
  const fields = readServerSettings("a lab's Alertmanager", item, '{start_time: "09:00", end_time: "17:00"}', [
    'start_time',
    'end_time',
  ])
  const minutes = (name: string): number => {
    const field = fields.get(name) ?? item
    const text = field === item ? '' : (asText(field, '"09:00"') ?? '')
    const [, hour, minute] = /^([01]?\d|2[0-4]):([0-5]\d)$/.exec(text) ?? []
    if (hour === undefined)
      reportField(field, `\`${name}\` must be a time of the day`, 'Write it in quotes, in UTC: "09:00"')
    return Number(hour) * 60 + Number(minute)
  }
  return [minutes('start_time'), minutes('end_time') - 1]
}
