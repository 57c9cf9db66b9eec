import type { Probe } from '../../contract/swarm.ts'
import { groupBy } from '../../lib/group-by.ts'
import { isRecord } from '../../lib/is-record.ts'
import { parseJson } from '../../lib/parse-json.ts'
import { escapeForFString, quotePython } from '../../lib/python-codegen.ts'
import type { Outcome } from './acts.ts'
import { formatAssert } from './python.ts'

/** What a check demands of a response. The last four are about the copies of a request that are sent at once. */
export type ResponseClaim =
  /** It has the recorded status and body. */
  | { kind: 'same' }
  | { kind: 'within'; seconds: number }
  /** It is neither a server error nor missing. `when` ends the message. */
  | { kind: 'served'; when?: string }
  | { kind: 'succeeds'; when?: string }
  /** The check goes on only if the request is accepted. */
  | { kind: 'promises' }
  | { kind: 'not-500' }
  | { kind: 'no-client-error'; except: number[] }
  | { kind: 'records'; text: string; bound: 'least' | 'most'; count: number }
  | { kind: 'probe'; probe: Probe; when: string }
  | { kind: 'none-500' }
  | { kind: 'any-succeeds' }
  | { kind: 'at-most-one-succeeds' }
  | { kind: 'distinct'; field: string }

export interface Exchange {
  /** The request's line, as the inside of an f-string. */
  what: string
  outcomes: readonly Outcome[]
  /** Writes recorded JSON as Python, with `...` for whatever the service has generated. */
  expect(value: unknown): string
}

/** A longer text is a page, whose wording is likely to change. */
const MAX_TEXT_LENGTH = 200

export const END_UNLESS_ACCEPTED = ['if not 0 < response.status < 400:', '    return  # Nothing was promised.']

/** Writes the assertions on the variable `response`, or `responses`. */
export function writeResponseClaim(claim: ResponseClaim, exchange: Exchange): string[] {
  const { what } = exchange
  const got = (condition: string, expected: string): string[] =>
    formatAssert(condition, `${what} got {response.summary}, expected ${expected}`)
  switch (claim.kind) {
    case 'same':
      return exchange.outcomes.length > 1 ? sameStatuses(exchange) : sameResponse(exchange)
    case 'within':
      return formatAssert(
        `response.elapsed <= ${claim.seconds}`,
        `${what} took {response.elapsed:.2f} s, expected at most ${claim.seconds} s`,
      )
    case 'served':
    case 'succeeds':
      return formatAssert(
        `0 < response.status < ${claim.kind === 'served' ? 500 : 400}`,
        `${what} fails${claim.when ? ` ${escapeForFString(claim.when)}` : ''}: {response.summary}`,
      )
    case 'promises':
      return END_UNLESS_ACCEPTED
    case 'not-500':
      return got('response.status != 500', 'the error to be handled')
    case 'no-client-error':
      return got(
        `not response.is_client_error or response.status in (${claim.except.join(', ')})`,
        'a status such as 503, because the client has made no mistake',
      )
    case 'records':
      return [
        `count = count_records(response, ${quotePython(claim.text)})`,
        ...formatAssert(
          `count ${claim.bound === 'least' ? '>=' : '<='} ${claim.count}`,
          `${what} shows {count} records with '${escapeForFString(claim.text)}', expected ${claim.count}: {response.summary}`,
        ),
      ]
    case 'probe':
      return listProbeConditions(claim.probe).flatMap((condition) =>
        formatAssert(condition, `${escapeForFString(claim.when)}: ${what} got {response.summary}`),
      )
    case 'none-500':
      return [
        'statuses = [response.status for response in responses]',
        ...formatAssert('500 not in statuses', `concurrent ${what} requests got {statuses}, expected no 500`),
      ]
    case 'any-succeeds':
      return formatAssert(
        'any(response.ok for response in responses)',
        `no ${what} request succeeded: {responses[0].summary}`,
      )
    case 'at-most-one-succeeds':
      return [
        'count = sum(response.ok for response in responses)',
        ...formatAssert('count <= 1', `{count} concurrent ${what} requests succeeded, expected only one`),
      ]
    case 'distinct':
      return [
        `values = [response.json()[${quotePython(claim.field)}] for response in responses if response.ok]`,
        ...formatAssert(
          'len(set(values)) == len(values)',
          `concurrent ${what} requests got the same ${escapeForFString(claim.field)}, {values[0]}, so an update was lost`,
        ),
      ]
  }
}

function sameStatuses({ what, outcomes }: Exchange): string[] {
  const counts = [...groupBy(outcomes, ({ status }) => status)].sort(([a], [b]) => a - b)
  return [
    'statuses = sorted(response.status for response in responses)',
    `expected = ${counts.map(([status, some]) => `[${status}] * ${some.length}`).join(' + ')}`,
    ...formatAssert('statuses == expected', `${what} got {statuses}, expected {expected}`),
  ]
}

function sameResponse({ what, outcomes, expect }: Exchange): string[] {
  const { status, body } = outcomes[0]!
  const lines = formatAssert(
    `response.status == ${status}`,
    `${what} got {response.summary}, expected ${status || 'no response'}`,
  )
  // The words of an error are the learner's own.
  if (status >= 300 || body === '') return lines
  const json = parseJson(body)
  const expected =
    json === undefined && body.length > MAX_TEXT_LENGTH ? '...' : expect(json === undefined ? body : json)
  if (expected === '...') return lines
  if (json !== undefined) return [...lines, `assert_body(response, ${expected})`]
  const message = `${what} returned {response.text!r}, expected {expected!r}`
  return [...lines, `expected = ${expected}`, ...formatAssert('response.text == expected', message)]
}

const listProbeConditions = ({ status, body, json }: Probe): string[] => [
  `response.status == ${status}`,
  ...(body === undefined ? [] : [`re.search(${quotePython(body)}, response.text)`]),
  ...(json === undefined ? [] : [`response.json() == json.loads(${quotePython(JSON.stringify(json))})`]),
]

/** What the check's `count_records` returns for a body. */
export function countRecords(body: string, text: string): number {
  const sum = (values: unknown[]): number => values.reduce((total: number, one) => total + count(one), 0)
  const count = (value: unknown): number => {
    if (Array.isArray(value)) return sum(value)
    if (!isRecord(value)) return Number(typeof value === 'string' && value.includes(text))
    const nested = Object.values(value).filter((one) => typeof one === 'object')
    return sum(nested) || Math.min(1, sum(Object.entries(value).flat()))
  }
  const json = parseJson(body)
  return json === undefined ? body.split(text).length - 1 : count(json)
}
