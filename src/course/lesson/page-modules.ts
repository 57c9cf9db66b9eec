import type { Lesson, LessonCard, LoadedLesson } from '../../contract/lesson.ts'
import type { CourseReviews, PuzzleOffer } from '../../contract/review.ts'
import { hasIncidents } from '../../contract/traffic-check.ts'
import { offerPuzzles } from '../review/list-puzzles.ts'
import type { CourseText } from './course-text.ts'
import { withoutModelAnswers } from './hide-solutions.ts'

/** The part of a lesson that a page needs for its card. Mutants are only for the author. */
export const toLessonCard = ({
  id,
  part,
  order,
  title,
  summary,
  language,
  minutes,
  points,
  guards,
  sitting,
  introduces,
  added,
  splitFrom,
  movedCheck,
  isFurther,
  pathChanges,
  testsOut,
  isInShortCourse,
  isOnCall,
  isOptional,
  milestone,
  checks,
}: Lesson): LessonCard => ({
  id,
  part,
  order,
  title,
  summary,
  minutes,
  points,
  ...(language && { language }),
  ...(sitting ? { isSitting: true } : {}),
  ...(sitting?.badge ? { isExam: true } : {}),
  ...(sitting?.daily ? { daily: true } : {}),
  ...(milestone?.earlier.length && hasIncidents({ checks }) ? { hasIncidents: true } : {}),
  ...(added ? { added } : {}),
  ...(splitFrom && movedCheck ? { splitFrom, movedCheck } : {}),
  ...(isFurther ? { isFurther } : {}),
  ...(pathChanges ? { pathChanges } : {}),
  ...(testsOut ? { testsOut } : {}),
  ...(isInShortCourse ? { isInShortCourse } : {}),
  ...(isOnCall ? { isOnCall } : {}),
  ...(isOptional ? { isOptional } : {}),
  ...(introduces ? { introduces } : {}),
  ...(guards?.length ? { guardCount: guards.length } : {}),
})

/** Includes the lab, so that a page whose files nobody has edited does not have to parse Compose files. */
export const lessonModule = (
  { lesson, lab, variants }: LoadedLesson,
  { prose, ofVariants }: Pick<CourseText, 'prose' | 'ofVariants'>,
): string =>
  (variants ? moduleOfRepeats : jsonModule)({
    ...lesson,
    prose: prose.get(lesson.id),
    lab,
    ...(lesson.sitting?.solutions === false ? { sitting: withoutModelAnswers(lesson.sitting) } : {}),
    ...(variants
      ? { variants: variants.map((one, i) => ({ ...one.lesson, prose: ofVariants.get(lesson.id)?.[i], lab: one.lab })) }
      : {}),
  })

/** The pull requests of all lessons, apart from the lessons, which would otherwise be slower to open. */
export const reviewsModule = (all: readonly LoadedLesson[]): string => jsonModule(reviewsOf(all))

export const puzzleOfferOf = (all: readonly LoadedLesson[]): PuzzleOffer | undefined => offerPuzzles(reviewsOf(all))

const reviewsOf = (all: readonly LoadedLesson[]): CourseReviews =>
  Object.fromEntries(all.flatMap(({ lesson, reviews }) => (reviews?.length ? [[lesson.id, reviews]] : [])))

/** Browsers parse a JSON string faster than the same object written as JavaScript. */
export const jsonModule = (value: unknown): string =>
  `export default JSON.parse(${JSON.stringify(JSON.stringify(value))})\n`

/** A shorter text is not worth a place in the table. */
const LONG = 100

/** Like `jsonModule`, but has each long text once: the variants of a lesson share most of their files. */
function moduleOfRepeats(value: unknown): string {
  const texts = new Map<string, number>()
  const json = JSON.stringify(value, (_key, one: unknown) => {
    if (typeof one !== 'string' || one.length < LONG) return one
    if (!texts.has(one)) texts.set(one, texts.size)
    return { '\0': texts.get(one) }
  })
  return `const texts = ${JSON.stringify([...texts.keys()])}
export default JSON.parse(${JSON.stringify(json)}, (key, one) => (one?.['\\0'] === undefined ? one : texts[one['\\0']]))
`
}
