import type { Accommodation, Decision, Member, Policy } from '../../../contract/school-teach.ts'
import { plural } from '../../../lib/plural.ts'
import { timeText } from './times.ts'

export const roundToHundredths = (points: number): number => +points.toFixed(2)

export const percent = (share: number): number => roundToHundredths(share * 100)

/** For a median, where decimals would suggest more than there is. */
export const shareText = (share: number | null): string => (share === null ? '–' : `${Math.round(share * 100)}%`)

export const joinWithDots = (...parts: (string | false)[]): string => parts.filter(Boolean).join(' · ')

/** Tells namesakes apart. */
export const numberedName = ({ name, studentNumber }: { name: string; studentNumber: string }): string =>
  studentNumber ? `${name} (${studentNumber})` : name

export const nameAndNumber = ({ name, entry }: Pick<Member, 'name' | 'entry'>): string =>
  numberedName({ name, studentNumber: entry?.studentNumber ?? '' })

/** '' if there is none. */
export const accommodationText = ({ extraDays, extraMinutes, excusedUntil }: Accommodation): string =>
  joinWithDots(
    extraDays > 0 && `${plural(extraDays, 'extra day')} for every deadline`,
    extraMinutes > 0 && `${plural(extraMinutes, 'extra minute')} for every exam`,
    excusedUntil !== null && `Excused from what was due by ${timeText(excusedUntil)}`,
  )

export function policyText({ opens, due, late, penaltyPerDay, attempts, extraMinutes }: Policy): string {
  const penalty =
    penaltyPerDay > 0
      ? `late work loses ${percent(penaltyPerDay)}% a day, down to ${percent(late)}%`
      : `late work is worth ${percent(late)}%`
  return joinWithDots(
    opens !== null && `Opens ${timeText(opens)}`,
    due === null ? 'No deadline' : `Due ${timeText(due)} · ${penalty}`,
    attempts === null ? 'any number of attempts' : plural(attempts, 'attempt'),
    extraMinutes > 0 && plural(extraMinutes, 'extra minute'),
  )
}

/** '' if it decides nothing. */
export function decisionText(decision: Partial<Decision>): string {
  const { points, excused, extension, late, extraAttempts = 0, extraMinutes = 0, bonus = 0, comment = '' } = decision
  return joinWithDots(
    points != null && `Override: ${plural(roundToHundredths(points), 'point')}`,
    bonus > 0 && plural(roundToHundredths(bonus), 'bonus point'),
    excused === true && 'Excused',
    extension != null && `Extension until ${timeText(extension)}`,
    late != null && (late ? 'Counts as late' : 'Counts as on time'),
    extraAttempts > 0 && plural(extraAttempts, 'extra attempt'),
    extraMinutes > 0 && plural(extraMinutes, 'extra minute'),
    comment !== '' && `Comment: “${comment}”`,
  )
}
