import type { LabEvent } from '../../../../contract/events.ts'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import type { Answer, Failure, Question, Questions } from '../../../../views/metrics/questions.ts'
import { extractPrometheusSamples } from '../../../../views/metrics/prometheus-samples.ts'
import { seenRequests } from '../../../../views/metrics/seen-requests.ts'
import type { TracesView } from '../../../../views/reducers/index.ts'
import { callWorker, type WorkerCalls } from '../../../shared/worker-calls.ts'
import type { MetricsFunctions } from './metrics.worker.ts'

/** A run's log, and the requests in it. Both grow. */
export interface Log {
  events: readonly LabEvent[]
  view: TracesView
}

/** Of a long log the worker hears in pieces, each of which takes the page a few ms. */
const PIECE = 1000
/** An expression that takes longer, in ms, is given up. */
const TIMEOUT_MS = 10_000
const TOO_LONG: Failure = {
  error: 'the query takes too long',
  place: null,
  help: 'Query fewer series, or zoom in on the time bar.',
}

/** The worker was ended on purpose. Whoever still waits gets this answer. */
class Ended extends Error {
  readonly answer: Failure | null
  constructor(answer: Failure | null) {
    super()
    this.answer = answer
  }
}

/** Asks a worker, which it keeps informed of one log. */
export class MetricsClient {
  #worker: WorkerCalls<MetricsFunctions> | null = null
  #log: readonly LabEvent[] | null = null
  #told = { events: 0, requests: 0 }
  #telling: Promise<void> = Promise.resolve()

  /** Resolves to null if the worker ends first, because the panel was hidden or shows another log. */
  async ask<Q extends Question | Questions>(question: Q, log: Log): Promise<Answer<Q> | null> {
    this.#telling = this.#telling.then(() => this.#tell(log))
    await this.#telling
    if (this.#worker === null) return null
    const giveUp = setTimeout(() => this.end(TOO_LONG), TIMEOUT_MS)
    try {
      return (await this.#worker.answer(question)) as Answer<Q>
    } catch (error) {
      const failure = error instanceof Ended ? error.answer : { error: getErrorMessage(error), place: null, help: '' }
      return (failure && question.kind === 'all' ? question.questions.map(() => failure) : failure) as Answer<Q> | null
    } finally {
      clearTimeout(giveUp)
    }
  }

  /** Whoever still waits gets this answer. A further question starts another worker. */
  end(answer: Failure | null = null): void {
    this.#worker?.$close(new Ended(answer))
    this.#worker = null
    this.#log = null
  }

  async #tell({ events, view }: Log): Promise<void> {
    if (events !== this.#log || this.#worker?.$closed !== false) this.#begin(events)
    const epoch = events[0]?.kind === 'run.start' ? events[0].epoch : 0
    while (this.#told.events < events.length || this.#told.requests < view.ended.length) {
      const [samples, requests] = [
        extractPrometheusSamples(events, this.#told.events),
        seenRequests(view, this.#told.requests, PIECE),
      ]
      this.#told = { events: events.length, requests: Math.min(view.ended.length, this.#told.requests + PIECE) }
      if (samples.length > 0 || requests.length > 0) this.#worker?.take({ epoch, samples, requests }).catch(() => {})
      if (this.#told.requests < view.ended.length)
        await new Promise((resolve) => {
          setTimeout(resolve, 0)
        })
    }
  }

  #begin(events: readonly LabEvent[]): void {
    this.end()
    this.#log = events
    this.#told = { events: 0, requests: 0 }
    this.#worker = callWorker(
      new Worker(new URL('./metrics.worker.ts', import.meta.url), { type: 'module', name: 'metrics' }),
    )
  }
}
