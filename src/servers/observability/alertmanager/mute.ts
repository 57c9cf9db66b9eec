import type { Range, TimeSpan } from '../../../contract/alertmanager.ts'
import { isoSecond } from '../../../lib/calendar.ts'
import { matchesAll, type AlertLabels } from './matching.ts'
import type { Alert, Silence, State } from './state.ts'

const DAY = 86_400_000

export const isResolved = ({ endsAt }: Pick<Alert, 'endsAt'>, now: number): boolean => endsAt <= now
export const getSilenceState = ({ startsAt, endsAt }: Silence, now: number): 'pending' | 'active' | 'expired' =>
  now < startsAt ? 'pending' : now < endsAt ? 'active' : 'expired'

/** The ids of the silences that hold an alert back. */
export const silencedBy = ({ silences }: State, labels: AlertLabels, now: number): string[] =>
  [...silences.values()]
    .filter((silence) => getSilenceState(silence, now) === 'active' && matchesAll(silence.matchers, labels))
    .map(({ id }) => id)

/** The fingerprint of an alert that makes this one unnecessary, by the first rule that says so. */
export function inhibitedBy({ config, alerts }: State, labels: AlertLabels, now: number): string[] {
  for (const { source, target, equal } of config.inhibitions) {
    if (!matchesAll(target, labels)) continue
    // Alerts that are both source and target do not mute each other.
    const isSource = matchesAll(source, labels)
    const found = [...alerts.values()].find(
      (alert) =>
        !isResolved(alert, now) &&
        matchesAll(source, alert.labels) &&
        equal.every((name) => (alert.labels[name] ?? '') === (labels[name] ?? '')) &&
        !(isSource && matchesAll(target, alert.labels)),
    )
    if (found) return [found.fingerprint]
  }
  return []
}

const isIn = (ranges: readonly Range[], value: number): boolean =>
  ranges.length === 0 || ranges.some(([from, to]) => value >= from && value <= to)

function isInSpan({ times, weekdays, daysOfMonth, months, years }: TimeSpan, now: number): boolean {
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0] = isoSecond(now)
    .split(/[-T:Z]/)
    .map(Number)
  const last = lastDay(year, month)
  const days = daysOfMonth.map(([from, to]): Range => [from < 0 ? last + from + 1 : from, to < 0 ? last + to + 1 : to])
  return (
    isIn(times, hour * 60 + minute) &&
    isIn(weekdays, (Math.floor(now / DAY) + 4) % 7) &&
    isIn(days, day) &&
    isIn(months, month) &&
    isIn(years, year)
  )
}

const lastDay = (year: number, month: number): number =>
  month === 2
    ? year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
      ? 29
      : 28
    : [4, 6, 9, 11].includes(month)
      ? 30
      : 31

/** Whether one of these times of the configuration is now. */
export const isTime = ({ config }: State, names: readonly string[], now: number): boolean =>
  names.some((name) => config.times[name]!.some((span) => isInSpan(span, now)))
