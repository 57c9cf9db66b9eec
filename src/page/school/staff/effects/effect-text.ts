import type { Total } from '../../../../contract/scheme.ts'
import type {
  BeforeAndAfter,
  ExceptionEffect,
  LearnerEffect,
  LessonEffect,
  LessonResult,
} from '../../../../contract/school-actions.ts'
import { plural } from '../../../../lib/plural.ts'
import { numberedName } from '../format-text.ts'
import { timeText } from '../times.ts'
import type { ChangeRow } from './ChangeTable.tsx'

const shareOf = (points: number, outOf: number): number => (outOf === 0 ? 0 : Math.round((1e6 * points) / outOf))

const totalText = (sum: Total | null): string =>
  sum === null || (sum.total === 0 && sum.outOf === 0) ? 'No total' : `${sum.total} of ${sum.outOf}`

const totalGain = ({ before, after }: LearnerEffect['total']): number =>
  before?.outOf && after?.outOf ? shareOf(after.total, after.outOf) - shareOf(before.total, before.outOf) : 0

export const pointsText = (grade: Pick<LessonResult, 'points' | 'pointsMax' | 'isExcused'> | null): string =>
  grade?.isExcused ? 'Excused' : grade?.points == null ? 'No grade' : `${grade.points} of ${grade.pointsMax}`

function gradeGain({ before, after }: LessonEffect): number {
  if (before?.isExcused || after?.isExcused) return 0
  const share = (result: LessonResult | null) => (result ? shareOf(result.points ?? 0, result.pointsMax) : 0)
  return share(after) - share(before)
}

/** Mentions a pass only where that changes. */
function resultText({ before, after }: LessonEffect, result: LessonResult | null): string {
  const passChanges = before !== null && after !== null && before.isPassed !== after.isPassed
  const words = [
    pointsText(result),
    passChanges && (result!.isPassed ? 'passed' : 'not passed'),
    result?.isHeld ? 'held back' : result && before?.isHeld && 'released',
  ]
  return words.filter(Boolean).join(', ')
}

/** A learner who leaves one class for another gets one comparison, of the old class with the new. */
export function joinMove(learners: readonly LearnerEffect[]): readonly LearnerEffect[] {
  const left = learners.find(({ total }) => total.after === null)
  const came = learners.find(({ learner, total }) => total.before === null && learner.id === left?.learner.id)
  if (left === undefined || came === undefined) return learners
  const lessons = new Map(left.lessons.map((one) => [one.lesson, one]))
  for (const one of came.lessons) lessons.set(one.lesson, { ...one, before: lessons.get(one.lesson)?.before ?? null })
  const total = { before: left.total.before, after: came.total.after }
  return learners.flatMap((one) =>
    one === came ? [] : one === left ? { ...left, total, lessons: [...lessons.values()] } : one,
  )
}

const differs = <T>({ before, after }: BeforeAndAfter<T>, textOf: (side: T) => string): boolean =>
  textOf(before) !== textOf(after)

/** `classNameOf` returns '' unless the class has to be named. */
export const toRows = (learners: readonly LearnerEffect[], classNameOf: (id: string) => string): ChangeRow[] =>
  learners.flatMap(({ learner, classId, total, lessons }) => {
    const row = (id: string, what: string) => ({
      key: `${classId} ${learner.id} ${id}`,
      name: `${[numberedName(learner), classNameOf(classId)].filter(Boolean).join(' in ')}: ${what}`,
    })
    const ofTotal = { ...row('', 'Total'), before: totalText(total.before), after: totalText(total.after) }
    return [
      ...lessons.map((one) => ({
        ...row(one.lesson, one.title),
        ...{ before: resultText(one, one.before), after: resultText(one, one.after), gain: gradeGain(one) },
      })),
      ...(differs(total, totalText) ? [{ ...ofTotal, gain: totalGain(total) }] : []),
    ]
  })

export const toDeadlineRows = (deadlines: ExceptionEffect['deadlines']): ChangeRow[] =>
  deadlines.map(({ lesson, title, before, after }) => ({
    ...{ key: lesson, name: title, gain: 0 },
    ...{ before: `Due ${timeText(before)}`, after: `Due ${timeText(after)}` },
  }))

/** Counts what changes, in a sentence. */
export function summarise(learners: readonly LearnerEffect[]): string {
  const grades = learners.flatMap(({ lessons }) => lessons).filter((one) => differs(one, pointsText))
  const lower = grades.filter((one) => gradeGain(one) < 0).length
  const totals = learners.filter(({ total }) => differs(total, totalText)).length
  const counts = [
    grades.length > 0 && `${plural(grades.length, 'grade')}${grades.length > 1 && lower > 0 ? ` (${lower} down)` : ''}`,
    totals > 0 && plural(totals, 'total'),
  ].filter(Boolean)
  return `This changes ${counts.join(' and ') || 'no grade'}.`
}

/** What is easily overlooked among the figures. */
export function listWarnings(learners: readonly LearnerEffect[]): string[] {
  const count = (test: (one: LessonEffect) => boolean | undefined) =>
    learners.filter(({ lessons }) => lessons.some(test)).length
  const counts = {
    'will now see a held-back result': count(({ before, after }) => before?.isHeld && after?.isHeld === false),
    'will no longer see a result': count(({ before, after }) => before?.isHeld === false && after?.isHeld),
    'will no longer pass a lesson': count(({ before, after }) => before?.isPassed && !after?.isPassed),
  }
  return Object.entries(counts).flatMap(([text, many]) => (many === 0 ? [] : `${plural(many, 'learner')} ${text}.`))
}
