import type { Step, Workload, Yield } from '../../contract/workload.ts'
import { parseJson } from '../../lib/parse-json.ts'
import type { World } from '../../kernel/index.ts'
import type { PlainRequest } from './scenario.ts'
import {
  getResponseBody,
  getHeaderValues,
  SentRequests,
  extractSentRequests,
  succeeded,
  type SentRequest,
} from './sent-requests.ts'

export const PLACEHOLDER = /\{\{([\w.-]+)\}\}/g

/** All rounds have three digits, so that no mark is the beginning of another. */
export const inRound = (text: string, round: number): string => text.replaceAll('{{round}}', String(100 + round))

/** The text by which this very write can be recognised, if it has one. */
export const getWriteMarker = ({ of }: SentRequest): string | undefined =>
  of?.step.mark && inRound(of.step.mark, of.round)

/**
 * Fills in a workload's requests with what earlier ones have yielded. The run records each request as it was sent, so
 * a replay needs no workload.
 */
export class Flow {
  readonly #workload: Workload
  readonly #sent: SentRequest[] = []

  /** Continues after the set-up, if `world` has been through it. */
  constructor(workload: Workload, world?: World) {
    this.#workload = workload
    for (const sent of extractSentRequests(world?.log.events ?? [])) {
      const step = workload.setup[Number(/^first-(\d+)$/.exec(sent.id)?.[1]) - 1]
      if (step) this.#sent.push({ ...sent, of: { step, round: 0, uses: [] } })
    }
  }

  /** Returns null, and sends nothing, if the step needs a value that no response has yielded. */
  send(client: SentRequests, id: string, step: Step, round: number): SentRequest | null {
    client.catchUp()
    const filled = this.fill(step, round)
    if (filled === null) return null
    const sent = client.send(id, filled.request)
    sent.of = { step, round, uses: filled.uses }
    this.#sent.push(sent)
    return sent
  }

  /** The step's request in this round, and the requests whose values it uses. */
  fill(step: Step, round: number): { request: PlainRequest; uses: SentRequest[] } | null {
    const uses = new Set<SentRequest>()
    let isComplete = true
    const put = (text: string, escape: (value: string) => string): string =>
      inRound(text, round).replaceAll(PLACEHOLDER, (_, name: string) => {
        const found = this.#find(name, step, round)
        if (found) uses.add(found.sent)
        else isComplete = false
        return escape(found?.value ?? '')
      })
    const { url, headers, body } = step.request
    const type = headers.find(([name]) => name === 'content-type')?.[1] ?? ''
    const request = {
      ...step.request,
      url: put(url, inUrl),
      headers: headers.map(([name, value]): [string, string] => [name, put(value, String)]),
      body: put(body, type.includes('json') ? inJson : type.includes('urlencoded') ? inUrl : String),
    }
    return isComplete ? { request, uses: [...uses] } : null
  }

  /**
   * A read may use what an earlier round has created. A write may not: paying for the same order twice would rightly be
   * refused. Both use what only the set-up yields.
   */
  #find(name: string, { role }: Step, round: number): { sent: SentRequest; value: string } | null {
    const isOfRounds = this.#workload.steps.some(({ yields }) => yields.some((one) => one.name === name))
    for (const sent of this.#sent.toReversed()) {
      const { step, round: then } = sent.of!
      if (then > round || (then < round && isOfRounds && role !== 'read') || !succeeded(sent)) continue
      const yielded = step.yields.find((one) => one.name === name)
      const value = yielded && valueOf(yielded, sent)
      if (value !== undefined) return { sent, value }
    }
    return null
  }
}

const inUrl = (value: string): string => encodeURIComponent(value.toWellFormed())
const inJson = (value: string): string => JSON.stringify(value).slice(1, -1)

/** Sends the set-up of a workload into a lab that has started. */
export async function setUp(world: World, workload: Workload): Promise<void> {
  const flow = new Flow(workload)
  const client = new SentRequests(world)
  for (const [i, step] of workload.setup.entries()) {
    flow.send(client, `first-${i + 1}`, step, 0)
    await client.settle()
  }
}

function valueOf(yielded: Yield, sent: SentRequest): string | undefined {
  switch (yielded.from) {
    case 'request':
      return inRound(yielded.text, sent.of!.round)
    case 'location':
      return /([^/]+)\/?$/.exec(getHeaderValues(sent, 'location')[0]?.split('?')[0] ?? '')?.[1]
    case 'cookie':
      return getHeaderValues(sent, 'set-cookie')
        .findLast((line) => line.startsWith(`${yielded.cookie}=`))
        ?.slice(yielded.cookie.length + 1)
        .split(';')[0]
    case 'json': {
      const value = yielded.path.reduce(
        (at, key) => (at as Record<string, unknown> | null)?.[key],
        parseJson(getResponseBody(sent)),
      )
      return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined
    }
  }
}
