import type { Step, Workload } from '../../../contract/workload.ts'
import { SECOND } from '../../../lib/time.ts'
import type { World } from '../../../kernel/index.ts'
import { DEFAULT_REQUEST_INTERVAL, withHeaders, type Header, type PlainRequest } from '../../scenario/scenario.ts'
import { getResponseBody, SentRequests, type SentRequest } from '../../scenario/sent-requests.ts'
import { Flow } from '../../scenario/workload.ts'

/** Tries requests one after the other, in a world that is thrown away afterwards. */
export class Trials {
  readonly #world: World
  /** What has worked so far. The flow takes its values from these steps. */
  readonly workload: Workload = { setup: [], steps: [] }
  readonly #flow = new Flow(this.workload)
  /** The user's own headers, which every request gets. */
  readonly headers: Header[]
  readonly #client: SentRequests
  /** Bodies of which the log has only the beginning. */
  readonly #whole = new Map<string, string>()
  #count = 0

  constructor(world: World, headers: Header[]) {
    this.#world = world
    this.headers = headers
    this.#client = new SentRequests(world)
    world.hearBodies((request, text) => {
      if (request.startsWith('trial-')) this.#whole.set(request, text)
    })
  }

  async send(request: PlainRequest): Promise<SentRequest> {
    const sent = this.#client.send(`trial-${++this.#count}`, withHeaders(request, this.headers))
    await this.#client.settle()
    return sent
  }

  get(url: string): Promise<SentRequest> {
    return this.send({ method: 'GET', url, headers: [], body: '' })
  }

  /** Null if a value is missing. After a write, as much time passes as between two requests of a search. */
  async step(step: Step, round: number): Promise<SentRequest | null> {
    const sent = this.#flow.send(this.#client, `trial-${++this.#count}`, step, round)
    await this.#client.settle()
    if (sent && step.role !== 'read')
      await this.#world.runUntil(Math.max(this.#world.now, sent.at + DEFAULT_REQUEST_INTERVAL))
    return sent
  }

  /** Lets workers and consumers catch up. */
  async rest(): Promise<void> {
    await this.#world.runUntil(this.#world.now + 3 * SECOND)
  }

  wholeBodyOf(sent: SentRequest): string {
    return this.#whole.get(sent.id) ?? getResponseBody(sent)
  }
}
