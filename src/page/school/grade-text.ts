import type { PlaceInTotal, Total } from '../../contract/scheme.ts'
import { isDefenceId } from '../../contract/school-defences.ts'
import { DOUBTS } from '../../contract/school-doubts.ts'
import type { OwnStanding } from '../../contract/school-learner.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { countText } from '../../views/reducers/index.ts'
import { attemptsLeft, awaitsRelease, canImprove } from './stores/standings.ts'

/** In the reader's time zone, which it names: a deadline may have been set in another. */
export const timeText = (at: number): string =>
  new Date(at).toLocaleString('en-GB', {
    ...{ day: 'numeric', month: 'short', year: 'numeric' },
    ...{ hour: '2-digit', minute: '2-digit', timeZoneName: 'short' },
  })

const rounded = (points: number): number => Math.round(points * 100) / 100

export const pointsText = (points: number, most: number): string =>
  `${rounded(points)} of ${countText(rounded(most), 'point')}`

export function gradeText(standing: LessonStanding | OwnStanding): string {
  const { isExcused, points, pointsMax } = standing
  if (isExcused) return 'Excused'
  if ('submissions' in standing && awaitsRelease(standing)) return 'Handed in'
  return points === null ? 'No grade yet' : pointsText(points, pointsMax)
}

const releaseText = ({ release, due }: LessonStanding): string =>
  release === 'deadline' && due !== null
    ? 'Results are released after the deadline.'
    : 'Results appear when your instructor releases them.'

/** The part of the maximum that the checks give. */
export const checksMaxOf = ({ pointsMax, marks }: LessonStanding): number =>
  rounded(pointsMax - (marks?.pointsMax ?? 0))

/** [SC78] Says how a grade came about, in words that suit both the learner and the staff. '' if nothing has happened. */
export function explainGrade(standing: LessonStanding): string {
  const { isExcused, isOverridden, isOutdated, isRetired, points, pointsMax, waiting, handedIn, marks, bonus } =
    standing
  const isByWork = !isExcused && !isOverridden && standing.doubt === ''
  const isDefence = isDefenceId(standing.lesson)
  const [work, began] = isDefence ? ['defence', 'began'] : ['submission', 'was handed in']
  return sentences(
    standing.doubt !== '' && `There is no grade yet, because ${DOUBTS[standing.doubt].why}.`,
    isExcused && 'Excused: this lesson does not count towards the total.',
    !isExcused && isOverridden && `An instructor has set the grade to ${pointsText(points ?? 0, pointsMax)}.`,
    handedIn !== null &&
      `The ${isByWork ? `${work} that counts` : `best ${work}`} ${began} on ${timeText(handedIn)}` +
        `${standing.isLate ? `, ${latenessText(standing.daysLate)},` : ''} and earned ${pointsText(standing.earned ?? 0, checksMaxOf(standing))}${marks ? ' from the checks' : ''}.`,
    handedIn !== null &&
      !isDefence &&
      standing.extraMinutes > 0 &&
      'Any extra time has been subtracted from the time shown.',
    isByWork &&
      handedIn !== null &&
      marks !== null &&
      (marks.points === null
        ? `Marking can add up to ${countText(marks.pointsMax, 'point')}.`
        : `Marking added ${pointsText(marks.points, marks.pointsMax)}.`),
    isByWork && deductionText(standing),
    isByWork &&
      rounded((points ?? 0) - bonus) > rounded((standing.earned ?? 0) + (marks?.points ?? 0)) &&
      'A sitting that did not pass earned more points, so the grade uses those points.',
    !isExcused && bonus > 0 && `The grade includes a bonus of ${countText(bonus, 'point')}.`,
    isByWork &&
      isOutdated &&
      'The checks have changed since this work was graded. The grade stands unless it is regraded.',
    waiting > 0 && `${countText(waiting, 'submission')} ${waiting === 1 ? 'is' : 'are'} waiting for a grade.`,
    isRetired && 'This lesson has been removed from the course.',
  )
}

const sentences = (...all: (string | false)[]): string => all.filter(Boolean).join(' ')

/** An instructor can count work as late that arrived in time. */
const latenessText = (days: number): string => (days === 0 ? 'counted as late' : `${countText(days, 'day')} late`)

function deductionText({ isLate, marks, bonus, ...own }: LessonStanding): string | false {
  const earned = rounded((own.earned ?? 0) + (marks?.points ?? 0))
  if (!isLate || !earned || own.points === null) return false
  const points = rounded(own.points - bonus)
  return points < earned
    ? `The late penalty of ${countText(rounded(earned - points), 'point')} leaves ${rounded(points)}.`
    : 'There is no penalty.'
}

export const totalText = ({ total, outOf }: Total): string =>
  total + outOf === 0 ? 'no total yet' : pointsText(total, outOf)

const PLACES: Partial<Record<PlaceInTotal, string>> = {
  bonus: 'This lesson earns bonus points.',
  dropped: 'This is one of your lowest grades, so it is dropped from your total.',
  practice: 'This lesson does not count towards your total.',
  doubt: 'Your total excludes this lesson, and is not final until the lesson has a grade.',
}

/** [SC110] What a lesson does in the total, unless that is obvious. */
export function placeText({ points, weight, due }: LessonStanding, place: PlaceInTotal | undefined): string {
  return sentences(
    (place && PLACES[place]) ?? false,
    place === 'not-due' &&
      points !== null &&
      `This lesson is added to your total ${due === null ? 'when it opens' : 'at the deadline'}.`,
    place === 'counted' && points === null && due !== null && 'This lesson counts as 0 in your total.',
    weight !== 1 && place !== 'practice' && `This lesson’s points are multiplied by ${weight} in your total.`,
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

/** [SC120] */
function groupText({ partners }: OwnStanding): string | false {
  if (partners === undefined) return false
  if (partners.length === 0) return 'This is group work, but you have no partner yet, so you hand in alone.'
  return `This is group work: a hand-in also counts for ${new Intl.ListFormat('en-GB').format(partners)}.`
}

/** The opening date while it lies ahead, and otherwise the deadline. */
export const dateText = ({ isOpen, opens, due, lateNow }: OwnStanding): string =>
  !isOpen ? `Opens ${timeText(opens!)}` : due === null ? '' : `${lateNow?.days ? 'Was due' : 'Due'} ${timeText(due)}`

/** [SC15] The dates, what late work costs, and the attempts that are left. `withPrice`: unless a warning names it. */
export function rulesText(standing: OwnStanding, { withPrice = true } = {}): string {
  if (standing.isReopened) return 'Your instructor has reopened your sitting, so you can continue.'
  const date = dateText(standing)
  const isAtStake = standing.isOpen && canImprove(standing)
  return sentences(
    date !== '' && `${date}.`,
    isAtStake && ((withPrice && latePriceText(standing)) || (standing.due !== null && penaltyText(standing))),
    attemptsText(standing),
    groupText(standing),
    standing.isHeld === true && releaseText(standing),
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
    standing.lateNow !== null && standing.points !== null && 'Handing in again cannot lower your grade.',
    left === 1 && 'This is your last attempt.',
  )
}
