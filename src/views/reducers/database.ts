import type { EventOf, LabEvent } from '../../contract/events.ts'
import type { QueryAnswer } from '../../contract/database-queries.ts'
import type { Ns } from '../../lib/time.ts'
import { reducer, type View } from './reducer.ts'

/** A connection to a database. `said`: its latest statement; `waits`: what it waits for, if a lock keeps it waiting. */
export interface SessionView {
  session: number
  client: string
  application: string
  said: string
  waits: WaitView | null
}
export interface WaitView {
  since: Ns
  text: string
  lock: string
  blockedBy: readonly number[]
}

/** All statements that differ only in their values. Times are virtual: they consist of waits and sleeps. */
export interface StatementView {
  text: string
  calls: number
  errors: number
  rows: number
  totalMs: number
  mostMs: number
}

/** A query of the learner's. `answer` is null until it comes. */
export interface QueryView {
  id: string
  sql: string
  /** Undefined for the server's default database. */
  database: string | undefined
  at: Ns
  answer: QueryAnswer | null
  answeredAt: Ns
}

export interface ServerView {
  name: string
  sessions: Map<number, SessionView>
  statements: Map<string, StatementView>
  queries: Map<string, QueryView>
}
export interface DatabasesView extends View {
  servers: Map<string, ServerView>
}

/** How many different statements are counted one by one. What comes later is counted together. */
const MAX_STATEMENTS = 500
const OTHERS = 'other statements'

export const databases = reducer<DatabasesView>(
  () => ({ version: 0, servers: new Map() }),
  ({ servers }, event) => {
    if (event.kind.startsWith('db.')) takeOf(serverOf(servers, event.process), event as DatabaseEvent)
    else if (event.kind === 'process.exit') servers.get(event.process)?.sessions.clear()
    else if (event.kind === 'command' && event.command.type === 'query') {
      const { process, id, sql, database } = event.command
      serverOf(servers, process).queries.set(id, { id, sql, database, at: event.t, answer: null, answeredAt: 0 })
    } else if (event.kind === 'query.answer') {
      const { seq: _seq, t, process, kind: _kind, aside: _aside, ...answer } = event
      const query = servers.get(process)?.queries.get(answer.query)
      if (query) Object.assign(query, { answer, answeredAt: t })
    }
  },
)

type DatabaseEvent = Extract<LabEvent, { kind: `db.${string}` }>

function serverOf(servers: DatabasesView['servers'], name: string): ServerView {
  let server = servers.get(name)
  if (!server) servers.set(name, (server = { name, sessions: new Map(), statements: new Map(), queries: new Map() }))
  return server
}

function takeOf({ sessions, statements }: ServerView, event: DatabaseEvent): void {
  const { session, client } = event
  if (event.kind === 'db.disconnect') {
    sessions.delete(session)
    return
  }
  let one = sessions.get(session)
  if (!one) sessions.set(session, (one = { session, client, application: '', said: '', waits: null }))
  if (event.kind === 'db.connect') one.application = event.application
  else {
    one.said = event.text
    one.waits =
      event.kind === 'db.wait'
        ? { since: one.waits?.since ?? event.t, text: event.text, lock: event.lock, blockedBy: event.blockedBy }
        : null
    if (event.kind === 'db.statement') count(statements, event)
  }
}

function count(statements: ServerView['statements'], event: EventOf<'db.statement'>): void {
  const shape = withoutValues(event.text)
  const text = statements.has(shape) || statements.size < MAX_STATEMENTS ? shape : OTHERS
  let statement = statements.get(text)
  if (!statement) statements.set(text, (statement = { text, calls: 0, errors: 0, rows: 0, totalMs: 0, mostMs: 0 }))
  statement.calls++
  if (event.code !== undefined) statement.errors++
  statement.rows += event.rows ?? 0
  statement.totalMs += event.durationMs
  statement.mostMs = Math.max(statement.mostMs, event.durationMs)
}

/**
 * A statement with question marks in place of texts and numbers, and with single spaces. Lists of them count as one.
 */
export const withoutValues = (sql: string): string =>
  sql
    .replaceAll(/'(?:[^']|'')*(?:'|$)/g, '?')
    .replaceAll(/(?<![\w$.])\d+(?:\.\d+)?\b/g, '?')
    .replaceAll(/\?(?:\s*,\s*\?)+/g, '?, \u2026')
    .replaceAll(/\s+/g, ' ')
    .trim()

/** The sessions that wait for a lock, longest first. */
export const listWaitingSessions = ({ sessions }: ServerView): (SessionView & { waits: WaitView })[] =>
  [...sessions.values()]
    .filter((one): one is SessionView & { waits: WaitView } => one.waits !== null)
    .sort((a, b) => a.waits.since - b.waits.since)

/** The statements that took longest in all, then those that were called most. */
export const listSlowestStatements = ({ statements }: ServerView): StatementView[] =>
  [...statements.values()].sort((a, b) => b.totalMs - a.totalMs || b.calls - a.calls || a.text.localeCompare(b.text))
