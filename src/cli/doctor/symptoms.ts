import { getCopyRules, listMountRules } from '../../contract/container.ts'
import { workspacePath } from '../../contract/copy-sources.ts'
import type { Finding } from '../../contract/doctor.ts'
import type { EventOf, LabEvent } from '../../contract/events.ts'
import type { Files } from '../../contract/files.ts'
import { getServerSystem, type Lab, type LabService } from '../../contract/lab.ts'
import { NO_TABLE, suggestMigration } from '../../lab/compose/migrations.ts'
import { findWorkloadRoutes, type Route } from '../../lab/doctor/cluster.ts'
import { noteToFindings, endSentence } from '../../lab/doctor/examine.ts'
import type { ExplainModule } from '../../lab/doctor/missing-modules.ts'
import { formatCodeList } from '../../lab/problems.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { assignBlame } from './blame.ts'
import { suggestServiceHost, findWrongPorts } from './wrong-ports.ts'
import type { Probe } from './probes.ts'

export interface Trial {
  findings: Finding[]
  /** The services that were running at the end, or had finished without an error. */
  working: string[]
  /** Those of them that printed a traceback all the same, each with its last exception. */
  exceptions: { service: string; exception: string }[]
  /** What the published ports responded. */
  responses: { url: string; status: number }[]
}

/** What a trial run has shown of one service. Replicas count as one. */
interface Seen {
  isStarted: boolean
  /** Set once it has listened where others can reach it. */
  wasReady?: true
  ports: Set<number>
  /** Also those from before an exit. */
  everPorts: Set<number>
  /** The latest exit, unless the service has recovered since. */
  exit?: EventOf<'process.exit'>
  unhealthy?: string
  /** When it last started, and the longest that it has run before an exit. */
  startedAt: Ns
  longestLife: Ns
  /** The first probe that got a server's error. */
  failed?: { path: string; status: number }
  problems: Map<string, EventOf<'problem'>>
  /** Host names that it has tried in vain. */
  unknownHosts: Set<string>
  /** Ports of its own container that have refused it. */
  refusedLocally: Set<number>
  /** The latest refusal at each port of other services. */
  refusedBy: Map<number, EventOf<'net.refused'>>
  lastLine: string
  lastError: string
  /** The file of the last frame of a traceback. */
  raisedIn: string
  /** In a cluster: the pods that are neither ready nor done, each with its status. */
  waiting: Map<string, string>
  /** The latest warning about one of its pods. */
  warning?: string
  /** Set if `GET /` did not get through its Service. */
  isUnreachable?: true
}

/** A service in a crash loop repeats itself. */
const MAX_PROBLEMS = 5
const EXCEPTION = /^[\w.]*(Error|Exception)\b.*/gm
const REFUSED_PROBE = /probe failed: .*dial tcp [\d.]+:(\d+): connect: connection refused/
/** The exit code after SIGTERM, which follows a failed liveness probe. */
const TERMINATED = 143
/** A 503 may be meant. */
const FAILURES = [500, 502, 504]
/** How much longer than ever before a restarted service has to run to count as recovered. */
const STEADY = 10 * SECOND
const NO_SETTING =
  /KeyError|ValidationError|validation errors? for|ImproperlyConfigured|UndefinedValueError|\bNone(Type)?\b|environment variable/i
const ENV_EXAMPLE = /(^|\/)(\.?env[._-](example|sample|template|dist)|(example|sample)\.env)$/
const SEE_OUTPUT = '`faultline run DIR` shows its output. If it fails with Docker too, the bug is in the project.'
/** A name on the internet can be looked up, but refuses connections (SPEC N3). */
const OUTSIDE_HOST = /\.[a-z]{2,}$/i
const ADDRESS = /(?<![\w.-])[\w.-]+:\d+/g
const FRAME = /(?<=^[ |]*File ")[^"]+/gm

export interface TrialSetting {
  /** The services that the lab has to do without. */
  refused: readonly string[]
  /** By the names of the services. */
  explainModule: ReadonlyMap<string, ExplainModule>
  duration: Ns
}

/** Turns the events of a trial run into findings. */
export class Symptoms {
  readonly #lab: Lab
  readonly #files: Files
  readonly #refused: readonly string[]
  readonly #explainModule: TrialSetting['explainModule']
  readonly #probes: readonly Probe[]
  readonly #duration: Ns
  readonly #statuses = new Map<Probe, number>()
  readonly #services = new Map<string, Seen>()
  readonly #processes = new Map<string, Seen>()
  readonly #notes = new Set<string>()

  constructor(
    lab: Lab,
    files: Files,
    { refused, explainModule, probes, duration }: TrialSetting & { probes: readonly Probe[] },
  ) {
    this.#probes = probes
    this.#duration = duration
    this.#lab = lab
    this.#files = files
    this.#refused = refused
    this.#explainModule = explainModule
    for (const { name } of lab.services)
      this.#services.set(name, {
        isStarted: false,
        startedAt: 0,
        longestLife: 0,
        ports: new Set(),
        everPorts: new Set(),
        problems: new Map(),
        unknownHosts: new Set(),
        refusedLocally: new Set(),
        lastLine: '',
        lastError: '',
        raisedIn: '',
        refusedBy: new Map(),
        waiting: new Map(),
      })
  }

  readonly take = (events: readonly LabEvent[]): void => {
    for (const event of events) {
      const owner = event.kind === 'process.start' ? event.service : event.kind === 'cluster.pod' ? event.workload : ''
      const started = this.#services.get(owner)
      if (event.kind === 'client.failed' || event.kind === 'http.response') this.#takeOutcome(event)
      if (started) this.#processes.set(event.process, started)
      if (event.kind === 'note' && event.process === '') this.#notes.add(event.text)
      const seen = this.#processes.get(event.process)
      if (seen) record(event, seen)
    }
  }

  #takeOutcome(event: EventOf<'client.failed' | 'http.response'>): void {
    const probe = this.#probes.find(({ id }) => id === event.request)
    if (!probe) return
    const seen = this.#services.get(probe.service)!
    if (event.kind === 'client.failed') seen.isUnreachable = true
    else this.#statuses.set(probe, event.status)
    if (event.kind === 'http.response' && FAILURES.includes(event.status))
      seen.failed ??= { path: probe.path, status: event.status }
  }

  result(): Trial {
    const all = this.#lab.services.map((service) => {
      const seen = this.#services.get(service.name)!
      // A worker that started before its broker has no port by which to show that it has recovered.
      if (
        seen.exit &&
        seen.startedAt > seen.exit.t &&
        this.#duration - seen.startedAt > seen.longestLife + STEADY &&
        service.ports.length === 0
      )
        delete seen.exit
      const failure = failureOf(service, seen) ?? (this.#isAwaited(service) && !seen.exit ? 'has not finished' : null)
      return { service, seen, failure, hidden: failure === null ? this.#hidden(service, seen) : null }
    })
    const listening = new Map(all.map(({ service, seen }) => [service, seen.everPorts]))
    const routes = findWorkloadRoutes(this.#files, this.#lab)
    // A service that never started is a consequence, so it comes after its cause. Pods do not wait like that.
    const isWaiting = ({ service, seen }: (typeof all)[number]): boolean => !seen.isStarted && !service.workload
    const causesFirst = all.toSorted((a, b) => Number(isWaiting(a)) - Number(isWaiting(b)))
    const findings = causesFirst.flatMap(({ service, seen, failure, hidden }): Finding[] => {
      const problems = [...seen.problems.values()].filter(({ code }) => !hidden || code !== 'host')
      // A step that a start script has gone past does not explain an error response.
      const isPast = seen.failed !== undefined && !seen.exit && problems.at(-1)?.code === 'shell'
      const cause = failure === null || isPast ? undefined : problems.pop()
      const others = [
        ...findWrongPorts(service, listening, this.#files),
        ...problems.map((one) => this.#findingOf(service, one)),
        ...this.#unknownHosts(service, seen),
      ]
      if (failure === null) return hidden ? [hidden, ...others] : others
      const absent = this.#refused.filter((name) => seen.unknownHosts.has(name))
      const wrongPort =
        wrongProbePort(service, seen, failure) ?? wrongTargetPort(service, seen, routes.get(service.name))
      if (wrongPort && absent.length === 0)
        return [wrongPort, ...(cause ? [this.#findingOf(service, cause)] : []), ...others]
      // A server prints why it cannot start. The exit of a program names its exception.
      const printed = seen.lastError || seen.lastLine
      const said = (getServerSystem(service) && printed) || seen.exit?.detail || printed
      const detail = (seen.exit?.code ? undefined : seen.warning) ?? seen.unhealthy ?? cause?.message ?? said
      const step =
        suggestServiceHost(service, seen.refusedLocally, listening) ??
        this.#stepFor(service, `${detail} ${seen.lastError}`) ??
        this.#blame(service, seen, cause)
      return [
        {
          kind: 'blocker',
          ...(cause && this.#placeOf(service, cause)),
          message: endSentence(`\`${service.name}\` ${failure}${detail === '' ? '' : `: ${detail}`}`),
          wayOut: wayOutOf(service, seen, absent, step),
        },
        ...others,
      ]
    })
    const working = all.filter(({ failure, hidden }) => failure === null && !hidden)
    return {
      findings: [...findings, ...[...this.#notes].flatMap((note) => noteToFindings(note, this.#lab))],
      working: working.map(({ service }) => service.name),
      exceptions: working
        .filter(({ seen }) => seen.raisedIn !== '' && seen.lastError !== '')
        .map(({ service, seen }) => ({ service: service.name, exception: seen.lastError })),
      responses: this.#probes.flatMap((probe) => {
        const status = this.#statuses.get(probe)
        const isTelling = probe.isPublished && status !== undefined && (probe.path === '/' || status !== 404)
        return isTelling ? { url: probe.url, status } : []
      }),
    }
  }

  /** A service that the project calls, but that listens only on 127.0.0.1. A worker may do so for its health check. */
  #hidden(service: LabService, seen: Seen): Finding | null {
    const { name, ports, workload } = service
    if (workload || getServerSystem(service) || seen.wasReady || (ports.length > 0 && !loopbackOf(seen))) return null
    const texts = [
      ...Object.values(this.#files),
      ...this.#lab.services.flatMap(({ environment }) => Object.values(environment)),
    ]
    const named = texts.flatMap((text) => (typeof text === 'string' ? (text.match(ADDRESS) ?? []) : []))
    const address = [...seen.ports].map((port) => `${name}:${port}`).find((one) => named.includes(one))
    if (address === undefined) return null
    return {
      kind: 'blocker',
      message: `\`${name}\` listens only on 127.0.0.1, so calls to ${address} are refused.`,
      wayOut: 'Make it listen on 0.0.0.0 (uvicorn: --host 0.0.0.0).',
    }
  }

  /** The step of a README that an error suggests is missing. */
  #stepFor(service: LabService, error: string): string | undefined {
    const { name, context } = service
    const paths = Object.keys(this.#files).filter((path) => path.startsWith(context) || !path.includes('/'))
    if (NO_TABLE.test(error))
      return `If a command creates the tables, run it first: ${suggestMigration(service, this.#lab.services, this.#files) ?? `--before "${name} COMMAND"`}`
    const example = paths.find((path) => ENV_EXAMPLE.test(path) && !paths.includes(path.replace(/[^/]*$/, '.env')))
    return example !== undefined && NO_SETTING.test(error)
      ? `A setting may be missing. Copy ${example} to .env beside it, and check its values.`
      : undefined
  }

  #blame(service: LabService, seen: Seen, cause: EventOf<'problem'> | undefined): string | undefined {
    const { unknownHosts, exit, failed, lastError, raisedIn } = seen
    const outside = (exit ?? failed) ? [...unknownHosts].filter((host) => OUTSIDE_HOST.test(host)) : []
    const refusals = [...seen.refusedBy.values()].map(({ to, port }) => {
      const callee = this.#lab.services.find(({ name }) => name === to)
      return { system: callee && getServerSystem(callee), port }
    })
    const evidence = { cause, exit, lastError, raisedIn, outside, refusals }
    return assignBlame(service, evidence, this.#explainModule.get(service.name))
  }

  /** Whether another service waits for this one to finish. */
  #isAwaited({ name }: LabService): boolean {
    return this.#lab.services.some(({ dependsOn }) =>
      dependsOn.some(({ service, condition }) => service === name && condition === 'service_completed_successfully'),
    )
  }

  #findingOf(service: LabService, problem: EventOf<'problem'>): Finding {
    const message = endSentence(`\`${service.name}\`: ${problem.message}`)
    return { kind: 'difference', ...this.#placeOf(service, problem), message, wayOut: '' }
  }

  /** Events name files by their paths in the container. */
  #placeOf(service: LabService, { file, line }: EventOf<'problem'>): Pick<Finding, 'file' | 'line'> {
    if (file === undefined) return {}
    const mounts = listMountRules(service.volumes)
    const own = workspacePath([...getCopyRules(service), ...mounts], file, Object.keys(this.#files))
    return { file: own ?? file, ...(line === undefined ? {} : { line }) }
  }

  #unknownHosts({ name }: LabService, { unknownHosts }: Seen): Finding[] {
    const hosts = [...unknownHosts].filter((host) => !this.#refused.includes(host))
    if (hosts.length === 0) return []
    return [
      {
        kind: 'difference',
        message: `\`${name}\` tries to reach ${formatCodeList(hosts)}, which the lab does not have.`,
        wayOut: 'A lab has no internet access. Add a service of that name, or turn these calls off.',
      },
    ]
  }
}

/** A probe that is refused at a port on which the program has never listened. */
function wrongProbePort({ name }: LabService, seen: Seen, failure: string): Finding | null {
  const { warning = '', waiting, exit, everPorts } = seen
  const port = REFUSED_PROBE.exec(warning)?.[1]
  const hasCrashed = exit !== undefined && exit.code !== 0 && exit.code !== TERMINATED
  if (port === undefined || waiting.size === 0 || hasCrashed) return null
  if (everPorts.size === 0 || everPorts.has(Number(port))) return null
  return {
    kind: 'blocker',
    message: endSentence(`\`${name}\` ${failure}, and listens on port ${[...everPorts].join(', ')}: ${warning}`),
    wayOut: `The probe uses port ${port}. Change it to the port that the program listens on.`,
  }
}

/** A Service that forwards to a port on which its ready pods do not listen. */
function wrongTargetPort({ name }: LabService, seen: Seen, route: Route | undefined): Finding | null {
  const { isUnreachable, waiting, ports } = seen
  if (!route || !isUnreachable || waiting.size > 0 || ports.size === 0) return null
  const { targetPort, file, line } = route
  if (ports.has(Number(targetPort))) return null
  const target =
    typeof targetPort === 'number' ? `port ${targetPort}` : `\`${targetPort}\`, which matches no named port`
  return {
    kind: 'blocker',
    file,
    line,
    message: `\`${name}\` listens on port ${[...ports].join(', ')}, but its Service forwards to ${target}.`,
    wayOut: "Set the Service's `targetPort` to the port that the program listens on.",
  }
}

/** `absent`: the refused services that it looked for. */
function wayOutOf(service: LabService, seen: Seen, absent: readonly string[], step = SEE_OUTPUT): string {
  if (!seen.isStarted)
    return service.workload
      ? 'A real cluster would not start it either. Add what is missing to the manifests.'
      : 'First fix the services that it depends on.'
  if (absent.length > 0) return `It had to start without ${formatCodeList(absent)}. Fix that first.`
  if (seen.unhealthy?.endsWith('connection refused') && seen.ports.size > 0)
    return `It listens on port ${[...seen.ports].join(', ')}. Check the address in its \`healthcheck\`.`
  return loopbackOf(seen) || isElsewhere(service, seen)
    ? 'Make it listen on 0.0.0.0, and on the port after the colon in `ports`.'
    : step
}

function record(event: LabEvent, seen: Seen): void {
  if (event.kind === 'process.start') Object.assign(seen, { isStarted: true, startedAt: event.t })
  else if (event.kind === 'cluster.pod') {
    if (event.ready || /^(Completed|Terminating|Deleted)$/.test(event.status)) seen.waiting.delete(event.process)
    else seen.waiting.set(event.process, event.status)
  } else if (event.kind === 'cluster.event') {
    if (event.type === 'Warning' && event.reason !== 'BackOff') seen.warning = event.message
  } else if (event.kind === 'net.listen') {
    seen.ports.add(event.port)
    seen.everPorts.add(event.port)
    delete seen.exit
  } else if (event.kind === 'process.exit') {
    seen.ports.clear()
    seen.exit = event
    seen.longestLife = Math.max(seen.longestLife, event.t - seen.startedAt)
  } else if (event.kind === 'process.unhealthy') seen.unhealthy = event.detail
  else if (event.kind === 'process.ready') seen.wasReady = true
  else if (event.kind === 'process.healthy') delete seen.unhealthy
  else if (event.kind === 'dns' && !event.ok && seen.unknownHosts.size < MAX_PROBLEMS) seen.unknownHosts.add(event.name)
  else if (event.kind === 'net.refused' && OUTSIDE_HOST.test(event.to) && seen.unknownHosts.size < MAX_PROBLEMS)
    seen.unknownHosts.add(event.to)
  else if (event.kind === 'net.refused' && event.from === event.to) seen.refusedLocally.add(event.port)
  else if (event.kind === 'net.refused') seen.refusedBy.set(event.port, event)
  else if (event.kind === 'problem') {
    seen.problems.delete(event.message)
    seen.problems.set(event.message, event)
    if (seen.problems.size > MAX_PROBLEMS) seen.problems.delete(seen.problems.keys().next().value!)
  } else if (event.kind === 'stdout' || event.kind === 'stderr') {
    seen.lastLine = event.text.trim().split('\n').at(-1)!.trim() || seen.lastLine
    seen.lastError = event.text.match(EXCEPTION)?.at(-1) ?? seen.lastError
    seen.raisedIn = event.text.match(FRAME)?.at(-1) ?? seen.raisedIn
  }
}

const failedProbe = ({ path, status }: NonNullable<Seen['failed']>): string =>
  `responds to \`GET ${path}\` with ${status}`

const loopbackOf = ({ problems, isUnreachable }: Seen): boolean =>
  isUnreachable === true && [...problems.values()].some(({ code }) => code === 'host')

const isElsewhere = (service: LabService, { ports }: Seen): boolean =>
  getServerSystem(service) === undefined &&
  service.published.length > 0 &&
  ports.size > 0 &&
  !service.published.some(({ container }) => ports.has(container))

/** What is wrong with a service at the end of the run, as the rest of a sentence; null if nothing is. */
function failureOf(service: LabService, seen: Seen): string | null {
  const { isStarted, exit, unhealthy, ports, failed } = seen
  if (service.workload) return failureOfPods(service, seen)
  if (!isStarted) return 'never started'
  // A job may finish, but not a service that is meant to be reached from outside.
  if (exit) return exit.code === 0 && service.published.length === 0 ? null : `ended with code ${exit.code}`
  if (unhealthy !== undefined) return 'is unhealthy'
  if (failed) return failedProbe(failed)
  if (isElsewhere(service, seen)) return `listens on port ${[...ports].join(', ')}, which is not published`
  if (service.published.length > 0 && loopbackOf(seen) && ports.size <= 1)
    return 'cannot be reached at its published port'
  const isDeaf = getServerSystem(service) === undefined && service.ports.length > 0 && ports.size === 0
  return isDeaf ? `does not listen on port ${service.ports[0]}` : null
}

function failureOfPods({ workload }: LabService, { waiting, exit, failed, isUnreachable, ports }: Seen): string | null {
  // The pod of a Job's failed attempt stays.
  const ends = workload === 'Job' || workload === 'CronJob'
  if (ends && exit?.code === 0) return null
  const [pod] = waiting.values()
  if (pod !== undefined) return pod === 'Running' ? `is not ${ends ? 'done' : 'ready'}` : `is in the state ${pod}`
  if (failed) return failedProbe(failed)
  const listening = ports.size === 0 ? 'does not listen on any port' : `listens on port ${[...ports].join(', ')}`
  return isUnreachable ? `does not respond through its Service, and ${listening}` : null
}
