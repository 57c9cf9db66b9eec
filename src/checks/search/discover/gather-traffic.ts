import type { Files } from '../../../contract/files.ts'
import type { Lab } from '../../../contract/lab.ts'
import type { Scenario, SwarmPlan } from '../../../contract/swarm.ts'
import type { Reach, Step } from '../../../contract/workload.ts'
import type { World } from '../../../kernel/index.ts'
import { sliceRequestEvents, computeReach, type CauseFinder } from '../../scenario/reach.ts'
import {
  dedupeRequests,
  MAX_GATHERED,
  spreadRequests,
  withHeaders,
  formatRequestLine,
  type PlainRequest,
} from '../../scenario/scenario.ts'
import { describeMissingResponse, getResponseStatus, succeeded } from '../../scenario/sent-requests.ts'
import { listSetUpRequests } from '../../scenario/set-up-requests.ts'
import { Attempts, type Attempt } from './attempts.ts'
import { chooseSteps, pruneWorkload } from './choose-steps.ts'
import { findOperations, type ServiceOperations } from './find-operations.ts'
import { formatEndpoint, MULTIPART, type Operation } from './operations.ts'
import { listServiceOrigins } from './origins.ts'
import { MADE_UP } from './samples.ts'
import { Trials } from './trials.ts'
import { tryDeletes, tryOperations, type TriedOperations } from './try-operations.ts'

/** What a search sends. `reach` has the endpoints that are not part of it. */
export type Traffic = Pick<SwarmPlan, 'scenario' | 'sources' | 'notes' | 'reach'>
export interface Project {
  files: Files
  lab: Lab
  causeIn?: CauseFinder
}
export type SuppliedRequests = Record<'sent' | 'checks', PlainRequest[]>

/** How many of the made-up requests that fail without faults are part of a round all the same. */
const MAX_FAILING = 3

/**
 * [E20] Chooses the requests for a scenario that has none: those that the user and the checks have sent, and a workload
 * for the services' further operations. Each is tried in `world`, which has started.
 */
export async function gatherTraffic(
  world: World,
  { files, lab, causeIn }: Project,
  scenario: Scenario,
  given: SuppliedRequests,
): Promise<Traffic> {
  const trials = new Trials(world, scenario.headers ?? [])
  const { requests, sources, notes } = await usable(trials, given, listSetUpRequests(scenario))
  const origins = listServiceOrigins(world, lab)
  const found: ServiceOperations[] = []
  for (const origin of origins) {
    const one = await findOperations(trials, origin, files)
    if (one) found.push(one)
    else
      notes.push(
        `${origin.service.name} gets no requests from the search: ${origin.origin} does not respond to HTTP/1.1.`,
      )
  }
  const hasMore = requests.length > 0 || found.some(({ source }) => source !== 'root')
  // A worker or a dashboard has the same code as the API beside it, but does not serve its routes.
  const described = found.filter(({ source }) => source === 'openapi').map(({ origin }) => origin.service.context)
  const used = found.filter(({ source, origin }) =>
    source === 'root' ? !hasMore : source === 'openapi' || !described.includes(origin.service.context),
  )
  const foundFor = (operation: Operation): ServiceOperations =>
    used.find(({ origin }) => origin.origin === operation.origin)!
  const operations = used.flatMap((one) => one.operations)
  // Sent again, a request such as GET /createdb would undo the search's own writes.
  const isOfSetUp = (operation: Operation): boolean =>
    (scenario.setup ?? []).some(
      (request) =>
        request.body === '' &&
        !operation.path.includes('{') &&
        isFor(operation, foundFor(operation).origin.hosts, request),
    )
  const sender = new Attempts(trials)
  const services = origins.map(({ service }) => service)
  const tried = await tryOperations(
    trials,
    sender,
    operations.filter((one) => !isOfSetUp(one)),
    services,
  )
  for (const one of operations.filter(isOfSetUp)) tried.skipped.set(one, 'it was already sent during set-up')

  const attempts = [...tried.attempts.values()].filter(({ operation }) => !tried.skipped.has(operation))
  const good = attempts.filter(
    (one) => trials.workload.setup.includes(one.step) && !tried.account?.attempts.includes(one),
  )
  const { workload, once } = await chooseSteps(trials, good, ({ operation }) => !foundFor(operation).origin.isPublished)
  const failed = attempts.filter(({ sent }) => !succeeded(sent))
  // Without anything that works, the failures are the result.
  const telling =
    workload.steps.length + requests.length === 0 ? failed : failed.filter((one) => isOwnError(one, world))
  const isSentAlready = ({ operation }: Attempt): boolean =>
    requests.some((request) => isFor(operation, foundFor(operation).origin.hosts, request))
  const deletes = scenario.general ? await tryDeletes(sender, tried) : []
  const aimed = [...(scenario.general ? telling.slice(MAX_FAILING) : []), ...deletes].filter(
    (one) => succeeded(one.sent) || isOwnError(one, world),
  )
  const chosen = pruneWorkload({
    ...workload,
    steps: [...workload.steps, ...telling.slice(0, MAX_FAILING).map(({ step }) => step)],
    aimed: aimed.map(({ step }) => step),
  })
  const readers = chosen.steps.flatMap(({ readBy }) => readBy.map(({ endpoint }) => endpoint))
  const attemptOf = ({ endpoint }: Step): Attempt => attempts.find(({ step }) => step.endpoint === endpoint)!
  const addsNothing = (step: Step): boolean =>
    step.yields.length + step.readBy.length === 0 && !readers.includes(step.endpoint) && isSentAlready(attemptOf(step))
  const steps = chosen.steps.filter((step) => !addsNothing(step))

  for (const step of steps) sources.add(foundFor(attemptOf(step).operation).source)
  for (const { origin, source } of used)
    if (source === 'source')
      notes.push(`${origin.service.name} has no OpenAPI description, so its routes are guessed from its code.`)
  if (tried.account) notes.push(`The search signs in as ${tried.account.words}.`)
  const left = operations.filter((one) => !chosen.steps.some(({ endpoint }) => endpoint === formatEndpoint(one)))
  return {
    scenario: {
      ...scenario,
      requests: spreadRequests(requests, scenario.length, steps),
      ...(steps.length > 0 && { workload: { ...chosen, steps } }),
    },
    sources: [...sources],
    notes,
    reach: left.map((operation) => leftOut(operation, tried, once, world, causeIn)),
  }
}

/**
 * The given requests that reach a service. A saved check has those of an earlier search, which are left out: its set-up
 * must run only once, and its values would collide with those of the workload.
 */
async function usable(trials: Trials, given: SuppliedRequests, setup: PlainRequest[]) {
  const requests: PlainRequest[] = []
  const sources = new Set<Traffic['sources'][number]>()
  const notes: string[] = []
  let surplus = 0
  for (const source of ['sent', 'checks'] as const) {
    for (const request of given[source].map((one) => withHeaders(one, trials.headers))) {
      const isSetUp = setup.some((one) => gistOf(one) === gistOf(request))
      if (isSetUp || (source === 'checks' && MADE_UP.test(gistOf(request)))) continue
      if (dedupeRequests([...requests, request]).length === requests.length) continue
      const sent = requests.length < MAX_GATHERED ? await trials.send(request) : null
      if (sent === null) surplus++
      else if (sent.outcome?.kind === 'client.failed')
        notes.push(
          `${formatRequestLine(request)} was left out: it reaches no service (${describeMissingResponse(sent)}).`,
        )
      else {
        requests.push(request)
        sources.add(source)
      }
    }
  }
  if (surplus > 0) notes.push(`A search uses at most ${MAX_GATHERED} of your requests, so it skipped ${surplus}.`)
  return { requests, sources, notes }
}

/** A check writes the same JSON with other spaces. */
const gistOf = (request: PlainRequest): string => `${formatRequestLine(request)} ${request.body.replaceAll(/\s/g, '')}`

/** Whether a 500 is the project's own doing: not that of a guessed body, or of a host that the lab lacks. */
function isOwnError({ operation, step, sent }: Attempt, world: World): boolean {
  const isOfLab = sliceRequestEvents(sent, world.log.events).some(
    (event) => event.kind === 'problem' || event.kind === 'net.refused' || (event.kind === 'dns' && !event.ok),
  )
  return step.status === 500 && !isGuess(operation) && !isOfLab
}

/** No description says what such a body, or such a file, must contain. */
const isGuess = ({ description, body }: Operation): boolean =>
  body !== null && (description === null || body.type === MULTIPART)

function leftOut(
  operation: Operation,
  tried: TriedOperations,
  once: Map<string, string>,
  world: World,
  causeIn?: CauseFinder,
): Reach {
  const endpoint = formatEndpoint(operation)
  const attempt = tried.attempts.get(operation)
  const skipped = tried.skipped.get(operation)
  if (skipped !== undefined || attempt === undefined)
    return { endpoint, result: 'skipped', status: 0, detail: skipped ?? 'it needs a value that no response provided' }
  const reach = computeReach([attempt.sent], world, causeIn)[0]!
  const why = once.get(endpoint) ?? (tried.account?.attempts.includes(attempt) ? 'it is used to sign in' : undefined)
  if (reach.result === 'reached' && attempt.step.role === 'delete') return reach
  if (reach.result === 'reached') return { ...reach, result: 'once', detail: why ?? 'it did not start a session' }
  const status = getResponseStatus(attempt.sent)
  const advice =
    status === 401 || status === 403
      ? 'Provide a header that authenticates the request.'
      : status < 500 && status > 0
        ? "The search guessed the request's values."
        : status === 500 && isGuess(operation)
          ? 'The search guessed the body, so this is not reported as a bug.'
          : ''
  return { ...reach, detail: [reach.detail, advice].filter(Boolean).join(/[.?!…]$/.test(reach.detail) ? ' ' : '. ') }
}

/** Whether a request calls this operation of the service at `hosts`. */
function isFor(operation: Operation, hosts: string[], { method, url }: PlainRequest): boolean {
  const [host = '', ...steps] = url.replace(/^\w+:\/\/|[?#].*/gs, '').split('/')
  const wanted = operation.path.split('/').slice(1)
  return (
    method === operation.method &&
    hosts.includes(host) &&
    steps.length === wanted.length &&
    wanted.every((step, i) => step.startsWith('{') || step === steps[i])
  )
}
