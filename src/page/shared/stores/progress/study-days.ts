import type { ActivityStorage } from '../ports.ts'

const NAME = 'study-days'

/** The date where the learner is, such as 2027-01-03. */
export const toLocalDay = (ms: number): string =>
  new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toJSON()?.slice(0, 10) ?? ''

/** A damaged entry does not affect the others. */
export const readStudyDays = (storage: ActivityStorage): string[] =>
  [storage.read(NAME)].flat().filter((day): day is string => typeof day === 'string' && /^\d{4}-\d\d-\d\d$/.test(day))

/** Returns false if the browser has refused to store them. */
export function addStudyDays(storage: ActivityStorage, days: readonly string[]): boolean {
  const own = readStudyDays(storage)
  return days.every((day) => own.includes(day)) || storage.write(NAME, [...new Set([...own, ...days])].sort(), true)
}
