import { expect, it } from 'vitest'
import { withTyped, type Edits, type Row } from '../../../src/page/school/staff/date-edits.ts'

const SAVED = { opens: null, due: null, timeZone: null, late: 1, penaltyPerDay: 0, attempts: null, extraMinutes: 0 }
const typed = (...changes: Partial<Row>[]) =>
  changes.reduce<Edits>(
    (edits, change) => withTyped(edits, { one: { ...SAVED, isOwn: false, revision: 0 } }, { one: change }),
    {},
  )['one']?.typed

it('[SC25] a daily penalty that is taken back leaves late work as it was', () => {
  expect(typed({ penaltyPerDay: '5' })).toEqual({ penaltyPerDay: '5', late: '0' })
  expect(typed({ penaltyPerDay: '5' }, { attempts: '2' }, { penaltyPerDay: '' }, { penaltyPerDay: '0' })).toEqual({
    attempts: '2',
  })
})

it('[SC25] a share that the instructor has typed outlasts the penalty', () => {
  expect(typed({ penaltyPerDay: '5' }, { late: '0' }, { penaltyPerDay: '0' })).toEqual({ late: '0' })
})
