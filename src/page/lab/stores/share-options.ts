import type { Secret } from '../../shared/secrets/stores/redaction.ts'

/** What the user has asked to have in a link. By default it has neither secrets nor a draft's solution. */
export interface ShareOptions {
  withSecrets?: boolean
  withSolution?: boolean
  /** Is told the secrets that were found, whether or not the link has them. */
  onSecrets?(secrets: Secret[]): void
}

/** [PG24] The run has had a draft's solution or a mutant, and the author has not asked to share that. */
export class SolutionInLink extends Error {
  override name = 'SolutionInLink'
  override message = 'This run contains the lesson’s solution or a mutant, so no link was created.'
}
