import type { Grade, Item } from './history.ts'
import type { Review } from '../../../../contract/review.ts'
import type { Files } from '../../../shared/stores/contract.ts'
import type { Bench } from '../../trial/stores/bench.ts'

/** What a reviewer has done with a pull request. */
export interface Judgement {
  isApproved: boolean
  /** They requested changes at first, and then approved after all. */
  hasWavered: boolean
  /** They pointed to a line that causes the bug. */
  hasLine: boolean
  hasProof: boolean
}

export interface OpenPull {
  review: Review
  /** The project without the change. */
  main: Files
  /** Runs moves without the change and with it. */
  openBench(): Promise<Bench>
}

export interface Pulls {
  record(item: Item, grade: Grade): Promise<void>
  open(pull: Item): Promise<OpenPull>
  /** Returns the memory of its labs. */
  release(): void
}

/** [RV4] Requesting changes without the line or a proof is a guess. */
export function gradeJudgement(hasBug: boolean, { isApproved, hasWavered, hasLine, hasProof }: Judgement): Grade {
  if (isApproved === hasBug) return 'again'
  if (isApproved) return hasWavered ? 'good' : 'easy'
  if (hasProof) return hasLine ? 'easy' : 'good'
  return hasLine ? 'hard' : 'again'
}
