import { Metrics } from '../../../../views/metrics/answers.ts'
import { offerToPage } from '../../../shared/worker-calls.ts'

/** Evaluates PromQL apart from the page: an expression may take long. */
const metrics = new Metrics()
const functions = { take: metrics.take.bind(metrics), answer: metrics.answer.bind(metrics) }
export type MetricsFunctions = typeof functions

offerToPage(functions)
