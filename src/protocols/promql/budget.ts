import { formatThousands, SERVER_LIMITS } from '../../contract/limits.ts'
import { PromqlError } from './errors.ts'

/** A query that is too large. The message is that of Prometheus; `help` names the lab's limit and the way out. */
export class QueryLimitError extends PromqlError {
  readonly help: string
  constructor(limit: string) {
    super('query processing would load too many samples into memory in query execution')
    this.help = `A query may ${limit}. Select fewer series, or use a shorter range or a longer step.`
  }
}

/** Counts what one query holds and does, and throws a QueryLimitError once either is too much. */
export class Budget {
  /** The samples that are in memory now. */
  held = 0
  #work = 0
  readonly #mostHeld: number

  /** `maxSamples`: Prometheus' --query.max-samples, which can only lower the lab's limit. */
  constructor(maxSamples: number = Infinity) {
    this.#mostHeld = Math.min(maxSamples, SERVER_LIMITS.querySamples)
  }

  hold(samples: number): void {
    this.held += samples
    if (this.held > this.#mostHeld) throw new QueryLimitError(`hold ${formatThousands(this.#mostHeld)} samples at once`)
  }

  spend(samples: number): void {
    this.#work += samples
    this.expect(0)
  }

  /** Refuses work that is certain to come, before it is done. */
  expect(samples: number): void {
    if (this.#work + samples > SERVER_LIMITS.queryWork)
      throw new QueryLimitError(`read and calculate ${formatThousands(SERVER_LIMITS.queryWork)} samples in a lab`)
  }
}
