import { selectCoreLessons, listCourseEditions, selectEditionLessons } from '../../../contract/course-editions.ts'
import {
  FORMAT,
  MAX_HOLDER_NAME_LENGTH,
  VERSION,
  withFingerprint,
  type Covers,
  type Evidence,
  type Work,
} from '../../../course/certify/self-study/evidence.ts'
import {
  findBuiltInTitle,
  examTitle,
  listNamedSkills,
  pickSkills,
  skillsOfCourse,
  summariseLessons,
  WHOLE_COURSE,
} from '../../../course/certify/titles-and-skills.ts'
import type { Glossary, Lesson, LessonCard } from '../../shared/stores/contract.ts'
import { accountFor } from './lesson-account.ts'
import type { LessonProgress } from '../../shared/stores/ports.ts'
import { isComplete, isPassedBefore } from '../../shared/stores/progress/progress.ts'
import { isInherited } from '../../shared/stores/progress/split-lesson-passes.ts'
import type { LabPorts } from '../../lab/stores/ports.ts'

/** A certificate that this course offers, and the lessons that it takes. */
export interface Award extends Pick<Evidence, 'kind' | 'course' | 'title' | 'skills' | 'covers'> {
  cards: (LessonCard & Pick<Lesson, 'skills'>)[]
  /** [A26] What its certificates list as skills if they were saved before the course named any. */
  summary?: string[]
  /** [D26] Those of `cards` that a learner does not need who tests out of their part. */
  skippable?: LessonCard[]
  edition?: string
  /** The same certificate in the course's earlier editions. */
  earlier?: Award[]
}

type ByLesson = Readonly<Record<string, LessonProgress>>

const minutesOf = (cards: readonly LessonCard[]): number => cards.reduce((sum, { minutes }) => sum + minutes, 0)

/** [A13] The whole course, its core path if it has one, and each exam. `title` is '' for a course without one. */
export function listAwards(
  title: string,
  cards: readonly LessonCard[],
  { objectives = {}, skills = {} }: Partial<Glossary>,
): Award[] {
  if (cards.length === 0) return []
  const course = title || findBuiltInTitle(cards)
  const ordered = cards
    .toSorted((a, b) => a.part.order - b.part.order || a.order - b.order)
    .map((card) => (skills[card.id] ? { ...card, skills: skills[card.id]! } : card))
  const described = (card: LessonCard) => ({ ...card, objectives: objectives[card.id] ?? [] })
  const hasCore = cards.some(({ isFurther }) => isFurther)
  const hasChoices = hasCore || cards.some(({ testsOut }) => testsOut)
  const awardFor = (path: Covers['path']): Award[] => {
    const [latest, ...earlier] = listCourseEditions(cards).flatMap((edition): Award[] => {
      const core = selectCoreLessons(ordered, edition)
      const its = path === 'core' ? core : selectEditionLessons(ordered, edition)
      const tested = core.filter(({ testsOut }) => testsOut).map(({ part }) => part.id)
      const award: Award = {
        kind: 'course',
        course,
        title: course || (path === 'core' ? 'The course' : WHOLE_COURSE),
        skills: skillsOfCourse(its.map(described)),
        summary: summariseLessons(its.map(described)),
        ...(hasChoices && { covers: { path, minutes: minutesOf(its), testedOut: [] } }),
        cards: its,
        skippable: core.filter(({ testsOut, part }) => !testsOut && tested.includes(part.id)),
        edition,
      }
      return its.length > 0 ? [award] : []
    })
    return latest ? [{ ...latest, ...(earlier.length > 0 && { earlier }) }] : []
  }
  return [
    ...awardFor('whole'),
    ...(hasCore ? awardFor('core') : []),
    ...ordered
      .filter(({ isExam }) => isExam)
      .map((exam): Award => ({
        kind: 'exam',
        course,
        title: examTitle(course, exam.title),
        skills: pickSkills([described(exam)]),
        cards: [exam],
      })),
  ]
}

/**
 * [D26] The certificate for someone with these passes: without the lessons that they have tested out of. A pass with the
 * solution tests out of nothing.
 */
export function afterTestingOut(award: Award, passes: readonly Pick<Work, 'id' | 'aid'>[]): Award {
  const isPassed = (card: LessonCard): boolean => passes.some(({ id }) => id === card.id)
  const tested = award.cards
    .filter((card) => card.testsOut && passes.some(({ id, aid }) => id === card.id && aid !== 'solution'))
    .map(({ part }) => part.id)
  const skipped = award.skippable?.filter((card) => tested.includes(card.part.id) && !isPassed(card)) ?? []
  if (skipped.length === 0) return award
  const cards = award.cards.filter((card) => !skipped.includes(card))
  const testedOut = [...new Set(skipped.map(({ part }) => part.title))]
  const named = listNamedSkills(cards)
  const skills = named.length > 0 ? named : award.summary!
  return { ...award, cards, skills, covers: { ...award.covers!, minutes: minutesOf(cards), testedOut } }
}

/** [A18] The learner's own certificate. It is of an earlier edition if they finished the course before it grew. */
export function chooseAwardEdition(award: Award, byLesson: ByLesson): Award {
  const passes = Object.values(byLesson)
    .filter(isComplete)
    .map(({ lessonId, aid }) => ({ id: lessonId, aid }))
  const editions = [award, ...(award.earlier ?? [])].map((one) => afterTestingOut(one, passes))
  const finished = editions.filter(({ cards }, i) =>
    cards.every(({ id }) => isPassedBefore(byLesson[id], editions[i - 1]?.edition)),
  )
  // Lessons that were added later must not, by themselves, turn a finished part into one that was tested out of.
  const better = (newer: Award, older: Award): Award =>
    newer.covers?.testedOut.length && newer.cards.every((card) => older.cards.includes(card)) ? older : newer
  return finished.length > 0 ? finished.reduce(better) : editions[0]!
}

/** What stands between a learner and a certificate. `withoutWork`: passed, but only the result is stored. */
export const findUnmetRequirements = (
  { cards }: Award,
  byLesson: ByLesson,
): Record<'unfinished' | 'withoutWork', LessonCard[]> => ({
  unfinished: cards.filter(({ id }) => !isComplete(byLesson[id])),
  withoutWork: cards.filter(({ id }) => isComplete(byLesson[id]) && byLesson[id]!.work === undefined),
})

export const isEarned = (award: Award, byLesson: ByLesson): boolean =>
  Object.values(findUnmetRequirements(award, byLesson)).every((cards) => cards.length === 0)

/** A name as a certificate has it: on one line, and without characters that change the direction of other text. */
export const printedName = (typed: string): string =>
  typed
    .replace(/[\u202a-\u202e\u2066-\u2069]/g, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .slice(0, MAX_HOLDER_NAME_LENGTH)
    .replace(/\p{Cs}/gu, '')
    .trim()

/** The learner's own calendar day, such as 2026-12-24. */
export const formatLocalDay = (ms: number): string =>
  new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 10)

/** Puts together the evidence for an award that is earned. */
export function buildEvidence(
  { kind, course, title, skills, covers, cards }: Award,
  byLesson: ByLesson,
  { name, site, incidents }: Pick<Evidence, 'name' | 'site' | 'incidents'>,
  { versions, now }: Pick<LabPorts, 'versions' | 'now'>,
): Evidence {
  return withFingerprint({
    format: FORMAT,
    version: VERSION,
    name,
    date: formatLocalDay(Math.max(...cards.map(({ id }) => byLesson[id]!.finished ?? 0)) || now()),
    kind,
    course,
    title,
    skills,
    ...(covers && { covers }),
    ...(kind === 'course' && incidents && { incidents }),
    site,
    versions: { faultline: versions?.faultline ?? '', course: versions?.course ?? '' },
    lessons: cards.map((card) => ({
      ...toWorkEvidence(card, byLesson[card.id]!),
      ...(kind === 'course' && accountFor(card, byLesson[card.id])),
    })),
  })
}

export function toWorkEvidence(card: LessonCard, progress: LessonProgress): Work {
  const [{ id, title, isSitting }, { work }] = [card, progress]
  const { points, pointsMax } = isInherited(card, progress) ? { points: 0, pointsMax: 0 } : progress
  const { edition, version, sandbox, edits, checks } = work!
  // The best result of a sitting may have come from another browser, without its file.
  return {
    id,
    title,
    ...(edition && { edition }),
    version,
    sandbox,
    points: isSitting ? (checks[0]?.points ?? points) : points,
    pointsMax,
    edits,
  }
}
