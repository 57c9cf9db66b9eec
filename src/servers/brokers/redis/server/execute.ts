import type { ResolvedCommand } from '../commands/command.ts'
import { lookUpCommand } from '../commands/table.ts'
import { peek } from '../keys/keyspace.ts'
import type { Broker, Call, Client } from '../state.ts'
import { emitError } from '../events/messages.ts'
import { Fail, fail, Reply } from '../wire/reply.ts'
import { toText } from '../wire/text.ts'
import { endTransaction } from './clients.ts'
import { isFull, isDenyOom, makeRoom, OUT_OF_MEMORY } from './eviction.ts'
import { drop, write } from './output.ts'

/** The commands that a RESP2 subscriber may send. */
const WHILE_SUBSCRIBED = new Set(['subscribe', 'psubscribe', 'unsubscribe', 'punsubscribe', 'ping', 'quit', 'reset'])
/** The commands that run at once even within MULTI. */
const NOT_QUEUED = new Set(['exec', 'discard', 'multi', 'watch', 'quit', 'reset'])
/** The first words of an HTTP request: a page may try to reach Redis through a victim's browser. */
const OF_HTTP = new Set(['post', 'host:'])

/** Runs a client's command, from the check of its arguments to the answer. */
export function execute(broker: Broker, client: Client, args: string[]): void {
  const { io, state } = broker
  const name = args[0]!.toLowerCase()
  state.stats.commands++
  client.usedAt = io.now
  client.lastCommand = name
  if (OF_HTTP.has(name)) {
    io.log(
      '# Possible SECURITY ATTACK detected. It looks like somebody is sending POST or Host: commands to Redis. Connection aborted.',
    )
    emitError(broker, client.fd, 'CLOSED this is HTTP: the connection was closed')
    return drop(broker, client, 'close')
  }
  const call = createCall(broker, client, args)
  const found = lookUpCommand(args)
  const refusal = typeof found === 'string' ? found : refusalOf(call, found)
  if (typeof found === 'string' || refusal !== null) {
    if (client.queued !== null) client.spoiled = true
    return answerError(call, refusal ?? '')
  }
  if (client.queued !== null && !NOT_QUEUED.has(name)) {
    client.queued.push(args)
    return write(broker, client, '+QUEUED\r\n')
  }
  if (name === 'exec' && client.queued !== null) exec(call)
  else run(call, found)
  finish(call)
}

export const createCall = (broker: Broker, client: Client, args: string[]): Call => ({
  ...broker,
  client,
  args,
  reply: new Reply(client.resp),
  canWait: true,
  stays: false,
  wrote: [],
})

/** Why a valid command may not run now. */
function refusalOf(call: Call, found: ResolvedCommand): string | null {
  const { client } = call
  const name = found.name.split('|', 1)[0]!
  if (!client.authenticated && !found.command.flags.includes('noauth')) return 'NOAUTH Authentication required.'
  const needsMemory =
    isDenyOom(found) ||
    (name === 'exec' && client.queued !== null && client.queued.some((args) => isDenyOom(lookUpCommand(args)))) ||
    (client.queued !== null && !NOT_QUEUED.has(name))
  if (!makeRoom(call) && needsMemory) return OUT_OF_MEMORY
  if (isFull(call, found)) return OUT_OF_MEMORY
  if (client.resp === 2 && client.channels.size + client.patterns.size > 0 && !WHILE_SUBSCRIBED.has(name)) {
    return `ERR Can't execute '${found.name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`
  }
  return null
}

function answerError(call: Call, words: string): void {
  const code = words.split(' ', 1)[0]!
  call.state.errors.set(code, (call.state.errors.get(code) ?? 0) + 1)
  emitError(call, call.client.fd, words)
  call.reply.text = ''
  call.reply.error(words)
  write(call, call.client, call.reply.text)
  call.reply.text = ''
}

/** Runs a command. A failure becomes an error in the answer. */
function run(call: Call, { command }: ResolvedCommand): void {
  try {
    command.run(call)
  } catch (error) {
    if (!(error instanceof Fail)) throw error
    const code = error.message.split(' ', 1)[0]!
    call.state.errors.set(code, (call.state.errors.get(code) ?? 0) + 1)
    emitError(call, call.client.fd, error.message)
    call.reply.text = ''
    call.reply.error(error.message)
  }
}

/** Runs all queued commands in a row, with no other client in between. */
function exec(call: Call): void {
  const { client, reply, state } = call
  const queued = client.queued ?? fail('ERR EXEC without MULTI')
  for (const place of client.watched) peek(call, state.dbs[place.db]!, place.key)
  const { spoiled, touched } = client
  endTransaction(call, client)
  if (spoiled) {
    emitError(call, client.fd, ABORTED)
    return reply.error(ABORTED)
  }
  if (touched) return reply.nullArray()
  reply.array(queued.length)
  for (const args of queued) {
    const inner: Call = { ...createCall(call, client, args), canWait: false, wrote: call.wrote }
    run(inner, lookUpCommand(args) as ResolvedCommand)
    reply.text += inner.reply.text
    reply.resp = client.resp
  }
}
const ABORTED = 'EXECABORT Transaction discarded because of previous errors.'

/** Sends the answer, unless a fault loses it. */
export function finish(call: Call): void {
  const { io, client } = call
  const lost = io
    .faults('lost_ack')
    .find(
      ({ spec }) =>
        call.wrote.length > 0 && (spec.channel === undefined || call.wrote.some((key) => toText(key) === spec.channel)),
    )
  if (lost !== undefined && io.strikes(lost, 'the write is done, its answer lost', client.fd))
    return drop(call, client, 'abort')
  if (call.reply.text !== '') write(call, client, call.reply.text)
}
