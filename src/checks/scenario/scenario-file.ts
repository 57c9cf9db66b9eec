import * as z from 'zod'
import type { SourceProblem } from '../../contract/lab.ts'
import { ANOMALIES } from '../../contract/swarm.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { Ns } from '../../lib/time.ts'
import {
  DEFAULT_SCENARIO,
  spreadRequests,
  withHeaders,
  type Header,
  type PlannedRequest,
  type Probe,
  type Scenario,
} from './scenario.ts'
import { durationMs } from '../../lab/duration.ts'
import { readYaml } from '../../course/lesson/yaml.ts'
import { parseKubectl } from './written-kubectl.ts'
import { parseHeader, parseRequest, type WrittenRequest } from './written-request.ts'

/** A run may last 24 virtual hours, which must also leave room for faults, recovery and the last requests. */
const MAX_HOURS = 10
const duration = z
  .string({ error: ({ input }) => `${JSON.stringify(input)} is not a duration: it needs a unit` })
  .refine((text) => (durationMs(text) ?? 0) > 0, {
    error: ({ input }) => `"${String(input)}" is not a duration`,
    abort: true,
  })
  .refine((text) => durationMs(text)! <= MAX_HOURS * 3_600_000, {
    error: ({ input }) => `"${String(input)}" is too long; the maximum is ${MAX_HOURS}h`,
  })
const request = z.string().min(1)

/** The fields that both files have. The schema is strict, so that a misspelt key is an error. */
const scenarioSchema = z.strictObject({
  requests: z
    .array(request)
    .default([])
    .describe('A list of METHOD URL [BODY] [@MOMENT], such as - GET http://orders:8001/orders @2s'),
  before: z
    .array(request)
    .optional()
    .describe('A list of SERVICE COMMAND to run before the service starts, such as - orders alembic upgrade head'),
  setup: z
    .array(request)
    .optional()
    .describe(
      'Requests to send in order before the search begins, such as - POST http://orders:8001/orders {"item": 1}',
    ),
  headers: z
    .record(z.string(), z.union([z.string(), z.number()]))
    .optional()
    .describe('Headers for every request, such as Authorization: Bearer abc'),
  kubectl: z
    .array(request)
    .optional()
    .describe('A list of COMMAND [@MOMENT] for a cluster, such as - rollout restart deployment/orders @2s'),
  invariants: z
    .array(
      z.strictObject({
        name: z.string().min(1).describe('A description of what must be true'),
        request: request.describe('METHOD URL [BODY]: the request that tests it'),
        status: z.int().min(100).max(599).default(200).describe('The expected status, 200 by default'),
        json: z.unknown().optional().describe('The whole body, as YAML'),
        body: z.string().optional().describe('A regular expression that the body matches'),
      }),
    )
    .default([])
    .describe('A list of {name, request, status, json, body}'),
  recovery: duration.optional().describe('Virtual time to recover after the last fault, such as 10s'),
  crash: z.array(z.string()).optional().describe('The services that may crash: [orders]. The default is all of them'),
  races: z.boolean().optional().describe('Whether threads also interrupt each other in every run: true or false'),
})

const swarmSchema = scenarioSchema.extend({
  anomalies: z
    .array(z.enum(ANOMALIES))
    .optional()
    .describe('What must not happen to the messages of a log, such as [lost-write, skip]'),
  unhandled: z.boolean().optional().describe('Whether status 500 is a failure even during a fault: true or false'),
  general: z
    .boolean()
    .optional()
    .describe('Whether to add targeted faults and the general rules, as without this file: true or false'),
  for: duration.optional().describe('How long faults are injected for, such as 10s'),
})
export type ScenarioFile = 'swarm.yaml' | 'explore.yaml'

/** Parses either file. Fields that only the other one has are empty. */
function readFields(name: ScenarioFile, text: string, file: string, problems: SourceProblem[]) {
  if (name === 'swarm.yaml') return readYaml(text, swarmSchema, file, problems)
  const { data, lineOf } = readYaml(text, scenarioSchema, file, problems)
  return {
    data: data && {
      ...data,
      for: undefined,
      anomalies: undefined,
      unhandled: undefined,
      general: false,
    },
    lineOf,
  }
}

export interface WrittenScenario extends Scenario {
  setup: Probe['request'][]
  before: { text: string; line: number }[]
  /** The requests as written, with the time that was given; null if there was none. */
  written: WrittenRequest[]
}

/**
 * Parses swarm.yaml or explore.yaml. `file` is its name in `problems`, which say why the result is null.
 * `given`: headers that replace the file's own.
 */
export function parseScenario(
  name: ScenarioFile,
  written: string,
  services: string[],
  file: string,
  problems: SourceProblem[],
  given: Header[] = [],
): WrittenScenario | null {
  const text = quoteRequests(written)
  const { data: read, lineOf } = readFields(name, text, file, problems)
  const wrong = (at: (string | number)[], message: string, help: string): void => {
    problems.push({ file, line: lineOf(...at), key: at.join('.'), message, help })
  }
  if (!read || problems.length > 0) return null
  read.crash?.forEach((service, i) => {
    if (!services.includes(service))
      wrong(['crash', i], `there is no service ${service}`, `The lab has ${services.join(', ')}.`)
  })
  const own = Object.entries(read.headers ?? {}).flatMap(([key, value]): Header[] => {
    try {
      return [parseHeader(`${key}: ${value}`, `"${key}"`)]
    } catch (error) {
      wrong(['headers', key], getErrorMessage(error), 'Use a name without spaces, and a value on one line.')
      return []
    }
  })
  const headers = [
    ...given,
    ...own.filter(([key]) => !given.some(([other]) => other.toLowerCase() === key.toLowerCase())),
  ]
  const asked = (line: string, ...at: (string | number)[]): WrittenRequest | null => {
    try {
      const parsed = parseRequest(line, `"${line}"`)
      return { ...parsed, request: withHeaders(parsed.request, headers) }
    } catch (error) {
      wrong(at, getErrorMessage(error), 'For example: - POST http://orders:8001/orders {"item": 1}')
      return null
    }
  }
  const setup = (read.setup ?? []).flatMap((line, i) => asked(line, 'setup', i)?.request ?? [])
  const requests = read.requests.flatMap((request, i) => asked(request, 'requests', i) ?? [])
  const invariants = read.invariants.flatMap(({ request: line, ...probe }, i): Probe[] => {
    const why = probe.body === undefined ? null : whyNoPattern(probe.body)
    if (why !== null) wrong(['invariants', i, 'body'], why, 'For example: body: "^ok$"')
    const probed = asked(line, 'invariants', i, 'request')
    return probed ? [{ ...probe, request: probed.request }] : []
  })
  const length = nsOf(read.for) ?? DEFAULT_SCENARIO.length
  const kubectl = read.kubectl?.flatMap((line, i) => {
    try {
      const { args, at } = parseKubectl(line, `"${line}"`)
      return [{ at: at ?? 0, args }]
    } catch (error) {
      wrong(['kubectl', i], getErrorMessage(error), 'For example: - set image deployment/orders orders=orders:v2 @2s')
      return []
    }
  })
  if (problems.length > 0) return null
  return {
    setup,
    before: (read.before ?? []).map((command, i) => ({ text: command, line: lineOf('before', i) })),
    ...(headers.length > 0 && { headers }),
    written: requests,
    invariants,
    requests: scheduleRequests(requests, length),
    ...(kubectl && { kubectl }),
    length,
    recovery: nsOf(read.recovery) ?? DEFAULT_SCENARIO.recovery,
    crash: read.crash ?? null,
    anomalies: read.anomalies ?? [],
    ...(read.unhandled === undefined ? {} : { unhandled: read.unhandled }),
    ...((read.general ?? isOnlySetUp(read)) && { general: true }),
    ...(read.races && { races: true }),
  }
}

/** [E30] A file that only says how to set the lab up has no rules of its own. */
function isOnlySetUp({ before, setup, headers, ...rest }: Record<string, unknown>): boolean {
  const isEmpty = (value: unknown): boolean => value === undefined || (Array.isArray(value) && value.length === 0)
  return (before ?? setup ?? headers) !== undefined && Object.values(rest).every(isEmpty)
}

/** Places requests with a time at that time, and spreads the others over the whole length. */
export function scheduleRequests(written: WrittenScenario['written'], length: Ns): PlannedRequest[] {
  const timed = written.flatMap(({ request, at }) => (at === null ? [] : [{ at, request }]))
  const others = written.filter(({ at }) => at === null).map(({ request }) => request)
  return [...timed, ...spreadRequests(others, length)].sort((a, b) => a.at - b.at)
}

const nsOf = (text: string | undefined): Ns | undefined =>
  text === undefined ? undefined : Math.round(durationMs(text)! * 1e6)

function whyNoPattern(pattern: string): string | null {
  try {
    new RegExp(pattern)
    return null
  } catch (error) {
    return `"${pattern}" is not a regular expression: ${getErrorMessage(error)}`
  }
}

/**
 * Matches `- POST http://orders:8001/orders {"item": 1} @2s # comment`: the start of the line, the request with a JSON
 * body, and the rest.
 */
const REQUEST = /^(\s*(?:- +)?(?:request: +)?)([A-Za-z]+ +\w+:\/\/\S+ +[[{].*[\]}](?: *@[\w.]+)?)(\s+#.*|\s*)$/
/** The same for a request with headers, whatever its body is. */
const WITH_HEADERS =
  /^(\s*(?:- +)?(?:request: +)?)([A-Za-z]+ +\w+:\/\/\S+(?: +-H +(?:"[^"]*"|'[^']*'))+(?: +[[{].*[\]}])?(?: +[^\s#]+)*)(\s+#.*|\s*)$/

/**
 * Quotes requests with a JSON body or with headers, so that users can write them as on the command line. Otherwise YAML would read the
 * colon in the body as that of a map. Line numbers do not change.
 */
export const quoteRequests = (yaml: string): string =>
  yaml
    .split('\n')
    .map((line) =>
      line.replace(
        WITH_HEADERS.test(line) ? WITH_HEADERS : REQUEST,
        (_line, start: string, request: string, rest: string) => `${start}'${request.replaceAll("'", "''")}'${rest}`,
      ),
    )
    .join('\n')
