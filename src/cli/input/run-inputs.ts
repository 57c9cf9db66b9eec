import { readFile } from 'node:fs/promises'
import * as z from 'zod/mini'
import { CLUSTER_FILE } from '../../contract/cluster-files.ts'
import type { TimedCommand } from '../../contract/commands.ts'
import { faultSpecSchema } from '../../contract/faults.ts'
import { kubectlLine } from '../../contract/kubectl.ts'
import type { Lab } from '../../contract/lab.ts'
import { issueText } from '../../contract/schema-error-text.ts'
import { parseJson } from '../../lib/parse-json.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { scheduleSchema, type Schedule } from '../../checks/scenario/schedule.ts'
import { readFault as readSpec } from '../../checks/grade/read-fault.ts'
import { CheckMistake } from '../../checks/grade/judge-protocol.ts'
import { parseKubectl, type WrittenKubectl } from '../../checks/scenario/written-kubectl.ts'
import { parseMoment, parseRequest, type WrittenRequest } from '../../checks/scenario/written-request.ts'
import { decodeText } from '../../contract/decode-text.ts'
import { durationMs } from '../../lab/duration.ts'
import { parseYaml, plainValue } from '../../lab/yaml/parse.ts'
import { UsageError } from '../../contract/usage-error.ts'

/** The time of requests that have none. By then, the services have started. */
const DEFAULT_AT = SECOND
/** The same in a cluster, where a pod first has to pass its readiness probe: every 10 s by default. */
const DEFAULT_IN_CLUSTER = 15 * SECOND

/** The types of faults that can wait for an event. */
const STRIKING = faultSpecSchema.def.options
  .filter((option) => 'at' in option.def.shape)
  .map((option) => option.def.shape.type.def.values[0] as string)

/** Parses the value of an option with a parser whose errors are the user's mistakes. */
function asUsage<T>(parse: () => T): T {
  try {
    return parse()
  } catch (error) {
    throw new UsageError(getErrorMessage(error))
  }
}

export const readRequest = (text: string, what: string): WrittenRequest => asUsage(() => parseRequest(text, what))

export function readKubectl(text: string, lab: Lab): WrittenKubectl {
  if (!lab.cluster)
    throw new UsageError(`--kubectl "${text}": this lab has no cluster. If the project has manifests, add --cluster.`)
  return asUsage(() => parseKubectl(text, `--kubectl "${text}"`))
}

/**
 * Returns the requests, kubectl commands and faults of the options in order of time. Each must come before `until`, the
 * end of the run.
 */
export async function readCommands(
  { request = [], fault = [], kubectl = [] }: { request?: string[]; fault?: string[]; kubectl?: string[] },
  until: Ns,
  lab: Lab,
): Promise<TimedCommand[]> {
  const otherwise = lab.cluster ? DEFAULT_IN_CLUSTER : DEFAULT_AT
  const faults = (await Promise.all(fault.map((text, index) => readFaultOption(text, index, otherwise)))).flat()
  const changes = kubectl.map((text, index): TimedCommand => {
    const { args, at } = readKubectl(text, lab)
    return { t: at ?? otherwise, step: 0, command: { type: 'kubectl', id: `kubectl-${index + 1}`, args } }
  })
  const requests = request.map((text, index) => readRequestOption(text, index, otherwise))
  const commands = [...faults, ...changes, ...requests].sort((a, b) => a.t - b.t)
  const late = commands.find(({ t }) => t > until)
  if (late)
    throw new UsageError(
      `${nameOf(late)} is scheduled at ${late.t / 1e9} s, but the run ends at ${until / 1e9} s: schedule it earlier, or increase --for`,
    )
  return commands
}

const nameOf = ({ command }: TimedCommand): string =>
  command.type === 'http'
    ? `--request "${command.request.method} ${command.request.url}"`
    : command.type === 'arm'
      ? `--fault ${command.spec.type}`
      : command.type === 'kubectl'
        ? kubectlLine(command.args)
        : command.type

/** `--request "POST http://orders:8001/orders {...} @2s"` */
function readRequestOption(text: string, index: number, otherwise: Ns): TimedCommand {
  const { request, at } = readRequest(text, `--request "${text}"`)
  return {
    t: at ?? otherwise,
    step: 0,
    command: { type: 'http', request: { id: `request-${index + 1}`, ...request } },
  }
}

/**
 * `--fault '{"type": "latency", "latency": 3000, "to": "payments", "at": "2s"}'`, or a file with one fault or a list of
 * them.
 */
export async function readFaultOption(text: string, index: number, otherwise = DEFAULT_AT): Promise<TimedCommand[]> {
  const isJson = /^\s*[[{]/.test(text)
  const what = isJson ? '--fault' : `--fault ${text}`
  const source = isJson
    ? text
    : await readFile(text).then(decodeText, () => {
        throw new UsageError(
          `--fault ${text}: there is no such file. Pass a JSON file or inline JSON: '{"type": "down", "to": "payments"}'`,
        )
      })
  return readFaults(source, index, what, otherwise)
}

/** Parses one fault or a list of them, each with the time at which it is injected. */
export function readFaults(source: string, index: number, what: string, otherwise = DEFAULT_AT): TimedCommand[] {
  const faults = [parseFaults(source, what)].flat()
  if (faults.length === 0)
    throw new UsageError(
      `${what}: the list contains no fault. A fault is an object such as {"type": "down", "to": "payments"}`,
    )
  return faults.map((fault, i) =>
    readFault(fault, `fault-${index + 1}${faults.length > 1 ? `-${i + 1}` : ''}`, what, otherwise),
  )
}

/** A saved finding or a recording has this besides its schedule. */
const setUpSchema = z.object({ before: z.array(z.string()) })

/** [CM6] Gives a replay the set-up steps of its schedule, unless `--before` names others. */
export async function withRecordedSetUp<T extends { schedule?: string; before?: string[] }>(options: T): Promise<T> {
  if (options.schedule === undefined || options.before?.length) return options
  // `readSchedule` explains a file that cannot be read.
  const source = await readFile(options.schedule).then(decodeText, () => '')
  return { ...options, ...setUpSchema.safeParse(parseJson(source)).data }
}

/** `--schedule FILE`: reads a run that swarm or explore has saved. */
export async function readSchedule(file: string, lab: Lab): Promise<Schedule> {
  const what = `--schedule ${file}`
  const source = await readFile(file).then(decodeText, () => {
    throw new UsageError(
      `${what}: there is no such file. Pass a file from \`faultline swarm --out\` or \`faultline explore --out\`.`,
    )
  })
  const schedule = parseSchedule(source, what)
  if (!lab.cluster && schedule.commands.some(({ command }) => command.type === 'kubectl'))
    throw new UsageError(
      `${what} has kubectl commands, but this lab has no cluster. Add --cluster, or an empty file ${CLUSTER_FILE}.`,
    )
  return schedule
}

export function parseSchedule(source: string, what: string): Schedule {
  const read = scheduleSchema.safeParse(parseRun(source, what))
  if (read.data) return read.data
  const [issue] = read.error!.issues
  throw new UsageError(
    `${what}: ${issue?.path.join('.') || 'the file'}: ${issueText(issue?.message ?? '')}. Pass a file from \`faultline swarm --out\` or \`faultline explore --out\`.`,
  )
}

/** Parses JSON, or YAML, which also accepts single quotes and none. */
function parseFaults(source: string, what: string): unknown {
  try {
    return JSON.parse(source)
  } catch {
    /* The YAML parser below reports the mistake with its line. */
  }
  const yaml = parseYaml(source)
  const value = yaml.mistakes.length > 0 ? null : plainValue(yaml)
  const [mistake] = yaml.mistakes
  if (mistake)
    throw new UsageError(
      `${what}: line ${mistake.line}: ${mistake.message}. Write a fault as JSON: {"type": "down", "to": "payments"}`,
    )
  return value
}

function parseRun(source: string, what: string): unknown {
  try {
    return JSON.parse(source)
  } catch (error) {
    throw new UsageError(
      `${what}: not JSON: ${getErrorMessage(error)}. The file is incomplete: write it again with \`faultline swarm --out\`, \`faultline explore --out\` or \`faultline host --record\`.`,
    )
  }
}

function readFault(raw: unknown, id: string, what: string, otherwise: Ns): TimedCommand {
  if (typeof raw !== 'object' || raw === null)
    throw new UsageError(`${what}: a fault is an object such as {"type": "down", "to": "payments"}`)
  const { from, to, toxicity, duration, mode, value, at: when, ...rest } = raw as Record<string, unknown>
  const given = Object.fromEntries(
    Object.entries({ from, to, toxicity, duration, mode, value }).filter(([, one]) => one !== undefined),
  )
  // `at` is a time ("2s"), or the event at which a process fault strikes ("http.request").
  const isEvent = when !== undefined && durationMs(String(when)) === null && STRIKING.includes(String(rest['type']))
  const [at, spec] = isEvent ? [undefined, { ...rest, at: when }] : [when, rest]
  const fault = faultOf(spec, given, what)
  return {
    t: at === undefined ? otherwise : asUsage(() => parseMoment(String(at), what)),
    step: 0,
    command: { type: 'arm', id, ...fault },
  }
}

function faultOf(spec: Record<string, unknown>, scope: object, what: string): ReturnType<typeof readSpec> {
  try {
    return readSpec(spec, scope, 'from')
  } catch (error) {
    if (error instanceof CheckMistake) throw new UsageError(`${what}: ${error.message}`)
    throw error
  }
}
