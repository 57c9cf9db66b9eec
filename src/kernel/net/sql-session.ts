import type { ProcessInput } from '../../contract/process.ts'
import { emit, processAt, getProcessService, type Kernel } from '../kernel.ts'
import type { End } from './connection-state.ts'
import {
  cancelRequest,
  addToAnswer,
  parseBackendKey,
  readSqlMessages,
  newAnswer,
  newReceiveBuffer,
  simpleQuery,
  startup,
  type PartialAnswer,
  type BackendKey,
  type SqlSession,
} from './sql-messages.ts'
import { close, dial, ephemeralPort } from './tcp-connection.ts'
import { send } from './tcp-transmission.ts'
import { CONNECT_ERRORS } from './socket-events.ts'

/**
 * The learner's session at a database of the lab (SPEC J40). It is a client of its own, inside the server's container
 * as `docker compose exec db psql` is: no link or fault is between them, the server asks for no password, and a
 * transaction stays open between queries. So it waits for locks, and others wait for its. Each database of a
 * server has a session of its own.
 */
export function startQuery(k: Kernel, p: number, query: string, sql: string, chosen?: string): void {
  const process = processAt(k, p)
  const [port] = process.ports
  if (process.phase !== 'running' || port === undefined) {
    answerWith(k, p, query, `${process.name} is not running`)
    return
  }
  // A zero byte would end the name in the startup packet, and begin another setting.
  const database = chosen?.replaceAll('\0', '') ?? defaultsOf(k, p).database
  const session =
    k.state.sqlSessions.find((one) => one.p === p && one.database === database && one.cancels === null) ??
    open(k, p, port, database, null)
  session.asked.push({ query, sql })
  if (session.ready && session.answer === null) next(k, session)
}

/** Asks the server to give up what the session waits for, as Ctrl-C does in psql. */
export function cancelQuery(k: Kernel, p: number, database = defaultsOf(k, p).database): void {
  const session = k.state.sqlSessions.find((one) => one.p === p && one.database === database && one.answer !== null)
  const [port] = processAt(k, p).ports
  if (session && session.key && port !== undefined) open(k, p, port, database, session.key)
}

function open(k: Kernel, p: number, port: number, database: string, cancels: BackendKey | null): SqlSession {
  const { name, service, ip } = processAt(k, p)
  const id = k.state.nextSqlSession++
  const end: End = {
    owner: 'sql',
    name,
    service,
    ip,
    port: ephemeralPort(k),
    p: id,
    generation: 0,
    fd: 0,
    state: 'live',
  }
  const conn = dial(k, { end, service: null, quiet: true, call: null, request: undefined }, '127.0.0.1', port)
  const session: SqlSession = {
    id,
    p,
    conn: conn.id,
    database,
    received: newReceiveBuffer(),
    key: null,
    asked: [],
    answer: null,
    ready: false,
    cancels,
  }
  k.state.sqlSessions.push(session)
  return session
}

export function onSqlInput(k: Kernel, id: number, input: ProcessInput): void {
  const session = k.state.sqlSessions.find((one) => one.id === id)
  if (!session) return
  switch (input.kind) {
    case 'connected':
      say(k, session, session.cancels ? cancelRequest(session.cancels) : startup(settingsOf(k, session)))
      break
    case 'data':
      for (const message of readSqlMessages(session.received, input.bytes)) {
        if (message.kind === 'K') session.key = parseBackendKey(message.body)
        else if (message.kind === 'R' && message.body.some((byte) => byte !== 0))
          return end(k, session, 'the server asks for a password even on its own machine')
        else if (addToAnswer((session.answer ??= newAnswer(session.asked[0]?.query ?? '')), message)) ready(k, session)
      }
      break
    case 'connect_failed':
      end(k, session, CONNECT_ERRORS[input.errno] ?? input.errno)
      break
    case 'eof':
    case 'reset':
      end(k, session, 'the server closed the connection')
  }
}

const settingsOf = (k: Kernel, { p, database }: SqlSession): Record<string, string> => ({
  user: defaultsOf(k, p).user,
  database,
  application_name: 'Database panel',
})

/** As in the image, the first user and database are those of its variables. */
function defaultsOf(k: Kernel, p: number): { user: string; database: string } {
  const { POSTGRES_USER: user = 'postgres', POSTGRES_DB: database = user } = getProcessService(
    k,
    processAt(k, p),
  ).environment
  return { user, database }
}

function ready(k: Kernel, session: SqlSession): void {
  const { answer } = session
  session.answer = null
  if (session.ready && answer) {
    session.asked.shift()
    tell(k, session.p, answer)
  }
  session.ready = true
  next(k, session)
}

function next(k: Kernel, session: SqlSession): void {
  const [first] = session.asked
  if (!first) return
  session.answer = newAnswer(first.query)
  say(k, session, simpleQuery(first.sql))
}

function say(k: Kernel, { conn }: SqlSession, bytes: Uint8Array): void {
  const open = k.state.conns.get(conn)
  if (open) send(k, open, 0, bytes)
}

function tell(k: Kernel, p: number, { open: _unfinished, ...answer }: PartialAnswer): void {
  emit(k, 'query.answer', processAt(k, p).name, answer)
}

const answerWith = (k: Kernel, p: number, query: string, message: string): void =>
  tell(k, p, { ...newAnswer(query), error: { code: '', message } })

/**
 * The connection is over, and with it all that was asked. What the server has said last is the reason, if it said
 * something.
 */
function end(k: Kernel, session: SqlSession, why: string): void {
  const { answer } = session
  k.state.sqlSessions = k.state.sqlSessions.filter((one) => one !== session)
  const conn = k.state.conns.get(session.conn)
  if (conn) close(k, conn, 0)
  for (const [i, { query }] of session.asked.entries()) {
    if (i === 0 && answer?.error) tell(k, session.p, { ...answer, query })
    else answerWith(k, session.p, query, why)
  }
}
