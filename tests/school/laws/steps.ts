import * as fc from 'fast-check'
import { COUNTS, RELEASES, type LessonScheme } from '../../../src/contract/scheme.ts'
import { COUNTS_FOR, type CountsFor } from '../../../src/contract/school-lessons.ts'

/** A term as plain data, which fast-check draws and shrinks. Days are counted from the term's first. */

export const LEARNERS = ['One', 'Two', 'Three', 'Four'] as const
export type Who = (typeof LEARNERS)[number]
export const HOMEWORK = ['a', 'b', 'c'] as const
export const LESSONS = [...HOMEWORK, 'exam'] as const
export type Key = (typeof LESSONS)[number]

/** `repeat`: the files of their last hand-in. `stall`: it is in doubt until it is graded again. `broken`: and after. */
const MISHAPS = ['none', 'repeat', 'stall', 'broken'] as const

/** What learners, the clock and the workers do. */
interface Events {
  'hand in': { quality: number; mishap: (typeof MISHAPS)[number]; waits: boolean }
  'sit exam': { quality: number; waits: boolean }
  'ask for certificates': object
  /** Whoever was removed follows an invitation. */
  return: object
  'grader works': object
  'time passes': { days: number }
  'send scores': object
}

/** What an instructor does, in the section of the step's learner. */
export interface Actions {
  rules: { due: number | null; opens: number | null; penalty: [number, number]; attempts: number | null }
  scheme: { change: Partial<LessonScheme> }
  drop: { count: number }
  extension: { due: number | null }
  lateness: { isLate: boolean | null }
  excuse: { excused: boolean }
  'extra attempt': { countsEarlierWork: boolean }
  /** `share`: of the maximum. */
  override: { share: number | null }
  /** `share`: of the points that the grade lacks. */
  'raise grade': { share: number }
  bonus: { points: number }
  accommodation: { extraDays: number; excusedUntil: number | null }
  rubric: { pointsMax: number | null; startsFull: boolean }
  'raise item': { item: number }
  mark: { items: number[]; adjustment: number }
  'raise mark': object
  /** `isForAll`: it applies to every lesson, and not only to those that the school proposes. */
  groups: { groups: Partial<Record<Who, string | null>>; isForAll: boolean }
  move: object
  remove: object
  withdraw: { countsFor: CountsFor | null }
  regrade: object
  'hold certificate': { holds: boolean }
}

/** `undone later`: just before the next step that is related to it. */
const FATES = ['taken', 'previewed and taken', 'only previewed', 'undone', 'undone later'] as const

type StepsOf<Kinds, More = object> = {
  [Kind in keyof Kinds]: { kind: Kind; who: Who; lesson: Key } & Kinds[Kind] & More
}
export type Event<Kind extends keyof Events = keyof Events> = StepsOf<Events>[Kind]
export type Action<Kind extends keyof Actions = keyof Actions> = StepsOf<
  Actions,
  { fate: (typeof FATES)[number] }
>[Kind]
export type Step = Event | Action

export const isAction = (step: Step): step is Action => 'fate' in step

/** How a term's twin differs from it, besides its order. `from` counts round the hand-ins: that one is poorer, or is skipped. */
interface Twin {
  work: 'same' | 'poorer' | 'skipped'
  from: number
}

export interface Term {
  steps: Step[]
  twin: Twin
}

/** Chooses among values, each as often as its weight says. Shrinking leads to the first. */
const often = <const T>(...choices: [T, number][]): fc.Arbitrary<T> =>
  fc.constantFrom(...choices.flatMap(([value, weight]) => Array<T>(weight).fill(value)))
const seldom = often([false, 3], [true, 1])

const who = often<Who>(['One', 5], ['Two', 3], ['Three', 1], ['Four', 1])
const homework = often<Key>(['a', 3], ['b', 5], ['c', 1])
const anyLesson = often<Key>(['a', 3], ['b', 5], ['c', 1], ['exam', 2])
const exam = fc.constant<Key>('exam')
const quality = often([3, 4], [2, 2], [1, 2], [0, 1])
const day = fc.constantFrom(null, 0, 1, 2, 4)
const group = often(['Red', 3], ['Blue', 2], [null, 1])
const fate = often<Action['fate']>(
  ['taken', 7],
  ['previewed and taken', 2],
  ['only previewed', 1],
  ['undone', 2],
  ['undone later', 1],
)

type Fields<T> = { [Name in keyof T]: fc.Arbitrary<T[Name]> }
type Deck<Kinds> = { [Kind in keyof Kinds]: [weight: number, lesson: fc.Arbitrary<Key>, fields: Fields<Kinds[Kind]>] }

const EVENTS: Deck<Events> = {
  'hand in': [
    16,
    homework,
    { quality, mishap: often(['none', 9], ['repeat', 1], ['stall', 2], ['broken', 1]), waits: seldom },
  ],
  'sit exam': [2, exam, { quality, waits: seldom }],
  'ask for certificates': [4, exam, {}],
  return: [3, exam, {}],
  'grader works': [3, exam, {}],
  'time passes': [12, exam, { days: fc.constantFrom(1, 2) }],
  'send scores': [2, exam, {}],
}

const ACTIONS: Deck<Actions> = {
  rules: [
    4,
    anyLesson,
    {
      due: day,
      opens: often([null, 5], [1, 1]),
      penalty: fc.constantFrom<[number, number][]>([1, 0], [0, 0], [0.5, 0], [0.5, 0.1], [0, 0.25]),
      attempts: fc.constantFrom(null, 1, 2),
    },
  ],
  scheme: [
    6,
    anyLesson,
    {
      change: fc.oneof(
        fc.record({ weight: fc.constantFrom(1, 0.5, 3) }),
        fc.record({ counts: fc.constantFrom(...COUNTS) }),
        fc.record({ release: fc.constantFrom(...RELEASES) }),
        fc.record({ isGroupWork: fc.boolean() }),
      ),
    },
  ],
  drop: [2, exam, { count: fc.constantFrom(1, 2, 0) }],
  extension: [2, anyLesson, { due: day }],
  lateness: [1, anyLesson, { isLate: fc.constantFrom(true, false, null) }],
  excuse: [1, anyLesson, { excused: often([true, 3], [false, 1]) }],
  'extra attempt': [2, anyLesson, { countsEarlierWork: fc.boolean() }],
  override: [2, anyLesson, { share: fc.constantFrom(0.5, 0, 1, null) }],
  'raise grade': [6, anyLesson, { share: fc.constantFrom(0.5, 0.1, 1) }],
  bonus: [2, anyLesson, { points: fc.constantFrom(1.5, 4, 0) }],
  accommodation: [2, exam, { extraDays: fc.constantFrom(0, 1, 3), excusedUntil: day }],
  rubric: [2, homework, { pointsMax: often([6, 3], [4, 2], [null, 1]), startsFull: seldom }],
  'raise item': [3, homework, { item: fc.nat(2) }],
  mark: [4, homework, { items: fc.subarray([0, 1, 2]), adjustment: fc.constantFrom(0, 0.5) }],
  'raise mark': [4, homework, {}],
  groups: [
    5,
    exam,
    {
      groups: fc.dictionary(fc.constantFrom(...LEARNERS), group, { minKeys: 1, noNullPrototype: true }),
      isForAll: fc.boolean(),
    },
  ],
  move: [6, exam, {}],
  remove: [2, exam, {}],
  withdraw: [2, homework, { countsFor: fc.constantFrom(...COUNTS_FOR, null) }],
  regrade: [3, anyLesson, {}],
  'hold certificate': [1, exam, { holds: often([true, 2], [false, 1]) }],
}

const DECK = { ...EVENTS, ...ACTIONS }
export const KINDS = Object.keys(DECK) as Step['kind'][]

const record = <T>(fields: Fields<T>): fc.Arbitrary<T> =>
  fc.record(fields, { noNullPrototype: true }) as fc.Arbitrary<T>

function draw(kind: Step['kind'], more: object = {}): fc.Arbitrary<Step> {
  const [, lesson, fields] = DECK[kind]
  const all = { kind: fc.constant(kind), who, lesson, ...fields, ...(kind in ACTIONS && { fate }), ...more }
  return record(all) as unknown as fc.Arbitrary<Step>
}

const anyStep = fc.oneof(...KINDS.map((kind) => ({ weight: DECK[kind][0], arbitrary: draw(kind) })))
const stays = { fate: fc.constant('taken') }
const [handIn, rubric] = [draw('hand in'), draw('rubric', { ...stays, pointsMax: fc.constant(6) })]

/** Features meet only if steps concern the same learner and lesson. So most steps of a scene follow up its first hand-in. */
const scene = record({
  who,
  lesson: anyLesson,
  opening: fc.oneof(
    { weight: 1, arbitrary: fc.tuple() },
    { weight: 5, arbitrary: fc.tuple(handIn) },
    { weight: 1, arbitrary: fc.tuple(rubric, handIn) },
    { weight: 4, arbitrary: fc.tuple(rubric, handIn, draw('mark', stays)) },
  ),
  rest: fc.array(fc.tuple(anyStep, seldom), { maxLength: 9, size: 'max' }),
}).map(({ opening, rest, ...focus }) => {
  const follow = (step: Step): Step[] => {
    if (DECK[step.kind][1] === exam) return [{ ...step, who: focus.who }]
    if (focus.lesson !== 'exam' || DECK[step.kind][1] === anyLesson) return [{ ...step, ...focus }]
    return step.kind === 'hand in' ? [{ kind: 'sit exam', ...focus, quality: step.quality, waits: step.waits }] : []
  }
  return [...opening.flatMap(follow), ...rest.flatMap(([step, isElsewhere]) => (isElsewhere ? [step] : follow(step)))]
})

const firstGroups = draw('groups', { ...stays, groups: record({ One: group, Two: group, Three: group, Four: group }) })

/** The school refuses a learner's fourth waiting hand-in, and so a twin's work in one lesson would affect another. */
function limitWaiting(steps: Step[]): Step[] {
  let waiting = 0
  return steps.map((step) => {
    if (step.kind === 'grader works') waiting = 0
    return 'waits' in step && step.waits && ++waiting > 2 ? { ...step, waits: false } : step
  })
}

export const anyTerm: fc.Arbitrary<Term> = record({
  steps: fc
    .tuple(
      fc.option(firstGroups, { freq: 6 }),
      fc.array(fc.option(scene, { freq: 30 }), { minLength: 3, maxLength: 3 }),
    )
    .map(([groups, scenes]) => limitWaiting([groups, ...scenes.flat()].filter((step) => step !== null))),
  twin: record({ work: often(['same', 1], ['poorer', 2], ['skipped', 2]), from: fc.nat(9) }),
})
