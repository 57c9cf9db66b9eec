import type { ResolvedCommand } from '../commands/command.ts'
import { lookUpCommand } from '../commands/table.ts'
import { stopWaiting, listBlockedClients } from '../keys/blocking.ts'
import type { Broker, Call, Client, DbKey } from '../state.ts'
import { emitError } from '../events/messages.ts'
import { Fail, Reply, WRONG_TYPE } from '../wire/reply.ts'
import { nextCommand, ProtocolError, countBufferedBytes } from '../wire/requests.ts'
import { settingNumber } from './config.ts'
import { createCall, execute, finish } from './execute.ts'
import { drop, flushAll, write } from './output.ts'
import { considerSave } from './snapshots.ts'

/** Runs a client's complete commands until it waits for a key or has no more. */
export function serve(broker: Broker, client: Client): void {
  const { state } = broker
  while (state.clients.get(client.fd) === client && client.waiting === null && !client.closing) {
    const args = next(broker, client)
    if (args === null) return
    if (args.length === 0) continue
    execute(broker, client, args)
    serveReady(broker)
  }
}

function next(broker: Broker, client: Client): string[] | null {
  const { config } = broker.state
  try {
    return nextCommand(client.requests, {
      bulk: settingNumber(config, 'proto-max-bulk-len'),
      authenticated: client.authenticated,
    })
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error
    const words = `ERR Protocol error: ${error.message}`
    broker.io.log(`# Protocol error (${error.message}) from client: id=${client.id}`)
    emitError(broker, client.fd, words)
    const reply = new Reply(client.resp)
    reply.error(words)
    write(broker, client, reply.text)
    client.closing = true
    return null
  }
}

/** Closes a connection with too many bytes of unread commands. */
export function checkQuery(broker: Broker, client: Client): void {
  if (countBufferedBytes(client.requests) <= settingNumber(broker.state.config, 'client-query-buffer-limit')) return
  emitError(broker, client.fd, 'CLOSED the query buffer limit is reached')
  drop(broker, client, 'close')
}

/** Serves the clients that wait for changed keys, in the order of their arrival. */
function serveReady(broker: Broker): void {
  const { state } = broker
  for (;;) {
    const place = state.ready.shift()
    if (place === undefined) return unblockAll(broker)
    for (const client of listBlockedClients(broker, place)) lookAgain(broker, client, place)
  }
}

/** Runs the command of a waiting client again. It gets its answer or continues to wait. */
function lookAgain(broker: Broker, client: Client, place: DbKey): void {
  const waited = client.waiting
  if (waited === null) return
  const call: Call = createCall(broker, client, waited.args)
  const found = lookUpCommand(waited.args) as ResolvedCommand
  try {
    found.command.run(call)
  } catch (error) {
    if (!(error instanceof Fail)) throw error
    const words = whyOver(call, found, error.message, place)
    if (words === null) return
    emitError(call, client.fd, words)
    call.reply.text = ''
    call.reply.error(words)
  }
  if (call.stays) return
  wake(broker, client)
  finish(call)
}

/**
 * Why a client cannot wait any longer; null if it can. A client that reads a group gets an error when the stream or
 * group is deleted. One that waits for a list continues to wait, whatever the key contains now.
 */
function whyOver({ state, client }: Call, { name }: ResolvedCommand, words: string, { key }: DbKey): string | null {
  if (name !== 'xreadgroup') return null
  if (words === WRONG_TYPE) return words
  return state.dbs[client.db]!.keys.has(key)
    ? 'NOGROUP the consumer group this client was blocked on no longer exists'
    : 'UNBLOCKED the stream key no longer exists'
}

function wake(broker: Broker, client: Client): void {
  stopWaiting(broker, client)
  broker.state.awake.push(client.fd)
}

/** Ends a client's wait after its timeout. */
export function timedOut(broker: Broker, fd: number): void {
  const client = broker.state.clients.get(fd)
  if (!client?.waiting) return
  wake(broker, client)
  const reply = new Reply(client.resp)
  reply.nullArray()
  write(broker, client, reply.text)
}

/** Carries out CLIENT UNBLOCK. */
function unblockAll(broker: Broker): void {
  const { state } = broker
  for (let request = state.unblocking.shift(); request !== undefined; request = state.unblocking.shift()) {
    const client = state.clients.get(request.fd)
    if (!request.error || !client) {
      timedOut(broker, request.fd)
      continue
    }
    wake(broker, client)
    write(broker, client, '-UNBLOCKED client unblocked via CLIENT UNBLOCK\r\n')
  }
}

/**
 * Finishes a step: clients that have waited continue with the commands that they sent meanwhile, and all answers are
 * sent.
 */
export function finishStep(broker: Broker): void {
  const { state } = broker
  serveReady(broker)
  for (let fd = state.awake.shift(); fd !== undefined; fd = state.awake.shift()) {
    const client = state.clients.get(fd)
    if (client) serve(broker, client)
  }
  flushAll(broker)
  considerSave(broker)
}
