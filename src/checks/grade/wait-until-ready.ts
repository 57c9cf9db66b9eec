import type { Unsettled } from '../../contract/cluster.ts'
import { getCopyRules } from '../../contract/container.ts'
import { toCopySource } from '../../contract/copy-sources.ts'
import type { EventOf, LabEvent } from '../../contract/events.ts'
import type { StartFailure } from '../../contract/grade.ts'
import type { Lab, LabService } from '../../contract/lab.ts'
import { SECOND } from '../../lib/time.ts'
import { withoutLibraryFrames } from '../../contract/library-frames.ts'
import { runWorld, type GradeWorld, type LabWorld, type ProcessState } from './advance-time.ts'

/**
 * How long a lab may take to start, in virtual seconds: a minute, plus the time that its healthchecks wait before they
 * give up. A cluster gets five minutes, for its back-offs and probes.
 */
export const startLimit = ({ services, cluster }: Lab): number =>
  services.reduce(
    (sum, { healthcheck: check }) =>
      sum +
      (check ? Math.ceil((check.startPeriodMs + check.retries * (check.intervalMs + check.timeoutMs)) / 1000) : 0),
    cluster ? 300 : 60,
  )
const LOG_LINES = 12
const MAX_LINE_LENGTH = 200
/** Docker, too, considers a container started once it has been up for this long. */
export const STARTED_AFTER = 10 * SECOND

/** `failure` is absent if no single service is to blame. */
export interface NotStarted {
  problem: string
  log: string[]
  events: number[]
  failure?: StartFailure
}

/** Runs a booted world until every service is up. Returns the reason if one has failed or takes too long. */
export async function startAll(world: GradeWorld, lab: Lab): Promise<NotStarted | null> {
  let failed: NotStarted | null = null
  const done = (): boolean => (failed = firstFailure(world, lab)) !== null || isUp(world, lab)
  if (await runWorld(world, world.now + startLimit(lab) * SECOND, done)) return failed
  if (world.ended) return { problem: `the lab did not start: ${world.ended.detail}`, log: [], events: [] }
  const late = world
    .processes()
    .filter((name) => !processIsUp(world.process(name)!, getProcessService(lab, world, name)))
  const unsettled = world.unsettled?.()
  if (unsettled && late.length === 0) return notRolledOut(world, lab, unsettled)
  // A restart policy keeps a service that crashes from ever being down for good.
  const looping = late.find((name) => isCrashLooping(world, name))
  if (looping !== undefined) return describeStartCrash(world, lab, looping)
  // A process that is running but not up is the cause. The others wait for it.
  const first = late.find((name) => world.process(name)!.running) ?? late[0] ?? ''
  return notStarted(world, first, why(world, lab, first))
}

const isUp = (world: GradeWorld, lab: Lab): boolean =>
  world.processes().every((name) => processIsUp(world.process(name)!, getProcessService(lab, world, name))) &&
  !world.unsettled?.()

/**
 * Whether a process is up: it listens if it should, and is healthy if it has a healthcheck. A job that ended with
 * success is up, too.
 */
export function processIsUp(process: ProcessState, service: LabService): boolean {
  if (!process.running) return process.exitCode === 0 && service.ports.length === 0
  if (service.ports.length > 0 && !process.ready) return false
  return service.healthcheck === null || process.healthy === true
}

export function getProcessService(lab: Lab, world: LabWorld, process: string): LabService {
  const name = world.process(process)?.service
  return lab.services.find((service) => service.name === name)!
}

function firstFailure(world: GradeWorld, lab: Lab): NotStarted | null {
  for (const name of world.processes()) {
    const process = world.process(name)!
    if (process.running || process.restarting || process.exitCode === null) continue
    if (process.exitCode === 0 && getProcessService(lab, world, name).ports.length === 0) continue
    return describeStartCrash(world, lab, name)
  }
  const unsettled = world.unsettled?.()
  return unsettled?.hopeless ? notRolledOut(world, lab, unsettled) : null
}

function notRolledOut(world: GradeWorld, lab: Lab, { workload, pod = workload, reason }: Unsettled): NotStarted {
  const exits = exitsOf(world, pod)
  const lastAttempt = world.log.events.slice((exits.at(-2)?.seq ?? -1) + 1)
  const place = lab.services.some(({ name }) => name === workload) ? placeOf(world, lab, pod) : undefined
  return { ...notStarted(world, pod, reason, lastAttempt, place), problem: `${workload} did not start: ${reason}` }
}

/** Describes the last exit of a process that did not start. */
export function describeStartCrash(world: GradeWorld, lab: Lab, name: string): NotStarted {
  const exits = exitsOf(world, name)
  const exit = exits.at(-1)
  const place = placeOf(world, lab, name)
  const ended = `it exited with code ${exit?.code ?? world.process(name)!.exitCode}`
  // After restarts, the log has the same traceback many times.
  const lastAttempt = world.log.events.slice((exits.at(-2)?.seq ?? -1) + 1, exit && exit.seq + 1)
  const detail = exit?.detail ? `: ${exit.detail}` : lastWords(collectProcessOutput(lastAttempt, [name]))
  const reason = `${ended}${detail}${place ? ` (${place.file}:${place.line})` : ''}`
  return notStarted(world, name, reason, lastAttempt, place)
}

/** [G21] The last line of a log, apart from the one with which uvicorn ends every failed start-up. */
function lastWords(log: string): string {
  const line = log
    .split('\n')
    .map((one) => one.replace(/^ERROR: +/, '').trim())
    .findLast((one) => one !== '' && !one.startsWith('Application startup failed'))
  if (line === undefined) return ''
  return `, after printing: ${line.length > MAX_LINE_LENGTH ? `${line.slice(0, MAX_LINE_LENGTH - 1)}\u2026` : line}`
}

/** Whether a process waits for its restart, or has just had one. */
function isCrashLooping(world: GradeWorld, name: string): boolean {
  const { restarting, running } = world.process(name)!
  const start = world.log.events.findLast((event) => event.kind === 'process.start' && event.process === name)
  return restarting || (running && exitsOf(world, name).length > 0 && world.now - start!.t < STARTED_AFTER)
}

const exitsOf = (world: GradeWorld, name: string): EventOf<'process.exit'>[] =>
  world.log.events.flatMap((event) => (event.kind === 'process.exit' && event.process === name ? [event] : []))

function why(world: GradeWorld, lab: Lab, name: string): string {
  const process = world.process(name)
  const service = getProcessService(lab, world, name)
  if (!process?.running) {
    const note = world.log.events.findLast((event) => event.kind === 'note' && event.process === name)
    return note?.kind === 'note' ? note.text : 'it depends on a service that does not start'
  }
  if (!process.ready && service.ports.length > 0) {
    const onlyHere = world.log.events.findLast(
      (event) => event.kind === 'problem' && event.process === name && event.code === 'host',
    )
    if (onlyHere?.kind === 'problem') return onlyHere.message.replace(name, 'it')
    const ports = world.log.events.flatMap((event) =>
      event.kind === 'net.listen' && event.process === name ? [event.port] : [],
    )
    return `it is running, but ${ports.length > 0 ? `only listens on port ${ports.join(', ')}` : 'does not listen on any port'}; compose.yaml says ${service.ports.join(', ')}`
  }
  const unhealthy = world.log.events.findLast((event) => event.kind === 'process.unhealthy' && event.process === name)
  const detail = unhealthy?.kind === 'process.unhealthy' && unhealthy.detail !== '' ? `: ${unhealthy.detail}` : ''
  return `its healthcheck did not succeed within ${startLimit(lab)} s${detail}`
}

interface Place {
  file: string
  line: number
}

/** The place of a process's last problem in the learner's files, as a path of the workspace. */
function placeOf(world: GradeWorld, lab: Lab, name: string): Place | undefined {
  const problem = world.log.events.findLast(
    (event) => event.kind === 'problem' && event.process === name && event.file !== undefined,
  )
  if (problem?.kind !== 'problem' || problem.file === undefined) return undefined
  const file = getCopyRules(getProcessService(lab, world, name))
    .map((copied) => toCopySource(copied, problem.file!))
    .findLast((source) => source !== null)
  return file ? { file, line: problem.line ?? 1 } : undefined
}

const TELLING = new Set<LabEvent['kind']>(['problem', 'process.exit', 'process.unhealthy', 'cluster.event'])

function notStarted(
  world: GradeWorld,
  name: string,
  reason: string,
  events = world.log.events,
  place?: Place,
): NotStarted {
  const printed = collectProcessOutput(events, [name])
    .trimEnd()
    .split('\n')
    .filter((line) => line !== '')
  const lines = withoutLibraryFrames(printed).slice(-LOG_LINES)
  return {
    problem: `${name} did not start: ${reason}`,
    log: lines.length > 0 ? ['', 'The last lines of its log:', ...lines] : ['', 'It printed nothing.'],
    events: events.filter((event) => event.process === name && TELLING.has(event.kind)).map((event) => event.seq),
    failure: { service: world.process(name)?.service ?? name, traceback: lines.join('\n'), ...place },
  }
}

/** Everything that these processes have printed, in order. */
export function collectProcessOutput(
  events: readonly LabEvent[],
  processes: string[],
  streams: LabEvent['kind'][] = ['stdout', 'stderr'],
): string {
  return events
    .flatMap((event) =>
      'text' in event && streams.includes(event.kind) && processes.includes(event.process) ? [event.text] : [],
    )
    .join('')
}
