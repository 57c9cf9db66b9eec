import type { RunLink } from './link.ts'

/** [D90] What a figure shows of a run. `from` leaves out the calls of all others. */
export type FigureView =
  | { is: 'calls' | 'calls in progress' | 'response times'; service: string; from?: string }
  | { is: 'backlog'; channel: string }
  /** Without names, all take part. */
  | { is: 'sequence'; among: string[] }
  | { is: 'trace' }

/** `here` is the code of a learner who has followed the text up to the figure. */
export interface FigureVersion {
  code: 'starter' | 'here' | 'solution'
  label: string
}

/** Milliseconds since a figure's first action. */
export type Ms = number

/** A fault, or something else that was done to the lab. Without `until`, it takes no time. */
export interface TimeMark {
  at: Ms
  until?: Ms
  label: string
  isFault: boolean
}

/** The result of a message or a statement that has not failed. */
export const DONE = 'done'

export interface DrawnCall {
  start: Ms
  end: Ms
  /** When a consumer took it, if it is a message. */
  taken?: Ms
  /** A status such as 503, or a word such as "refused". */
  result: string
  is: 'ok' | 'failed' | 'unfinished'
}

/** The calls of a trace that have the same name, and whose parents share a row too. */
export interface TraceRow {
  depth: number
  service: string
  name: string
  calls: DrawnCall[]
}

export interface Arrow {
  at: Ms
  from: string
  to: string
  label: string
  /** `missing`: the caller got no response. */
  is: 'request' | 'response' | 'error' | 'missing'
}

export type Drawing = { length: Ms; marks: TimeMark[] } & (
  | { is: 'calls' | 'calls in progress' | 'response times'; service: string; calls: DrawnCall[] }
  | { is: 'backlog'; channel: string; levels: Level[] }
  | { is: 'sequence'; arrows: Arrow[] }
  | { is: 'trace'; rows: TraceRow[] }
)
export type DrawingOf<K extends Drawing['is']> = Drawing & { is: K }

/** A count that holds from a moment until the next level. */
export type Level = [at: Ms, count: number]

/** One version of the code in a figure. */
export interface FigurePanel {
  label: string
  drawing: Drawing
  /** Its code is not the starter. */
  hasSolution: boolean
  /** [D93] Replays it. Absent where that would publish a solution that is withheld. */
  run?: RunLink
}

/** A figure's panels, or why it has none. */
export type DrawnFigure = { panels: FigurePanel[] } | { problem: string }

/** The attribute of a figure's element in a lesson's text, with its id. */
export const FIGURE_ATTRIBUTE = 'data-figure'

/** Where a site serves a figure. */
export const pathOfFigure = (lesson: string, id: string): string => `lessons/${lesson}/figures/${id}.json`
