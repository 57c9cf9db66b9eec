import type {
  Candidate,
  Ending,
  ExamRoll,
  OfficialSitting,
  Score,
  SittingReopening,
} from '../../../contract/school-exams.ts'
import { plural } from '../../../lib/plural.ts'
import { timeText } from '../staff/times.ts'

export const ENDINGS: Record<Exclude<Ending, 'handed-in'>, string> = {
  expired: 'The sitting was not handed in, so it ended when its time was up.',
  outdated: 'The exam was changed during the sitting, so the sitting ended early.',
}

/** For a sitting that has ended. */
export function scoreText(score: Score): string {
  if (score === null) return 'Being graded'
  if (score === 'none') return 'Not graded'
  return `${score.passed ? 'Passed' : 'Not passed'}, ${score.points} of ${score.pointsMax}`
}

export function outcomeText({ ending, result, problem, isHeld }: OfficialSitting): string {
  if (isHeld) return 'Result held back'
  if (problem !== '') return `Not graded: ${problem}`
  return ending === null ? 'Running' : scoreText(result)
}

export const formatCandidateName = ({ name, identifier }: Pick<Candidate, 'name' | 'identifier'>): string =>
  identifier ? `${name} (${identifier})` : name

export const conditionsText = ({ minutes, extraMinutes, attempts, opens, due }: Omit<ExamRoll, 'candidates'>): string =>
  [
    minutes === null ? 'No longer in the course' : plural(minutes, 'minute'),
    extraMinutes > 0 && `${plural(extraMinutes, 'extra minute')} for all`,
    attempts === null ? 'no limit on attempts' : plural(attempts, 'attempt'),
    opens !== null && `opens ${timeText(opens)}`,
    due !== null && `due ${timeText(due)}`,
  ]
    .filter(Boolean)
    .join(' · ')

export const reopeningText = ({ minutes, until }: SittingReopening): string =>
  `Reopened with ${plural(minutes, 'minute')}. They can continue until ${timeText(until)}.`
