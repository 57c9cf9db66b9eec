import type { LabService } from '../../../contract/lab.ts'
import { parseJson } from '../../../lib/parse-json.ts'
import { getResponseBody, succeeded } from '../../scenario/sent-requests.ts'
import type { Attempt, Attempts } from './attempts.ts'
import { listJsonLeaves } from './known-values.ts'
import type { Operation } from './operations.ts'
import { PASSWORD } from './samples.ts'
import {
  createCredentialFiller,
  findInitialAccounts,
  isLogin,
  isSignUp,
  extractSessionHeaders,
  listStaticAuthHeaders,
  type Account,
} from './sign-in.ts'
import type { Trials } from './trials.ts'

/** Trying more would take longer than a search. */
const MAX_TRIED = 80
const REMOVES = /(^|[/_-])(delete|remove|destroy|clear|purge|flush|reset|shutdown|drop)([/_-]|$)/i
const ENDS_SESSION = /log[_-]?out|sign[_-]?out|revoke|refresh|password|deactivate|\b(block|ban)\b/i
const OWN_ACCOUNT = /\/(me|user|account)\/?$/i
const CHANGES_ACCOUNT = 'it could end the session, or change the account that the search uses'

export interface TriedOperations {
  /** In the order in which they first succeeded, or were first tried. */
  attempts: Map<Operation, Attempt>
  /** Those that must not be sent, and why. */
  skipped: Map<Operation, string>
  /** The sign-up and the login that the search uses, and whom they are for. */
  account: { attempts: Attempt[]; words: string } | null
}

/** Signs in, and then tries each operation: those that produce a value before those that consume it. */
export async function tryOperations(
  trials: Trials,
  attempts: Attempts,
  operations: Operation[],
  services: LabService[],
): Promise<TriedOperations> {
  const tried: TriedOperations = { attempts: new Map(), skipped: new Map(), account: null }
  const isGiven = trials.headers.some(([name]) => /^(authorization|cookie)$/i.test(name))
  if (!isGiven) await signIn(attempts, operations, services, tried)
  for (const operation of operations) {
    const why = objectionTo(operation, isGiven)
    if (why !== null && !tried.attempts.has(operation)) tried.skipped.set(operation, why)
  }
  const isOwn = (operation: Operation) =>
    isLogin(operation) || tried.account?.attempts.some((one) => one.operation === operation)
  const open = operations
    .filter((operation) => !tried.skipped.has(operation) && !isOwn(operation))
    .toSorted((a, b) => a.path.split('{').length - b.path.split('{').length)
  for (const operation of open.splice(MAX_TRIED))
    tried.skipped.set(operation, `a search tries at most ${MAX_TRIED} endpoints`)

  const inputs = new Map<Operation, string>()
  /** Tries an operation, unless it has succeeded, or has failed with the same values. Returns whether it succeeds. */
  async function tryOne(operation: Operation, mayGuess: boolean): Promise<boolean> {
    const before = tried.attempts.get(operation)
    if ((before && succeeded(before.sent)) || tried.skipped.has(operation)) return false
    const references = attempts.referencesOf(operation)
    const input = references.map(({ known }) => known?.yielded.name).join()
    if (inputs.get(operation) === input || (!mayGuess && references.some(({ known }) => !known))) return false
    inputs.set(operation, input)
    const target = isUpdate(operation) ? references.findLast(({ slot }) => slot.after !== undefined)?.known : undefined
    const isAccount = target?.thing === 'user' && (target.step.role === 'read' || isOwn(target.operation))
    if (isAccount) tried.skipped.set(operation, CHANGES_ACCOUNT)
    const attempt = isAccount ? null : await attempts.attempt(operation)
    if (attempt === null) return false
    tried.attempts.delete(operation)
    tried.attempts.set(operation, attempt)
    if (!succeeded(attempt.sent)) return false
    if (target && moves(attempt, target.field))
      tried.skipped.set(operation, `it changes the ${target.field} that later requests use to find the ${target.thing}`)
    else attempts.keep(attempt)
    return true
  }
  async function sweep(some: Operation[], mayGuess = false): Promise<boolean> {
    let hasGained = false
    for (const operation of some) hasGained = (await tryOne(operation, mayGuess)) || hasGained
    return hasGained
  }

  const creates = open.filter(({ method }) => method === 'POST')
  const reads = open.filter(({ method }) => method === 'GET')
  const create = async (): Promise<void> => {
    while (await sweep(creates));
  }
  await create()
  // Lists show what was there from the start.
  if (await sweep(reads.filter(({ path }) => !path.includes('{')))) await create()
  const upserts = open.filter((one) => isUpdate(one) && attempts.referencesOf(one).some(({ known }) => !known))
  for (const operation of [...creates, ...upserts]) {
    if (!(await tryOne(operation, true))) continue
    // It may have made what a failed request lacked, without any reference saying so.
    if (isUpdate(operation)) for (const failed of creates) inputs.delete(failed)
    await create()
  }
  await trials.rest()
  await sweep(reads, true)
  await sweep(open.filter(isUpdate), true)
  return tried
}

/**
 * [E20] Tries each DELETE whose address names something that the search has created, parts before their whole. This
 * comes last, because it removes what the other requests look for.
 */
export async function tryDeletes(attempts: Attempts, tried: TriedOperations): Promise<Attempt[]> {
  const targets = [...tried.skipped.keys()]
    .filter(({ method }) => method === 'DELETE')
    .map((operation) => {
      const known = attempts.referencesOf(operation).flatMap((one) => (one.slot.after === undefined ? [] : [one.known]))
      return { operation, known, order: [...tried.attempts.keys()].findIndex((one) => one === known.at(-1)?.operation) }
    })
    .sort((a, b) => b.order - a.order || b.operation.path.length - a.operation.path.length)
  const made: Attempt[] = []
  for (const { operation, known } of targets) {
    const target = known.at(-1)
    const isAccount = tried.account?.attempts.some((one) => one.operation === target?.operation)
    tried.skipped.set(operation, isAccount ? CHANGES_ACCOUNT : 'the search has created nothing that it could delete')
    if (isAccount || known.includes(undefined) || target?.step.role !== 'create') continue
    const attempt = await attempts.attempt(operation)
    if (attempt === null) continue
    tried.skipped.delete(operation)
    tried.attempts.set(operation, attempt)
    made.push(attempt)
  }
  return made
}

const isUpdate = ({ method }: Operation): boolean => method === 'PUT' || method === 'PATCH'

function objectionTo(operation: Operation, hasHeader: boolean): string | null {
  const { method, path } = operation
  if (method === 'DELETE' || REMOVES.test(path)) return 'it would delete data that later requests need'
  if (isLogin(operation))
    return hasHeader ? 'your header already authenticates the requests' : 'the search has no account to sign in with'
  return ENDS_SESSION.test(path) || (isUpdate(operation) && OWN_ACCOUNT.test(path)) ? CHANGES_ACCOUNT : null
}

/** Whether an update responds with another value for the field that is in its address, as a new title gives a new slug. */
function moves({ sent }: Attempt, field: string): boolean {
  const leaf = listJsonLeaves(parseJson(getResponseBody(sent))).find(({ path }) => path.at(-1) === field)
  return (
    leaf !== undefined &&
    !/id$/.test(field) &&
    !sent.request.url.includes(encodeURIComponent(String(leaf.value).toWellFormed()))
  )
}

/** Prefers a first user from the services' variables, who may do more than somebody who has just signed up. */
async function signIn(
  attempts: Attempts,
  operations: Operation[],
  services: LabService[],
  tried: TriedOperations,
): Promise<void> {
  const logins = operations.filter(isLogin).slice(0, 3)
  async function logIn(accounts: Account[], before: Attempt[]): Promise<boolean> {
    for (const operation of logins) {
      for (const account of accounts) {
        const attempt = await attempts.attempt(operation, createCredentialFiller(account))
        if (attempt === null) continue
        tried.attempts.set(operation, attempt)
        attempts.sessions = succeeded(attempt.sent) ? extractSessionHeaders(operation, attempt.step, attempt.sent) : []
        if (attempts.sessions.length === 0) continue
        attempt.step.role = 'sign-in'
        delete attempt.step.mark
        attempts.keep(attempt, 'user')
        tried.account = { attempts: [...before, attempt], words: account.words }
        return true
      }
    }
    return false
  }
  async function signUp(): Promise<Account | undefined> {
    for (const operation of operations.filter(isSignUp).slice(0, 4)) {
      const attempt = await attempts.attempt(operation, ({ name }) => (/passw/i.test(name) ? PASSWORD : undefined))
      if (attempt === null || !succeeded(attempt.sent)) continue
      tried.attempts.set(operation, attempt)
      attempts.keep(attempt, 'user')
      const names = [...attempt.chosen].filter(([name]) => /^(user_?name|login|user|name)$|mail/i.test(name))
      const accounts = names.map(([, user]) => ({ user, password: PASSWORD, words: 'a new user' }))
      if (await logIn(accounts, [attempt])) return accounts[0]
      attempts.sessions = extractSessionHeaders(operation, attempt.step, attempt.sent)
      if (attempts.sessions.length > 0) tried.account = { attempts: [attempt], words: 'a new user' }
      return accounts[0]
    }
    return undefined
  }
  const firstUsers = findInitialAccounts(services)
  const account = (await logIn(firstUsers, [])) ? firstUsers[0] : ((await signUp()) ?? firstUsers[0])
  const standing = listStaticAuthHeaders(operations, account, services)
  attempts.sessions = attempts.sessions.length > 0 ? [...attempts.sessions, ...standing] : [[], ...standing]
}
