import type { CheckResult } from '../contract/grade.ts'
import type { Variant } from './variants.ts'

/** How a starter, a solution or a mutant has fared. */
export interface VariantReport {
  kind: Variant['kind'] | 'review' | 'text'
  name: string
  ok: boolean
  /** The checks could not run. The lesson is broken, which is not the same as a wrong verdict. */
  broken: boolean
  summary: string
  problems: string[]
  points: number
  pointsMax: number
  wallMs: number
  /** Nothing ran: the results are those of an earlier check. */
  cached?: boolean
  results: CheckResult[]
}
