import type { LessonCard } from '../shared/stores/contract.ts'
import type { PathName } from '../shared/stores/settings.ts'
import { countText } from '../../views/reducers/units.ts'
import { sortLessonCards } from './lesson-position.ts'
import { lengthText, nextLesson, summariseProgress } from './next-lesson.ts'
import { getPathName, hasOwnRecord, isOnPath, PATH_WORDS } from './path-name.ts'

export const PATH_TITLES: Record<PathName, string> = {
  short: 'The short course',
  'on-call': 'The on-call path',
  core: 'The core path',
  all: 'The whole course',
}

/** A way through the course, as the page offers it. */
export interface PathOffer {
  name: PathName
  title: string
  minutes: number
  length: string
  about: string
  first: LessonCard
}

/** [D28] The paths that the course has, the shortest first. */
export function listPaths(cards: readonly LessonCard[]): PathOffer[] {
  const names = (['short', 'on-call', 'core', 'all'] as const).filter((path) => getPathName(cards, { path }) === path)
  return names.flatMap((name) => {
    const own = sortLessonCards(cards.filter((card) => isOnPath(card, name)))
    const first = nextLesson(own, '', {})
    if (first === undefined) return []
    const { lessons, minutes } = summariseProgress(own, {})
    const length = `${countText(lessons, 'lesson')}, about ${lengthText(minutes)}`
    return { name, title: PATH_TITLES[name], minutes, length, about: describe(name, own), first }
  })
}

function describe(name: PathName, own: readonly LessonCard[]): string {
  if (name === 'short')
    return `The essentials. It ends with ${own.at(-1)!.isSitting ? 'a drill and ' : ''}a record to print.`
  if (name === 'on-call')
    return 'For working developers: find and fix failures in production. It ends with a record to print.'
  if (name === 'core') return 'The lessons that everyone needs. It ends with a certificate.'
  return `Every lesson${own.some(({ isFurther }) => isFurther) ? ', including further study' : ''}. It ends with a certificate.`
}

/** The next longer path that has a certificate, with which a learner can go on. */
export function findPathAfter(cards: readonly LessonCard[], name: PathName): PathOffer | undefined {
  const paths = listPaths(cards)
  return paths.slice(paths.findIndex((one) => one.name === name) + 1).find((one) => !hasOwnRecord(one.name))
}

/** The optional lesson with which the course opens, if it has one. */
function findPrimer(cards: readonly LessonCard[]): LessonCard | undefined {
  const [first] = sortLessonCards(cards)
  return first?.isOptional && !first.isOfClass && cards.some(({ isOptional }) => !isOptional) ? first : undefined
}

/**
 * [D28] The answers to the question that Start asks; none if there is nothing to choose. There are at most three besides
 * the on-call path, so the whole course gives way to the others. The primer leads to the first path that has a certificate.
 */
export function listStartAnswers(cards: readonly LessonCard[], summaryOf: (card: LessonCard) => string): PathOffer[] {
  const paths = listPaths(cards)
  const primer = findPrimer(cards)
  const after = paths.find(({ name }) => !hasOwnRecord(name))
  const answers = [...paths]
  if (primer && after)
    answers.splice(paths.indexOf(after) + 1, 0, {
      name: after.name,
      title: 'The primer first',
      minutes: primer.minutes + after.minutes,
      length: `About ${lengthText(primer.minutes)}, then ${PATH_WORDS[after.name]}`,
      about: summaryOf(primer),
      first: primer,
    })
  return answers.length > 1 ? answers.slice(0, paths.some(({ name }) => name === 'on-call') ? 4 : 3) : []
}
