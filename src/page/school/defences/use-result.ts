import type { DefenceReplay, MarkedDefence, Unmarked } from '../../../contract/school-defences.ts'
import { plural } from '../../../lib/plural.ts'
import { useResource } from '../use-resource.ts'

/** Milliseconds between two requests while the school marks. */
const POLL = 2000

/** Follows the marks of a sitting that has ended. `path`: where the school has it. */
export const useResult = (path: string) =>
  useResource<MarkedDefence | Unmarked>(`${path}/result`, (result) => result !== undefined && isMarking(result) && POLL)

const isMarking = (result: MarkedDefence | Unmarked): boolean =>
  'waitsFor' in result ? result.waitsFor === 'marks' : 'replay' in result && isReplaying(result.replay)

export const isReplaying = (replay: DefenceReplay | null): boolean => replay?.marks === null && replay.problem === ''

export const unmarkedText = (why: Unmarked): string =>
  'problem' in why
    ? `The school could not mark this defence: ${why.problem}.`
    : why.waitsFor === 'marks'
      ? 'The defence has ended, and the school is marking it.'
      : 'The defence has ended. Your marks will appear here once the results are released.'

export const scoreText = ({ score, size, answers }: MarkedDefence): string =>
  `${score} of ${plural(size, 'point')}.` +
  (answers.length < size
    ? ` The time ran out with ${plural(size - answers.length, 'challenge')} to go. Unanswered challenges earn no points.`
    : '')
