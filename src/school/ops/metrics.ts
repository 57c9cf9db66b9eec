import type { RequestListener } from 'node:http'
import { collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client'
import type { Observer } from '../http/app.ts'
import type { School } from '../school.ts'

export interface Metrics {
  observe: Observer
  /** Answers Prometheus at /metrics. */
  listener: RequestListener
}

/** [SC55] The figures of the queue come from the database, so they cover all workers. */
export function createMetrics({ db, log, now }: School): Metrics {
  const registry = new Registry()
  const registers = [registry]
  collectDefaultMetrics({ register: registry })
  const requests = new Histogram({
    name: 'faultline_http_request_duration_seconds',
    help: 'How long the routes took to respond.',
    labelNames: ['method', 'route', 'status'],
    registers,
  })
  const waiting = new Gauge({ name: 'faultline_submissions_waiting', help: 'Submissions without a result.', registers })
  const longest = new Gauge({
    name: 'faultline_longest_wait_seconds',
    help: 'How long the oldest submission without a result has waited.',
    registers,
  })

  async function report(): Promise<string> {
    const { count, oldest } = await db
      .selectFrom('submissions')
      .select(({ fn }) => [fn.countAll().as('count'), fn.min<Date | null>('at').as('oldest')])
      .where('key', 'is', null)
      .executeTakeFirstOrThrow()
    waiting.set(Number(count))
    longest.set(oldest === null ? 0 : (now() - oldest.getTime()) / 1000)
    return registry.metrics()
  }

  return {
    observe: ({ ms, ...labels }) => requests.observe(labels, ms / 1000),
    listener(request, response) {
      if (request.url?.split('?')[0] !== '/metrics') return void response.writeHead(404).end('Try /metrics.\n')
      report().then(
        (text) => response.writeHead(200, { 'content-type': registry.contentType }).end(text),
        (err: unknown) => {
          log.error({ err }, 'collecting the metrics failed')
          response.writeHead(503).end('The school cannot reach its database.\n')
        },
      )
    },
  }
}
