import type { Ns } from '../../lib/time.ts'
import type { SourceRange } from '../../protocols/promql/errors.ts'
import type { Completion } from './complete-promql.ts'
import type { SeenRequest } from './seen-requests.ts'

/** What a run's log has brought since the last time. `epoch`: ms since 1970 at its start. */
export interface MetricsUpdate {
  epoch: number
  samples: readonly { process: string; text: string }[]
  requests: readonly SeenRequest[]
}

/** `source`: the process of a Prometheus, or '' for the run's requests as the network saw them. */
interface About {
  source: string
  experimental?: boolean
}
export type Question = About &
  (
    | { kind: 'range'; expression: string; from: Ns; to: Ns; step: Ns }
    | { kind: 'instant'; expression: string; at: Ns }
    | { kind: 'complete'; text: string; cursor: number; at: Ns }
    /** The values of a label, of the series that a selector finds or of all. */
    | { kind: 'values'; selector: string; label: string; at: Ns }
  )
/** Questions that belong together, whose answers come in the same order. */
export interface Questions {
  kind: 'all'
  questions: readonly Question[]
}

export type LabelSet = Record<string, string>
/** `help`: the way out, in words for learners. */
export interface Failure {
  error: string
  place: SourceRange | null
  help: string
}
export interface RangeAnswer {
  times: Ns[]
  series: { labels: LabelSet; values: (number | null)[] }[]
  remarks: string[]
  hint: string
}
/** `kind`: that of the result. A range has several values for each series, in the order of time. */
export interface InstantAnswer {
  kind: 'vector' | 'scalar' | 'string' | 'matrix'
  rows: { labels: LabelSet; value: number | string; times?: Ns[]; values?: number[] }[]
  remarks: string[]
  hint: string
}

export type AnswerTo<K extends Question['kind']> = {
  range: RangeAnswer
  instant: InstantAnswer
  complete: Completion
  values: string[]
}[K]
export type Answer<Q extends Question | Questions> = Q extends Question
  ? AnswerTo<Q['kind']> | Failure
  : Answer<Question>[]

export const hasFailed = (answer: object): answer is Failure => 'error' in answer
