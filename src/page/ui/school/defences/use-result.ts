import type { DefenceReplay, MarkedDefence, Unmarked } from '../../../../contract/school-defences.ts'
import { plural } from '../../../../lib/plural.ts'
import { usePolling } from '../exams/use-polling.ts'
import { useResource } from '../use-school.ts'

/** Milliseconds between two requests while the school marks. */
const POLL = 2000

/** Follows the marks of a sitting that has ended. `path`: where the school has it. */
export function useResult(path: string) {
  const loaded = useResource<MarkedDefence | Unmarked>(`${path}/result`)
  const { data = { problem: '' } } = loaded
  const isMarking = 'waitsFor' in data ? data.waitsFor === 'marks' : 'replay' in data && isReplaying(data.replay)
  usePolling(loaded.reload, isMarking ? POLL : null)
  return loaded
}

export const isReplaying = (replay: DefenceReplay | null): boolean => replay?.marks === null && replay.problem === ''

export const unmarkedText = (why: Unmarked): string =>
  'problem' in why
    ? `The school could not mark this defence: ${why.problem}.`
    : why.waitsFor === 'marks'
      ? 'The defence has ended, and the school is marking it.'
      : 'The defence has ended. You get your marks when your instructor releases them.'

export const scoreText = ({ score, size, answers }: MarkedDefence): string =>
  `${score} of ${plural(size, 'point')}.` +
  (answers.length < size ? ` The time ran out with ${plural(size - answers.length, 'challenge')} to go.` : '')
