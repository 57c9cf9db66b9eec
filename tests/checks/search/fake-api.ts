import type { Files } from '../../../src/contract/files.ts'
import type { LabService } from '../../../src/contract/lab.ts'
import { Planner } from '../../../src/checks/search/discover/planner.ts'
import { DEFAULT_SCENARIO, type PlainRequest, type Scenario } from '../../../src/checks/scenario/scenario.ts'
import { Swarm } from '../../../src/checks/search/swarm.ts'
import { parseJson } from '../../../src/lib/parse-json.ts'
import { booted, lab, service, str, text, type Script } from '../../kernel/fake-process.ts'

interface Asked {
  /** POST /items */
  line: string
  headers: Record<string, string>
  /** The fields of a form or of JSON. */
  body: Record<string, any>
}
export type Store = Record<string, any>
/** Returns a status, a JSON body and a line of further headers; nothing is a 404. */
export type Handler = (asked: Asked, store: Store) => [number, unknown, string?] | undefined

/** An HTTP server that needs no interpreter. It forgets its store when it crashes. */
const scriptOf = (handler: Handler): Script<{ store: Store }> => ({
  memory: () => ({ store: {} }),
  step({ inputs, out, memory }) {
    for (const input of inputs) {
      if (input.kind === 'start') out({ kind: 'listen', port: 8000 })
      if (input.kind !== 'data') continue
      const [head = '', body = ''] = str(input.bytes).split('\r\n\r\n')
      const [first = '', ...lines] = head.split('\r\n')
      const headers = Object.fromEntries(
        lines.map((one) => one.split(': ')).map(([name, value]) => [name!.toLowerCase(), value!]),
      )
      const fields = (parseJson(body) as Store | undefined) ?? Object.fromEntries(new URLSearchParams(body))
      const asked = { line: first.replace(' HTTP/1.1', ''), headers, body: fields }
      const [status, json, more] = handler(asked, memory.store) ?? [404, { detail: 'Not Found' }]
      const sent = JSON.stringify(json)
      const answer = `HTTP/1.1 ${status} X\r\n${more ? `${more}\r\n` : ''}content-length: ${sent.length}\r\n\r\n${sent}`
      out({ kind: 'send', fd: input.fd, bytes: text(answer) })
      out({ kind: 'close', fd: input.fd })
    }
  },
})

export interface Extras {
  files?: Files
  checks?: PlainRequest[]
  scenario?: Partial<Scenario>
  service?: Partial<LabService>
}

/** Finds the workload of these services, and opens a swarm with it. */
export async function discover(
  handlers: Record<string, Handler>,
  { files = {}, checks = [], scenario, service: more }: Extras = {},
) {
  const scripts = Object.fromEntries(Object.entries(handlers).map(([name, handler]) => [name, scriptOf(handler)]))
  const theLab = lab(...Object.keys(handlers).map((name) => service(name, { ports: [8000], ...more })))
  const planner = new Planner({ files, lab: theLab }, async (seed) => {
    const world = await booted({ scripts, lab: theLab, seed })
    await world.runUntil(1e9)
    return { world, problem: null }
  })
  const plan = await planner.plan(0, { ...DEFAULT_SCENARIO, ...scenario }, { sent: [], checks })
  const swarm = new Swarm({ lab: theLab, scenario: plan.scenario, boot: planner.boot })
  const { baseline, broken, reach } = await swarm.withoutFaults(1)
  const lines = [...reach, ...plan.reach].map(
    ({ result, status, endpoint }) =>
      `${result} ${status} ${endpoint.replace(/http:..|:8000/g, '').replace(':8000', '')}`,
  )
  return { ...plan, swarm, baseline: baseline!, broken, lines }
}

/** An operation whose JSON body requires these fields. */
export const taking = (properties: Record<string, unknown>, type = 'application/json') => ({
  requestBody: { content: { [type]: { schema: { type: 'object', properties, required: Object.keys(properties) } } } },
})

/** Creates, lists and reads things at `path`. Their ids begin at `first`. */
export const collection =
  (path: string, first: number): Handler =>
  ({ line, body }, store) => {
    const all: Store[] = (store[path] ??= [])
    if (line === `GET ${path}`) return [200, { data: all }]
    if (line === `POST ${path}`) return [201, all[all.push({ id: first + all.length, ...body }) - 1]]
    const one = all.find(({ id }) => line === `GET ${path}/${id}`)
    return one && [200, one]
  }

export const describing =
  (paths: unknown, handler: Handler, at = '/openapi.json', more = {}): Handler =>
  (asked, store) =>
    asked.line === `GET ${at}` ? [200, { paths, ...more }] : handler(asked, store)
