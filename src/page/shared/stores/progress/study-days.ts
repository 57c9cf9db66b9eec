import type { SittingStorage } from '../ports.ts'
import type { ProgressStore } from './progress.ts'

/** No sitting has this name: a lesson's id contains a slash. */
const NAME = 'study-days'

/** The date where the learner is, such as 2027-01-03. */
export const toLocalDay = (ms: number): string =>
  new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toJSON()?.slice(0, 10) ?? ''

/** A damaged entry does not affect the others. */
export const readStudyDays = (storage: SittingStorage): string[] =>
  [storage.read(NAME)].flat().filter((day): day is string => typeof day === 'string' && /^\d{4}-\d\d-\d\d$/.test(day))

/** Returns false if the browser has refused to store them. */
export function addStudyDays(storage: SittingStorage, days: readonly string[]): boolean {
  const own = readStudyDays(storage)
  return days.every((day) => own.includes(day)) || storage.write(NAME, [...new Set([...own, ...days])].sort(), true)
}

/** [D30] Notes each day on which the learner gets a result or does an exercise. A restored result is not study. */
export function noteStudyDays(progress: ProgressStore, storage: SittingStorage, now: () => number): void {
  const { record, tick } = progress.getState()
  const note = () => addStudyDays(storage, [toLocalDay(now())])
  progress.setState({
    record(...result) {
      note()
      return record(...result)
    },
    tick(lessonId, step) {
      // Opening a lesson ticks again what its files have already done.
      if (!progress.getState().byLesson[lessonId]?.steps?.includes(step)) note()
      return tick(lessonId, step)
    },
  })
}
