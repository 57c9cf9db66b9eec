import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../../src/node/system/paths.ts'
import { exportedSpans, type SpanExport } from './exports.ts'

/** What a test asks our Jaeger, with what the real one answered. `exports` went to both. */
export interface Recorded {
  exports: SpanExport[]
  answers: { path: string; status: number; body: unknown }[]
}

const RECORDED = path.join(ROOT, 'tests/servers/observability/jaeger-recorded.json')

/** The lab's clock begins with 2026, so that each question names its time. In microseconds. */
const DURING = `start=${Date.UTC(2026, 0, 1) * 1000}&end=${Date.UTC(2026, 0, 2) * 1000}`
const LATER = `endTs=${Date.UTC(2026, 0, 2)}`
const search = (more: string): string => `/api/traces?${DURING}&${more}`

/** This answer is kept whole; of the traces in others, their ids. */
export const WHOLE = search('service=orders')

const QUESTIONS = [
  '/api/services',
  '/api/services/orders/operations',
  '/api/services/nobody/operations',
  '/api/operations?service=orders&spanKind=client',
  '/api/operations',
  WHOLE,
  search('service=payments&tags=%7B%22error%22%3A%22true%22%7D'),
  search('service=payments&tag=http.response.status_code:200'),
  search('service=orders&operation=look%20up&minDuration=10ms&maxDuration=1.5s'),
  search('service=orders&minDuration=5s'),
  search('service=orders&limit=1'),
  search('service=orders&tag=shelf:B%207'),
  search('service=orders&tag=service.version:1.2'),
  search('operation=x'),
  search('service=orders&minDuration=2s&maxDuration=1s'),
  search('service=orders&tag=wrong'),
  search('service=orders&minDuration=soon'),
  '/api/traces?service=orders&start=soon',
  '/api/traces/0000000000000000000000000000abcd',
  '/api/traces/none',
  `/api/dependencies?${LATER}`,
  `/api/dependencies?${LATER}&lookback=1000`,
]

export interface Answer {
  data: unknown
}
export const inShort = (answer: Answer): Answer => ({
  ...answer,
  data: Array.isArray(answer.data)
    ? answer.data.map((one: unknown) =>
        typeof one === 'object' && one !== null && 'traceID' in one ? one.traceID : one,
      )
    : answer.data,
})

/**
 * `npm run conformance -- jaeger [OTLP QUERY]`: sends a real Jaeger what the sandbox exports, and records what it
 * answers. It must have no other traces.
 */
export async function recordJaeger(otlp = 'http://127.0.0.1:4318', query = 'http://127.0.0.1:16686'): Promise<string> {
  const exports = await exportedSpans()
  for (const { headers, body } of exports) {
    const response = await fetch(`${otlp}/v1/traces`, { method: 'POST', headers, body: Buffer.from(body, 'base64') })
    if (response.status !== 200)
      throw new Error(`Jaeger refused an export: ${response.status} ${await response.text()}`)
  }
  const answers = await Promise.all(
    QUESTIONS.map(async (question) => {
      const response = await fetch(`${query}${question}`)
      const body = (await response.json()) as Answer
      return { path: question, status: response.status, body: question === WHOLE ? body : inShort(body) }
    }),
  )
  fs.writeFileSync(RECORDED, `${JSON.stringify({ exports, answers } satisfies Recorded)}\n`)
  return `${exports.length} exports and ${answers.length} answers are in ${path.relative(ROOT, RECORDED)}`
}
