import type { Aid } from '../../contract/lesson-progress.ts'
import { plural } from '../../lib/plural.ts'
import { withoutBidi } from './wording.ts'

/**
 * [A23] How lessons were passed and defended, in the words that records and both kinds of certificate share. They are
 * part of the format of a certificate of self-study: changing them needs a new version of the evidence.
 */

export interface Score {
  score: number
  challenges: number
  /** An instructor has overridden the marks. */
  isByHand?: true
}

/** The best of a learner's defences of one lesson. */
export interface BestDefence extends Score {
  attempts: number
}

export interface LessonAccount {
  title: string
  /** Absent if it was not recorded. */
  aid?: Aid | undefined
  /** The unsupervised one. */
  defence?: BestDefence | undefined
  supervisedDefence?: BestDefence | undefined
}

/** Of equally good defences, the longer one counts. */
export function findBestDefence(defences: readonly Score[] = []): BestDefence | undefined {
  const possible = defences.filter(({ score, challenges }) => challenges > 0 && score <= challenges)
  const [best] = possible.toSorted(
    (a, b) => b.score / b.challenges - a.score / a.challenges || b.challenges - a.challenges,
  )
  if (best === undefined) return undefined
  const { score, challenges, isByHand } = best
  return { score, challenges, attempts: possible.length, ...(isByHand && { isByHand }) }
}

export const defenceText = ({ score, challenges, attempts, isByHand }: BestDefence): string =>
  `${score} of ${challenges}${isByHand ? ' (set by hand)' : attempts > 1 ? ` (best of ${attempts})` : ''}`

export const aidText = (aid: Aid | undefined): string =>
  aid === undefined ? 'Not recorded' : aid === 'none' ? 'Not used' : 'Used'

export const UNSUPERVISED_DEFENCE = 'An unsupervised defence can be done with help.'

const quoted = ({ title }: LessonAccount): string => `“${withoutBidi(title)}”`

/** Names the lessons that were passed with the model solution, and counts the others. */
export function describeSolutions(lessons: readonly LessonAccount[]): string {
  const having = (aid: Aid | undefined) => lessons.filter((lesson) => lesson.aid === aid)
  const [borrowed, own, unknown] = [having('solution'), having('none'), having(undefined)]
  if (unknown.length === lessons.length) return 'Use of the model solution was not recorded.'
  const counted = ({ length }: readonly unknown[]): string => plural(length, 'lesson')
  return [
    borrowed.length > 0 &&
      `Passed with the model solution, or part of it: ${
        borrowed.length === lessons.length && lessons.length > 1 ? 'every lesson' : borrowed.map(quoted).join(', ')
      }.`,
    own.length > 0 && `Passed without opening the model solution in that attempt: ${counted(own)}.`,
    unknown.length > 0 && `Not recorded: ${counted(unknown)}.`,
  ]
    .filter(Boolean)
    .join(' ')
}

/** Names each defence with its score; '' if there is none. */
export function describeDefences(lessons: readonly LessonAccount[]): string {
  const list = (key: 'defence' | 'supervisedDefence'): string =>
    lessons.flatMap((lesson) => (lesson[key] ? `${quoted(lesson)}, ${defenceText(lesson[key])}` : [])).join('; ')
  const [supervised, unsupervised] = [list('supervisedDefence'), list('defence')]
  return [
    (supervised || unsupervised) && 'In a defence, the holder finds bugs that were put into the code that passed.',
    supervised && `Supervised, and marked by the issuer: ${supervised}.`,
    unsupervised && `Not supervised: ${unsupervised}. ${UNSUPERVISED_DEFENCE}`,
  ]
    .filter(Boolean)
    .join(' ')
}
