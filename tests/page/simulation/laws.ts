/** The laws of docs/spec/page.md. Each function returns what breaks its law, in words. */
import type { LessonProgress } from '../../../src/page/shared/stores/ports.ts'
import {
  LESSONS,
  PEOPLE,
  type Browser,
  type Learner,
  type Person,
  type Place,
  type Screen,
  type Stored,
} from './browser.ts'
import type { Ledger, Sitting } from './ledger.ts'

/** All that is known after a step. */
interface Evidence {
  browser: Browser
  ledger: Ledger
  screen: Screen
  stored: Stored
  /** `stored` as one text. */
  dump: string
  /** The page has had time to finish its work. */
  isAtRest: boolean
  /** The storage has room, and the network is up. */
  isHealthy: boolean
}

type Law = (evidence: Evidence) => string | false | undefined

function resultsOf({ stored, browser: { accountIds } }: Evidence, person: Person): LessonProgress[] {
  const isTheirs = (name: string): boolean =>
    person === 'guest'
      ? !Object.values(accountIds).some((id) => name.includes(id))
      : name.includes(accountIds[person] ?? '\0')
  return stored.flatMap(([name, value]) =>
    name.endsWith('/progress') && isTheirs(name) ? [value as LessonProgress] : [],
  )
}

const isUnknown = (place: Place | null, { isOvernight, isInDoubt }: Sitting): boolean =>
  isInDoubt || (place === 'exam' && isOvernight)

/** [U89] */
const typedWorkIsShown: Law = ({ ledger, screen, isAtRest, isHealthy }) => {
  if (screen.text === null || screen.lock !== 'editing' || !isAtRest || !isHealthy) return
  const lost = ledger.wordsAt(screen.person, screen.place).find(({ words }) => !screen.text!.includes(words!))
  return lost && `The editor of the ${lost.desk} lacks ${lost.words}.`
}

/** [U89] What a learner has erased from this browser may be only at the school. */
const savedIsTrue: Law = (evidence) => {
  const { ledger, screen, dump, browser, isAtRest } = evidence
  if (screen.text === null || screen.save !== 'saved' || screen.lock !== 'editing') return
  const shown = ledger.wordsAt(screen.person, screen.place).filter(({ words }) => screen.text!.includes(words!))
  const unsaved = shown.find(({ words }) => !dump.includes(words!))
  if (unsaved) return `The ${unsaved.desk} says "Saved", but ${unsaved.words} is not stored.`
  const lesson = LESSONS.find((one) => one === screen.place)
  if (!lesson || !isAtRest || !ledger.hasPassed(screen.person, lesson)) return
  const result = resultsOf(evidence, screen.person).find(({ lessonId }) => lessonId === browser.lessonIds[lesson])
  const isStored = result !== undefined && result.total > 0 && result.passed.length === result.total
  return !isStored && (screen.hasPassed || evidence.isHealthy) && `The pass of the ${lesson} is not stored.`
}

/** [U90] */
const nothingUnconfirmed: Law = (evidence) => {
  const { ledger, screen, browser } = evidence
  for (const person of PEOPLE) {
    const [account, results] = [ledger.of(person), resultsOf(evidence, person)]
    const isAided = (id: string) =>
      results.some((one) => one.lessonId === id && (one.usedSolution || one.aid === 'solution'))
    const lesson = LESSONS.find((one) => isAided(browser.lessonIds[one]) && !account.aided.has(one))
    if (lesson) return `The use of the solution is recorded in the ${lesson}, but was never confirmed.`
    const answers = results.flatMap(({ reviewed = [] }) => reviewed).length
    if (answers > account.answers)
      return `${answers} answers to reviews are recorded, but ${account.answers} were given.`
  }
  const sitting = screen.place && ledger.of(screen.person).sittings.get(screen.place)
  if (screen.clock !== null && !sitting) return `The ${screen.place} has begun, but its conditions were not accepted.`
  const isOver = screen.clock === 'over' && !sitting!.isHandedIn && !isUnknown(screen.place, sitting!)
  return isOver && `The ${screen.place} has handed itself in.`
}

/** [U91] */
const pauseHolds: Law = ({ ledger, screen }) => {
  const sitting = screen.place && ledger.of(screen.person).sittings.get(screen.place)
  const isPaused = sitting?.isPaused && !isUnknown(screen.place, sitting)
  return isPaused && screen.clock === 'running' && `The paused ${screen.place} runs again unasked.`
}

/** [U91] */
export const unfinishedIsListed: Law = ({ ledger, screen: { person, unfinished }, isAtRest, isHealthy }) => {
  if (unfinished === null || !isAtRest || !isHealthy) return
  const { sittings, review } = ledger.of(person)
  const isBegun = (lesson: Place) => ledger.wordsAt(person, lesson).some(({ onlyIn }) => onlyIn === null)
  const expected: Place[] = [
    ...LESSONS.filter((lesson) => isBegun(lesson) && !ledger.of(person).solved.has(lesson)),
    ...[...sittings].flatMap(([place, sitting]) => (sitting.isHandedIn || isUnknown(place, sitting) ? [] : [place])),
    ...(review === 'due' ? ['review' as const] : []),
  ]
  const hidden = expected.find((place) => !unfinished.includes(place))
  return hidden && `The first page does not mention the ${hidden}.`
}

/** [U92] */
const nothingRemains: Law = ({ ledger, screen, dump, browser: { accountIds }, isAtRest }) => {
  for (const [words, author] of ledger.authors) {
    if (author !== screen.person && author !== 'guest' && screen.text?.includes(words))
      return `${screen.person} can read ${words}, which ${author} typed.`
    if (isAtRest && ledger.of(author).isErased && dump.includes(words)) return `${words} has outlived an erasing.`
  }
  const [learner] =
    Object.entries(accountIds).find(([one, id]) => ledger.of(one as Learner).isErased && dump.includes(id)) ?? []
  return isAtRest && learner && `The browser still has storage of ${learner}, who erased it.`
}

/** [U93] */
const pageStands: Law = ({ browser, screen, isAtRest }) => {
  const [error] = browser.takeErrors()
  if (error !== undefined) return `Uncaught: ${error}`
  if (screen.isBroken) return 'The whole page has given way to an error.'
  return isAtRest && !screen.hasFocus && `The focus is nowhere, in the ${screen.place}.`
}

export const LAWS: Law[] = [
  pageStands,
  nothingRemains,
  typedWorkIsShown,
  savedIsTrue,
  nothingUnconfirmed,
  pauseHolds,
  unfinishedIsListed,
]

/** [U92] `withheld`: the tokens of the run's requests, and the words of those after the moment in view. */
export function findLeak(link: string, withheld: readonly string[]): string | undefined {
  const leaked = withheld.find((words) => link.includes(words))
  return leaked && `The link holds ${leaked}.`
}
