import { classifyCallError } from '../../../contract/call-error-kinds.ts'
import type { Outcome } from './history.ts'

/**
 * Returns the outcome in a word or two, for a list: "refused" for "connection refused: no service publishes port 80".
 */
export function outcomeWord(outcome: Outcome): string {
  if (outcome.kind === 'answered') return String(outcome.status)
  return outcome.kind === 'waiting' ? 'waiting' : (classifyCallError(outcome.error)?.cause ?? outcome.error)
}
