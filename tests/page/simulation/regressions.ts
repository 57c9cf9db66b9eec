import type { Step } from './steps.ts'

const visit = (place: Extract<Step, { do: 'visit' }>['place']): Step => ({ do: 'visit', place })
const suffer = (trouble: Extract<Step, { do: 'suffer' }>['trouble']): Step => ({ do: 'suffer', trouble })
const press = (button: Extract<Step, { do: 'press' }>['button']): Step => ({ do: 'press', button, clicks: 1 })
const hastily = (step: Step): Step => ({ ...step, isHasty: true })

/** Visits that once broke a law, shrunk. */
export const REGRESSIONS: Record<string, Step[]> = {
  'a sitting that begins while the storage is full': [suffer('fill the storage'), visit('exam'), press('begin')],
  '[U94] a tab that closes before it can say that the storage is full': [
    visit('project'),
    suffer('fill the storage'),
    hastily({ do: 'type' }),
    hastily({ do: 'close', isCrash: false }),
  ],
  'a connection that drops during a transaction': [
    visit('first lesson'),
    ...Array.from({ length: 6 }, () => [
      hastily(visit('project')),
      suffer('drop the database'),
      visit('first lesson'),
    ]).flat(),
  ],
}
