import type { Ns } from '../../../lib/time.ts'
import type { FaultView } from '../faults.ts'

/** A part of a sentence. Some parts link to a moment or to a fault. */
export type SentencePart =
  | string
  | { text: string; moment: { seq: number; t: Ns } }
  | { text: string; fault: FaultView }
