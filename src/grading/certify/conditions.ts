import { describeDefences, describeSolutions, findBestDefence } from '../../course/certify/account.ts'
import { plural } from '../../lib/plural.ts'
import type { Achievement } from './achievements.ts'
import type { ResultRow } from './results-file.ts'

/** `pass`: the share of the points that a lesson needs. `conditions`: the issuer's own words, if there are any. */
export interface Terms {
  pass: number
  conditions: string | undefined
}

interface Passed {
  lesson: Achievement['lessons'][number]
  row: ResultRow
}

/** Says how a badge was earned, and claims nothing that the results do not show. */
export function conditionsText(passed: readonly Passed[], { pass, conditions }: Terms): string {
  const byHand = passed.filter(({ row }) => row.override)
  const sittings = passed.filter(({ lesson, row }) => lesson.sitting && row.best?.grade.sitting)
  const checked = passed.filter(({ lesson, row }) => !lesson.sitting && !row.override)
  const each = `each ${checked.length < passed.length ? 'other ' : ''}lesson`
  const needed = pass === 1 ? 'full points' : `at least ${+(pass * 100).toFixed(2)}% of the points`
  const work = passed.some(({ row }) => row.supervisedDefences?.length) ? 'Apart from defences, the work' : 'The work'
  const titles =
    byHand.length > 3 ? plural(byHand.length, 'lesson') : byHand.map(({ lesson }) => `“${lesson.title}”`).join(', ')
  return [
    ...sittings.map(sittingText),
    ...(byHand.length > 0 ? [`The instructor set the points for ${titles} by hand.`] : []),
    ...(checked.length > 0
      ? [
          `The issuer graded the work for ${each} with automated checks, and required ${needed}.`,
          "Learners could run a lesson's checks as often as they liked before submitting.",
        ]
      : []),
    conditions ?? `${work} was not supervised${passed.some(({ lesson }) => lesson.sitting) ? '' : ' or timed'}.`,
    ...listAccount(passed),
  ].join(' ')
}

/** [A24] A sitting has neither a solution to open nor a defence. */
function listAccount(passed: readonly Passed[]): string[] {
  const lessons = passed
    .filter(({ lesson }) => !lesson.sitting)
    .map(({ lesson, row }) => ({
      title: lesson.title,
      aid: row.best?.reported?.aid,
      defence: findBestDefence(row.best?.reported?.defences),
      supervisedDefence: findBestDefence(row.supervisedDefences),
    }))
  if (lessons.length === 0) return []
  const reported = [
    lessons.some(({ aid }) => aid) && 'use of the model solution',
    lessons.some(({ defence }) => defence) && 'unsupervised defences',
  ].filter(Boolean)
  return [
    describeSolutions(lessons),
    describeDefences(lessons),
    reported.length > 0 ? `For ${reported.join(' and ')}, the issuer relies on the holder's own browser.` : '',
  ].filter(Boolean)
}

function sittingText({ lesson, row }: Passed): string {
  const { minutes = lesson.minutes, pause: most = lesson.sitting!.pause } = row.best!.grade.sitting!
  const pause =
    most === null ? 'unlimited pauses' : most === 0 ? 'no pause' : `up to ${plural(most, 'minute')} of pause`
  return (
    `${lesson.title}: ${minutes} minutes on a running system with ${pause}, replayed by the issuer ` +
    `(${plural(row.attempts.length, 'sitting')} submitted).`
  )
}
