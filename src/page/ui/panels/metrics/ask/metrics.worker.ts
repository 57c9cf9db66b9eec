import { Metrics } from '../../../../../views/metrics/answers.ts'
import { type MetricsUpdate, type Question, type Questions } from '../../../../../views/metrics/questions.ts'

/** Evaluates PromQL apart from the page: an expression may take long. */
export type ToMetrics = { news: MetricsUpdate } | { id: number; question: Question | Questions }
export interface FromMetrics {
  id: number
  answer: unknown
}

const metrics = new Metrics()

self.onmessage = ({ data }: MessageEvent<ToMetrics>) => {
  if ('news' in data) metrics.take(data.news)
  else self.postMessage({ id: data.id, answer: metrics.answer(data.question) } satisfies FromMetrics)
}
