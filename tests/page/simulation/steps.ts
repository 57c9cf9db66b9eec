import { nextFloat, nextUint32, seedStream, type RngState } from '../../../src/lib/random.ts'
import { DESKS, LEARNERS, type Browser, type Button, type Learner, type Place, type Screen } from './browser.ts'
import type { Trouble } from './browser.ts'

export type Action =
  | { do: 'visit'; place: Place }
  | { do: 'back' | 'reload' | 'open a tab' | 'switch tabs' | 'type' | 'send' | 'share' | 'wait' }
  | { do: 'close'; isCrash: boolean }
  | { do: 'press'; button: Button; clicks: 1 | 2 }
  | { do: 'sign in'; learner: Learner; isShared: boolean }
  | { do: 'suffer'; trouble: Trouble }

/** `isHasty`: the next step follows before the page has come to rest. */
export type Step = Action & { isHasty?: true }

/** All that the choice of a step depends on. */
export interface Situation {
  browser: Pick<Browser, 'isSchool' | 'weights'>
  screen: Screen
  /** Where the other tabs are. */
  others: (Place | null)[]
  isOffline: boolean
  isFull: boolean
  /** The page has not come to rest since the last step. */
  isBusy: boolean
}

type Weighted = [weight: number, action: Action]

const MOST_TABS = 3

const BUTTONS: Partial<Record<Button, number>> = {
  help: 24,
  confirm: 16,
  cancel: 16,
  'edit here': 16,
  begin: 24,
  answer: 24,
  'sign out': 12,
  'sign out and erase': 24,
  solve: 4,
  pause: 10,
  'hand in': 2,
}

function listMoves({ browser, screen, others }: Situation): Weighted[] {
  const places: Place[] = browser.isSchool
    ? ['home', 'review', 'account', ...DESKS.filter((desk) => desk !== 'exam')]
    : ['home', 'review', ...DESKS]
  // Two tabs matter most where they show the same work.
  const pull = (place: Place): number => (others.includes(place) ? 6 : place === 'account' ? 2 : 1)
  return [
    ...places
      .filter((place) => place !== screen.place)
      .map((place): Weighted => [pull(place) * (screen.text === null ? 4 : 0.7), { do: 'visit', place }]),
    [2, { do: 'back' }],
    [3, { do: 'reload' }],
    [others.length + 1 < MOST_TABS ? 3 : 0, { do: 'open a tab' }],
    [others.length > 0 ? 8 : 0, { do: 'switch tabs' }],
    [2, { do: 'close', isCrash: false }],
    [1, { do: 'close', isCrash: true }],
    [2, { do: 'wait' }],
  ]
}

function listWork({ browser, screen, isOffline }: Situation): Weighted[] {
  const isFree = screen.question === null
  const canSignIn = browser.isSchool && screen.person === 'guest' && screen.place !== null && !isOffline
  return [
    [isFree && screen.text !== null && screen.lock !== 'reading' ? 20 : 0, { do: 'type' }],
    [isFree && screen.isLabUp ? 14 : 0, { do: 'send' }],
    [isFree && screen.isLabUp ? 6 : 0, { do: 'share' }],
    ...screen.buttons.flatMap((button): Weighted[] => [
      [(BUTTONS[button] ?? 6) * 0.7, { do: 'press', button, clicks: 1 }],
      [(BUTTONS[button] ?? 6) * 0.3, { do: 'press', button, clicks: 2 }],
    ]),
    ...LEARNERS.flatMap((learner) =>
      [true, false].map((isShared): Weighted => [canSignIn ? 8 : 0, { do: 'sign in', learner, isShared }]),
    ),
  ]
}

function listTroubles({ isOffline, isFull }: Situation): Weighted[] {
  const troubles: [number, Trouble][] = [
    isOffline ? [6, 'go online'] : [0.8, 'go offline'],
    isFull ? [6, 'free the storage'] : [0.8, 'fill the storage'],
    [0.8, 'pass midnight'],
    [0.5, 'update the site'],
    [1, 'drop the database'],
    [1, 'kill the sandbox'],
  ]
  return troubles.map(([weight, trouble]) => [weight, { do: 'suffer', trouble }])
}

const subjectOf = (action: Action) =>
  action.do === 'visit' ? action.place : action.do === 'press' ? action.button : 'trouble' in action && action.trouble

/** These do the most harm while the page is still at work, so they are likelier then. */
const interrupts = (action: Action): boolean =>
  ['close', 'reload', 'back', 'switch tabs'].includes(action.do) || action.do === 'suffer'

function listActions(situation: Situation): Weighted[] {
  const scale = (action: Action): number => {
    const subject = subjectOf(action)
    const urgency = situation.isBusy && interrupts(action) ? 4 : 1
    return urgency * (subject ? (situation.browser.weights?.[subject] ?? 1) : 1)
  }
  return [...listMoves(situation), ...listWork(situation), ...listTroubles(situation)]
    .map(([weight, action]): Weighted => [weight * scale(action), action])
    .filter(([weight]) => weight > 0)
}

/** Each seed favours some kinds of step and neglects others, which takes a visit deeper than even odds would. */
const favourOf = (seed: number, action: Action): number =>
  [0.2, 0.2, 1, 1, 4][nextUint32(seedStream(seed, kindOf(action))) % 5]!

export function drawStep(situation: Situation, seed: number, random: RngState): Step {
  const actions = listActions(situation).map(([weight, one]): Weighted => [weight * favourOf(seed, one), one])
  let left = nextFloat(random) * actions.reduce((sum, [weight]) => sum + weight, 0)
  const [, action] = actions.find(([weight]) => (left -= weight) < 0) ?? actions[0]!
  return nextFloat(random) < 0.3 ? { ...action, isHasty: true } : action
}

export const isPossible = ({ isHasty: _isHasty, ...action }: Step, situation: Situation): boolean =>
  listActions(situation).some(([, one]) => JSON.stringify(one) === JSON.stringify(action))

/** Names the kind of a step, for counting. */
export const kindOf = (step: Step): string => [step.do, subjectOf(step)].filter(Boolean).join(': ')
