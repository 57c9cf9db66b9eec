import type { Grade } from '../../../course/stores/history.ts'

/** What a reviewer has done with a pull request. */
export interface Judgement {
  isApproved: boolean
  /** They requested changes at first, and then approved after all. */
  hasWavered: boolean
  /** They pointed to a line that causes the bug. */
  hasLine: boolean
  hasProof: boolean
}

/** [RV4] Requesting changes without the line or a proof is a guess. */
export function gradeJudgement(hasBug: boolean, { isApproved, hasWavered, hasLine, hasProof }: Judgement): Grade {
  if (isApproved === hasBug) return 'again'
  if (isApproved) return hasWavered ? 'good' : 'easy'
  if (hasProof) return hasLine ? 'easy' : 'good'
  return hasLine ? 'hard' : 'again'
}
