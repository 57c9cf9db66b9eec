import type { LabService } from '../../../contract/lab.ts'
import type { Step, Yield } from '../../../contract/workload.ts'
import { toBase64 } from '../../../lib/base64.ts'
import { parseJson } from '../../../lib/parse-json.ts'
import type { Header } from '../../scenario/scenario.ts'
import { getResponseBody, getHeaderValues, type SentRequest } from '../../scenario/sent-requests.ts'
import { inRound } from '../../scenario/workload.ts'
import { buildRequest, type Slot } from './build-request.ts'
import { listJsonLeaves } from './known-values.ts'
import { toSchemaNode, stringifyValue, type Operation } from './operations.ts'

const LOGIN = /log[_-]?[io]n|sign[_-]?in|token|session|authenticate|jwt|\/auth\/?$/i
const SIGN_UP = /regist|sign[_-]?up|(users?|accounts?|customers?|auth)(\/(open|create|new))?\/?$|create[_-]?user/i
const TOKEN = /^(access_?token|access|token|jwt|auth_?token|id_?token|api_?key|key)$/i
const KEYS = ['API_KEY', 'X_API_KEY', 'API_TOKEN']

export interface Account {
  /** A user's name or an email address. */
  user: string
  password: string
  /** For people: who this is. */
  words: string
}

/** Whether an operation's request has a password, even one that its description does not require. */
export function takesPassword(operation: Operation): boolean {
  let has = false
  buildRequest(operation, 'rich', 0, ({ name }) => void (has ||= /passw/i.test(name)))
  return has
}

const isFor = (operation: Operation, pattern: RegExp): boolean =>
  operation.method === 'POST' && pattern.test(operation.path) && !/reset|recover|change|\{/i.test(operation.path)

export const isLogin = (operation: Operation): boolean =>
  isFor(operation, LOGIN) && !/regist|sign[_-]?up/i.test(operation.path) && takesPassword(operation)

export const isSignUp = (operation: Operation): boolean => isFor(operation, SIGN_UP) && takesPassword(operation)

/** Fills in the fields of a login. */
export const createCredentialFiller =
  ({ user, password }: Account) =>
  ({ name }: Slot): string | undefined =>
    /passw/i.test(name)
      ? password
      : /user|mail|login|identi|name/i.test(name)
        ? user
        : name === 'grant_type'
          ? 'password'
          : undefined

/** The first users that the services' variables define, such as FIRST_SUPERUSER and FIRST_SUPERUSER_PASSWORD. */
export function findInitialAccounts(services: LabService[]): Account[] {
  const accounts = services.flatMap(({ environment }) =>
    Object.entries(environment).flatMap(([name, password]) => {
      const stem =
        /^(.*(?:SUPERUSER|ADMIN|(?:FIRST|DEFAULT|INITIAL|TEST|DEMO)_USER)|API|AUTH|BASIC_AUTH)_PASS(?:WORD)?$/.exec(
          name,
        )?.[1]
      if (stem === undefined || /^(PG|GF_|KEYCLOAK|POSTGRES|DB_|MONGO|RABBIT)/.test(stem)) return []
      return ['', '_EMAIL', '_USERNAME', '_USER', '_NAME', '_LOGIN'].flatMap((end) => {
        const user = environment[stem + end]
        return user ? [{ user, password, words: `the user in ${stem}${end}` }] : []
      })
    }),
  )
  return [...new Map(accounts.map((account) => [account.user, account])).values()].slice(0, 3)
}

const schemesOf = ({ description }: Operation) =>
  Object.values(
    toSchemaNode(
      toSchemaNode(toSchemaNode(description)['components'])['securitySchemes'] ??
        toSchemaNode(description)['securityDefinitions'],
    ),
  ).map(toSchemaNode)

/** The header in which a description wants a key, if it is not Authorization. */
function keyHeaderOf(operation: Operation): string | undefined {
  const names = schemesOf(operation).flatMap((one) =>
    one['in'] === 'header' ? [stringifyValue(one['name']).toLowerCase()] : [],
  )
  return names.find((name) => name !== 'authorization')
}

/**
 * The ways in which later requests may show that they belong to the session that `sent` has opened, most likely first.
 * Adds what they need to the step's yields.
 */
export function extractSessionHeaders(operation: Operation, step: Step, sent: SentRequest): Header[][] {
  const cookies = [...new Set(getHeaderValues(sent, 'set-cookie').flatMap((line) => /^[\w.-]+(?==)/.exec(line) ?? []))]
  const token = listJsonLeaves(parseJson(getResponseBody(sent))).find(({ path }) => TOKEN.test(path.at(-1) ?? ''))
  step.yields.push(...cookies.map((cookie): Yield => ({ name: `cookie.${cookie}`, from: 'cookie', cookie })))
  const csrf = cookies.find((cookie) => /[cx]srf/i.test(cookie))
  const shared: Header[] = []
  if (cookies.length > 0) shared.push(['cookie', cookies.map((name) => `${name}={{cookie.${name}}}`).join('; ')])
  if (csrf) shared.push([csrf === 'csrftoken' ? 'x-csrftoken' : 'x-csrf-token', `{{cookie.${csrf}}}`])
  if (token === undefined) return shared.length > 0 ? [shared] : []
  step.yields.push({ name: 'token', from: 'json', path: token.path })
  const ways = ['Bearer ', 'Token ', ''].map((word): Header => ['authorization', `${word}{{token}}`])
  const own = keyHeaderOf(operation)
  return [...(own ? [[own, '{{token}}'] as Header] : []), ...ways].map((way) => [way, ...shared])
}

/** What needs no login: HTTP Basic for an account, and a key that a service has in its variables. */
export function listStaticAuthHeaders(
  operations: Operation[],
  account: Account | undefined,
  services: LabService[],
): Header[][] {
  const ways: Header[][] = []
  if (account && operations.flatMap(schemesOf).some((one) => one['scheme'] === 'basic' || one['type'] === 'basic')) {
    const pair = `${inRound(account.user, 0)}:${account.password}`
    ways.push([['authorization', `Basic ${toBase64(new TextEncoder().encode(pair))}`]])
  }
  const key = services.flatMap(({ environment }) => KEYS.map((name) => environment[name])).find(Boolean)
  const header = operations.map(keyHeaderOf).find(Boolean) ?? 'x-api-key'
  if (key) ways.push([[header, key]], [['authorization', `Bearer ${key}`]])
  return ways
}
