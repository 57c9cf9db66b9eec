import { expect, it } from 'vitest'
import type { Mistake } from '../../../src/checks/defence/changes.ts'
import { Variety } from '../../../src/checks/defence/variety.ts'
import type { Action } from '../../../src/contract/review.ts'

/** `id`: a file, a line and perhaps a cause, such as `a 3 lost-lock`. */
function mistake(id: string, isNew = true): Mistake {
  const [file, line, kind] = id.split(' ')
  return { id, file, line: Number(line), isNew, ...(kind && { cause: { kind, triggers: ['outage'] } }) } as Mistake
}
const RESTART: Action = { do: 'restart', service: 'sales' }

/** Tries mistakes as the examiner does, and returns their order. */
function order(all: Mistake[], succeeds: (one: Mistake) => boolean, practised: string[] = []): string[] {
  const variety = new Variety(practised)
  const tried: Mistake[] = []
  for (let next; ([next] = variety.sort(all.filter((one) => !tried.includes(one)))), next;) {
    tried.push(next)
    variety.noteTry(next)
    if (succeeds(next)) variety.noteChallenge(next, next.cause ? [RESTART] : [])
  }
  return tried.map(({ id }) => id)
}
const mistakes = (ids: string): Mistake[] => ids.split(', ').map((id) => mistake(id))

it('[DF9] gives each file a turn before any has another', () => {
  expect(order(mistakes('a 1, a 2, a 3, b 1, c 1, b 2'), () => true).join(', ')).toBe('a 1, b 1, c 1, a 2, b 2, a 3')
})

it('[DF9] mixes in latent mistakes, each with another cause', () => {
  const all = mistakes('a 1, a 2, a 3, a 4, a 5 lock, a 6 lock, a 7 key')
  expect(order(all, () => true).join(', ')).toBe('a 1, a 5 lock, a 2, a 7 key, a 3, a 4, a 6 lock')
})

it('[DF9] returns to the other mistakes if the latent ones cannot be proved', () => {
  const all = mistakes('a 1, a 2, a 3 lock, a 4 key, a 5 ack, a 6 retry')
  expect(order(all, ({ cause }) => !cause).indexOf('a 2')).toBe(4)
})

it('[DF1] leaves earlier milestones, and then what was practised, until last', () => {
  const all = [mistake('c 1'), mistake('b 1', false), ...mistakes('a 1, a 2')]
  expect(order(all, () => true, ['c 1'])).toEqual(['a 1', 'a 2', 'b 1', 'c 1'])
})
