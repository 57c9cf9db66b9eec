import { hasProgram, type Lab } from '../../../contract/lab.ts'
import type { SwarmPlan } from '../../../contract/swarm.ts'
import type { World } from '../../../kernel/index.ts'
import { distinct, MAX_GATHERED, wordsOf, type PlainRequest } from '../scenario.ts'
import { errorOf, SentRequests, statusOf, type Sent } from '../sent-requests.ts'
import { operationsOf, type Operation } from './openapi.ts'

/** The different requests that a search sends. */
export interface Traffic extends Pick<SwarmPlan, 'sources' | 'notes'> {
  requests: PlainRequest[]
}

const get = (url: string): PlainRequest => ({ method: 'GET', url, headers: [], body: '' })

/**
 * Chooses the requests for a project without a scenario file: those that the learner and the checks have sent, and one
 * for each further operation that a service describes. Each is tried in `world`, which has started.
 */
export async function gatherTraffic(
  world: World,
  lab: Lab,
  given: Record<'sent' | 'checks', PlainRequest[]>,
): Promise<Traffic> {
  const client = new Client(world)
  const requests: PlainRequest[] = []
  const sources = new Set<Traffic['sources'][number]>()
  const notes: string[] = []
  let surplus = 0
  const offer = async (request: PlainRequest, source: Traffic['sources'][number]): Promise<void> => {
    if (distinct([...requests, request]).length === requests.length) return
    if (requests.length === MAX_GATHERED) return void surplus++
    const objection = objectionTo(await client.send(request), source === 'openapi')
    if (objection !== null) return void notes.push(`${wordsOf(request)} was left out: ${objection}.`)
    requests.push(request)
    sources.add(source)
  }

  for (const request of given.sent) await offer(request, 'sent')
  for (const request of given.checks) await offer(request, 'checks')
  const origins = [...originsOf(lab), ...clusterOrigins(world, lab)]
  for (const { origin, hosts } of origins)
    for (const operation of operationsOf(await client.json(`${origin}/openapi.json`), origin))
      if (!requests.some((request) => isFor(operation, hosts, request))) await offer(operation.request, 'openapi')
  if (requests.length === 0) for (const { origin } of origins) await offer(get(`${origin}/`), 'root')
  if (surplus > 0) notes.push(`A search sends at most ${MAX_GATHERED} different requests, so it left out ${surplus}.`)
  return { requests, sources: [...sources], notes }
}

/** Why a request would tell nothing about the services; null if it is of use. */
function objectionTo(sent: Sent, isMadeUp: boolean): string | null {
  const status = statusOf(sent)
  if (sent.outcome?.kind === 'client.failed') return `it reaches no service (${errorOf(sent)})`
  if (!isMadeUp) return null
  if (status === 0) return `it got no complete response (${errorOf(sent)})`
  return status >= 400 && status < 500
    ? `with made-up values it got ${status}. Send it once with your own values`
    : null
}

/** Where the learner's services take requests: those with published ports, or else all that have a port. */
function originsOf({ services }: Lab): { origin: string; hosts: string[] }[] {
  const listening = services.filter(
    (service) => hasProgram(service) && service.replicas > 0 && service.ports.length > 0,
  )
  const published = listening.filter((service) => service.published.length > 0)
  return (published.length > 0 ? published : listening).map(({ name, ports, published: [first] }) => {
    const host = `${name}:${first?.container ?? ports[0]}`
    return { origin: `http://${host}`, hosts: first ? [host, `localhost:${first.host}`] : [host] }
  })
}

/** The Services of a cluster that lead to the learner's pods: those that are published, or else all. */
function clusterOrigins(world: World, lab: Lab): { origin: string; hosts: string[] }[] {
  const { events } = world.log
  const { services = [] } = events.findLast((event) => event.kind === 'cluster.services') ?? {}
  const own = services.filter(({ name, ports }) => {
    const endpoints = events
      .filter((event) => event.kind === 'cluster.endpoints')
      .findLast(({ service }) => service === name)
    const workload = world.process(endpoints?.pods[0] ?? '')?.service
    return ports.length > 0 && lab.services.some((service) => service.name === workload && hasProgram(service))
  })
  const published = own.filter((service) => service.published.length > 0)
  return (published.length > 0 ? published : own).map(({ name, ports: [port], published }) => ({
    origin: `http://${name}:${port}`,
    hosts: [`${name}:${port}`, ...(port === 80 ? [name] : []), ...published.map((host) => `localhost:${host}`)],
  }))
}

/** Whether a request already calls this operation of the service at `hosts`. */
function isFor({ path, request }: Operation, hosts: string[], { method, url }: PlainRequest): boolean {
  const [host = '', ...steps] = url.replace(/^\w+:\/\/|[?#].*/gs, '').split('/')
  const wanted = path.split('/').slice(1)
  return (
    method === request.method &&
    hosts.includes(host) &&
    steps.length === wanted.length &&
    wanted.every((step, i) => step.startsWith('{') || step === steps[i])
  )
}

/** Sends one request after the other. */
class Client {
  readonly #requests: SentRequests
  /** Bodies of which the log has only the beginning. */
  readonly #whole = new Map<string, string>()
  #count = 0

  constructor(world: World) {
    this.#requests = new SentRequests(world)
    world.hearBodies((request, text) => {
      if (request.startsWith('trial-')) this.#whole.set(request, text)
    })
  }

  async send(request: PlainRequest): Promise<Sent> {
    const sent = this.#requests.send(`trial-${++this.#count}`, request)
    await this.#requests.settle()
    return sent
  }

  /** Returns null if the address has no JSON. */
  async json(url: string): Promise<unknown> {
    const { id, outcome } = await this.send(get(url))
    if (outcome?.kind !== 'http.response' || outcome.status !== 200) return null
    try {
      return JSON.parse(this.#whole.get(id) ?? outcome.body.text)
    } catch {
      return null
    }
  }
}
