import type { OwnStanding } from '../../../../contract/school-learner.ts'
import type { LessonStanding } from '../../../../contract/school.ts'
import { countText } from '../../../../views/reducers/index.ts'
import { attemptsLeft, canImprove } from '../../../stores/school/standings.ts'

/** In the reader's time zone, which it names: a deadline may have been set in another. */
export const timeText = (at: number): string =>
  new Date(at).toLocaleString('en-GB', {
    ...{ day: 'numeric', month: 'short', year: 'numeric' },
    ...{ hour: '2-digit', minute: '2-digit', timeZoneName: 'short' },
  })

const rounded = (points: number): number => Math.round(points * 100) / 100

export const pointsText = (points: number, most: number): string =>
  `${rounded(points)} of ${countText(rounded(most), 'point')}`

export const gradeText = ({ isExcused, points, pointsMax }: LessonStanding): string =>
  isExcused ? 'Excused' : points === null ? 'No grade yet' : pointsText(points, pointsMax)

/** [SC78] Says how a grade came about, in words that suit both the learner and the staff. '' if nothing has happened. */
export function explainGrade(standing: LessonStanding): string {
  const { isExcused, isOverridden, isOutdated, isRetired, points, pointsMax, waiting, handedIn } = standing
  const isByWork = !isExcused && !isOverridden
  return sentences(
    isExcused && 'Excused: this lesson does not count towards the total.',
    !isExcused && isOverridden && `An instructor has set the grade to ${pointsText(points ?? 0, pointsMax)}.`,
    handedIn !== null &&
      `The ${isByWork ? 'submission that counts' : 'best submission'} was handed in on ${timeText(handedIn)}` +
        `${standing.isLate ? `, ${latenessText(standing.daysLate)},` : ''} and earned ${pointsText(standing.earned ?? 0, pointsMax)}.`,
    handedIn !== null && standing.extraMinutes > 0 && 'The time shown is brought forward by any extra time.',
    isByWork && deductionText(standing),
    isByWork && isOutdated && 'The checks have changed since it was graded.',
    waiting > 0 && `${countText(waiting, 'submission')} ${waiting === 1 ? 'is' : 'are'} waiting for a grade.`,
    isRetired && 'This lesson has left the course.',
  )
}

const sentences = (...all: (string | false)[]): string => all.filter(Boolean).join(' ')

/** An instructor can count work as late that arrived in time. */
const latenessText = (days: number): string => (days === 0 ? 'counted as late' : `${countText(days, 'day')} late`)

function deductionText({ isLate, earned, points }: LessonStanding): string | false {
  if (!isLate || !earned || points === null) return false
  return points < earned
    ? `The penalty of ${countText(rounded(earned - points), 'point')} leaves ${rounded(points)}.`
    : 'There is no penalty.'
}

/** The sum of some grades. A lesson from which the learner is excused is left out. */
export function totalText(standings: readonly LessonStanding[]): string {
  const counted = standings.filter(({ isExcused }) => !isExcused)
  const sum = (of: (standing: LessonStanding) => number): number => counted.reduce((all, one) => all + of(one), 0)
  return pointsText(
    sum(({ points }) => points ?? 0),
    sum(({ pointsMax }) => pointsMax),
  )
}

const percent = (share: number): string => `${rounded(share * 100)}%`

function penaltyText({ late, penaltyPerDay }: LessonStanding): string | false {
  if (late === 1) return false
  if (penaltyPerDay > 0)
    return `Late work loses ${percent(penaltyPerDay)} a day${late > 0 ? `, but keeps at least ${percent(late)}` : ''}.`
  return late === 0 ? 'Late work gets no points.' : `Late work keeps ${percent(late)} of its points.`
}

function latePriceText({ lateNow, pointsMax }: OwnStanding): string | false {
  if (lateNow === null) return false
  const { days, credit } = lateNow
  const price =
    credit === 1
      ? ', without a penalty'
      : credit === 0
        ? ' and gets no points'
        : ` and keeps ${percent(credit)}: at most ${pointsText(pointsMax * credit, pointsMax)}`
  return `Work handed in now is ${latenessText(days)}${price}.`
}

function attemptsText(standing: LessonStanding): string | false {
  const left = attemptsLeft(standing)
  if (standing.attemptsAllowed === null) return false
  return left === 0 ? 'No attempts left.' : `${left} of ${countText(standing.attemptsAllowed, 'attempt')} left.`
}

/** The opening date while it lies ahead, and otherwise the deadline. */
export const dateText = ({ isOpen, opens, due, lateNow }: OwnStanding): string =>
  !isOpen ? `Opens ${timeText(opens!)}` : due === null ? '' : `${lateNow?.days ? 'Was due' : 'Due'} ${timeText(due)}`

/** [SC15] The dates, what late work costs, and the attempts that are left. `withPrice`: unless a warning names it. */
export function rulesText(standing: OwnStanding, { withPrice = true } = {}): string {
  const date = dateText(standing)
  const isAtStake = standing.isOpen && canImprove(standing)
  return sentences(
    date !== '' && `${date}.`,
    isAtStake && ((withPrice && latePriceText(standing)) || (standing.due !== null && penaltyText(standing))),
    attemptsText(standing),
  )
}

/** [SC15] What a learner should know before they hand in now; '' if it costs nothing. */
export function warningText(standing: OwnStanding): string {
  const left = attemptsLeft(standing)
  if (standing.isExcused) return 'You are excused from this lesson, so a submission gets no grade.'
  if (standing.isOverridden) return 'An instructor has set your grade, so a submission does not change it.'
  if (left === 0) return 'You have no attempts left, so further submissions do not count.'
  return sentences(
    latePriceText(standing),
    standing.lateNow !== null && standing.points !== null && 'It cannot lower your grade.',
    left === 1 && 'This is your last attempt.',
  )
}
