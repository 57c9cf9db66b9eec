import { describe, expect, it } from 'vitest'
import { gradedClass, type Request } from './actions-class.ts'
import { LESSON, useSchool } from './fixture.ts'

const PAST = { due: Date.UTC(2026, 5), late: 0.5, penaltyPerDay: 0, attempts: null }
const DEFENCE = { minutes: 20, challenges: 3, opens: null, due: null, timeZone: null }

describe('on the embedded database', () => {
  const test = useSchool()

  const ACTIONS: Record<string, (learner: string) => Request> = {
    'a deadline': () => ['PUT', `/policies/${LESSON}`, PAST],
    'a removal': (id) => ['DELETE', `/members/${id}`],
    'a role': (id) => ['PUT', `/members/${id}/role`, { role: 'assistant' }],
    'a name': (id) => ['PUT', `/members/${id}`, { name: 'Uno', entry: null }],
    settings: () => ['PUT', '', { name: 'Renamed', isOpen: true }],
    archiving: () => ['PUT', '/archive', { isArchived: true }],
    'a defence': () => ['PUT', `/defences/${LESSON}`, DEFENCE],
  }

  it.each(Object.entries(ACTIONS))('[SC144, SC145] previews and undoes %s', async (_name, request) => {
    const { one, expectUndoable } = await gradedClass(test)
    expect((await expectUndoable(request(one.id))).action).not.toBeNull()
  })
})
