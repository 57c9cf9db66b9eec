import type { Action, Event, Key, Step, Term, Who } from './steps.ts'

/** Terms that have broken a law, cut down to the steps that matter. */

const handIn = (lesson: Key, quality: number, more: Partial<Event<'hand in'>> = {}): Step => ({
  ...{ kind: 'hand in', who: 'One', lesson, quality, mishap: 'none', waits: false },
  ...more,
})
const pass = (days: number): Step => ({ kind: 'time passes', who: 'One', lesson: 'exam', days })

function act<Kind extends Action['kind']>(
  kind: Kind,
  lesson: Key,
  fields: Omit<Action<Kind>, 'kind' | 'lesson' | 'who' | 'fate'> & { who?: Who; fate?: Action['fate'] },
): Step {
  return { kind, who: 'One', lesson, fate: 'taken', ...fields } as Step
}

const term = (steps: Step[], work: Term['twin']['work'] = 'same', from = 0): Term => ({ steps, twin: { work, from } })
const rubric = (lesson: Key): Step => act('rubric', lesson, { pointsMax: 6, startsFull: false })

export const REGRESSIONS: Record<string, Term> = {
  'a newcomer to a group gets no work from a partner’s earlier group': term([
    act('groups', 'b', { groups: { One: 'Red', Two: 'Blue', Three: 'Blue' }, isForAll: true }),
    handIn('b', 0, { who: 'Two' }),
    handIn('b', 3),
    act('groups', 'b', { groups: { Three: 'Red', Four: 'Red' }, isForAll: true }),
  ]),
  'raising a grade that has a rubric keeps the pass': term([
    rubric('a'),
    handIn('a', 3),
    act('raise grade', 'a', { share: 0.5 }),
  ]),
  'raising an exam’s grade keeps the pass': term([
    { kind: 'sit exam', who: 'One', lesson: 'exam', quality: 2, waits: false },
    act('raise grade', 'exam', { share: 0.5 }),
  ]),
  'a mark moves to a rubric that was typed separately': term([
    rubric('a'),
    handIn('a', 3),
    act('mark', 'a', { items: [0, 1], adjustment: 0 }),
    act('move', 'a', {}),
  ]),
  'a bonus in a lesson without a deadline lowers no total': term([
    handIn('a', 3),
    pass(1),
    act('bonus', 'c', { points: 1.5 }),
  ]),
  'a late pass survives a later hand-in that is in doubt': term([
    pass(1),
    handIn('a', 3),
    handIn('a', 3, { mishap: 'stall' }),
  ]),
  'a preview says that points by hand take away the pass of a grade in doubt': term([
    act('rules', 'b', { due: 1, opens: null, penalty: [0.5, 0], attempts: null }),
    pass(2),
    handIn('b', 3),
    handIn('b', 3, { mishap: 'stall' }),
    act('override', 'b', { share: 0.1, fate: 'previewed and taken' }),
  ]),
  'a late pass survives better work that was on time': term([handIn('b', 2), pass(3), handIn('b', 3)], 'poorer'),
  'a platform gets no bonus as the whole grade while the work waits': term([
    handIn('c', 3, { waits: true }),
    act('bonus', 'c', { points: 1.5 }),
  ]),
  'work beyond the limit on attempts does not count because the grader has stalled': term([
    handIn('a', 1),
    handIn('a', 2),
    handIn('a', 3, { mishap: 'stall' }),
  ]),
  '[SC113] a late joiner loses nothing by work that they were excused from': term([
    handIn('c', 3),
    act('accommodation', 'a', { extraDays: 0, excusedUntil: 0 }),
    pass(1),
    handIn('a', 1),
  ]),
}
