/** A position in the text of an expression. */
export interface SourceRange {
  from: number
  to: number
}

/** An error in an expression, or in the data to which it applies. */
export class PromqlError extends Error {
  override readonly name = 'PromqlError'
  readonly place: SourceRange | null
  constructor(message: string, place: SourceRange | null = null) {
    super(message)
    this.place = place
  }
}

/** A note about a result. `warning`: the result may be wrong. */
export interface Remark {
  level: 'info' | 'warning'
  text: string
  place: SourceRange
}

/** Formats a remark like Prometheus, with the line and column. */
export function formatRemark({ level, text, place }: Remark, expression: string): string {
  const before = expression.slice(0, place.from).split('\n')
  return `PromQL ${level}: ${text} (${before.length}:${before.at(-1)!.length + 1})`
}
