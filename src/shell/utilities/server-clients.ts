import { concat } from '../../lib/bytes.ts'
import type { Call, Utility } from '../system/call.ts'
import { Failure, Unsupported } from '../system/errors.ts'
import { until, type Run } from '../system/task.ts'
import { readOptions, parseSeconds } from './options.ts'

/** The clients with which scripts find out whether a server is up. */

const encoder = new TextEncoder()

function* nc(call: Call): Run {
  const { has, value, operands } = readOptions(call, 'z v|verbose n 4 N w|wait= q=')
  const [host = '', port = ''] = operands
  if (operands.length !== 2 || !/^\d+$/.test(port)) throw new Failure('a host and a port are needed')
  const patience = parseSeconds(value('w') ?? '0')
  const socket = yield* call.machine.network.connect(call.context.task, host, Number(port), call.deadline(patience))
  if (typeof socket === 'string') {
    if (has('v')) call.err(`nc: connect to ${host} port ${port} (tcp) failed: ${socket}\n`)
    return 1
  }
  if (has('v')) call.err(`Connection to ${host} ${port} port [tcp/*] succeeded!\n`)
  if (has('z')) return 0
  socket.stream.write(yield* call.text())
  // With -q or -N it does not wait for the server for ever.
  const quiet = patience || Number(value('q') ?? 0) || (has('N') || has('q') ? 0.1 : 0)
  for (let line; (line = yield* call.line(socket.stream, call.deadline(quiet))) !== '';) call.out(line)
  return 0
}

/** Sends PostgreSQL's start-up message. Any reply counts, except the one that says that it cannot connect now. */
function* pgIsReady(call: Call): Run {
  const { has, value } = readOptions(call, 'h|host= p|port= U|username= d|dbname= t|timeout= q|quiet')
  const { env, task } = call.context
  const url = value('d')?.includes('://') ? URL.parse(value('d')!) : null
  const host = url?.hostname || value('h') || env['PGHOST'] || 'localhost'
  const port = url?.port || value('p') || env['PGPORT'] || '5432'
  const user = url?.username || value('U') || env['PGUSER'] || task.user
  const database = (url ? url.pathname.slice(1) : value('d')) || env['PGDATABASE'] || user
  const deadline = call.deadline(Number(value('t') ?? 3))
  const socket = yield* call.machine.network.connect(task, host, Number(port), deadline)
  let status = call.machine.boot.rehearses ? 0 : 2
  if (typeof socket !== 'string') {
    const message = concat([
      new Uint8Array([0, 0, 0, 0, 0, 3, 0, 0]),
      encoder.encode(`user\0${user}\0database\0${database}\0\0`),
    ])
    new DataView(message.buffer).setUint32(0, message.length)
    socket.send(message)
    yield* until(() => socket.stream.buffer !== '' || socket.stream.isOver, deadline)
    if (socket.stream.buffer !== '') status = socket.stream.buffer.includes('C57P03\0') ? 1 : 0
  }
  if (!has('q'))
    call.out(`${host}:${port} - ${['accepting connections', 'rejecting connections', 'no response'][status]}\n`)
  return status
}

/** Reads one reply of Redis, and returns it as redis-cli prints it into a pipe. */
function* redisReply(next: () => Run<string>): Run<string> {
  const line = yield* next()
  if (line === '') throw new Failure('Server closed the connection')
  const rest = line.slice(1, -2)
  if (!/^[$*]/.test(line)) return `${rest}\n${line.startsWith('-') ? '\n' : ''}`
  let text = ''
  if (line.startsWith('*')) for (let i = 0; i < Number(rest); i++) text += yield* redisReply(next)
  else
    for (let more = 'x'; more !== '' && rest !== '-1' && encoder.encode(text).length < Number(rest) + 2; text += more)
      more = yield* next()
  return (line.startsWith('$') ? text.replace(/\r\n$/, '\n') : text) || '\n'
}

function* redisCli(call: Call): Run {
  const { has, value, operands } = readOptions(call, 'h= p= a|pass= user= n= u= raw no-auth-warning pipe', true)
  const commands = operands.length > 0 ? [operands] : readRedisCommands(yield* call.text())
  const url = URL.parse(value('u') ?? '')
  const [host, port] = [url?.hostname || value('h') || '127.0.0.1', url?.port || value('p') || '6379']
  const [user, password] = [
    url?.username || value('user'),
    url?.password || value('a') || call.context.env['REDISCLI_AUTH'],
  ]
  const database = url?.pathname.slice(1) || value('n')
  if (call.machine.boot.rehearses) return call.out('PONG\n') ?? 0
  const socket = yield* call.machine.network.connect(call.context.task, host, Number(port))
  if (typeof socket === 'string') throw new Failure(`Could not connect to Redis at ${host}:${port}: ${socket}`)
  const before = [
    ...(password ? [['AUTH', ...(user ? [user] : []), password]] : []),
    ...(database ? [['SELECT', database]] : []),
  ]
  let errors = 0
  for (const words of [...before, ...commands]) {
    socket.stream.write(
      `*${words.length}\r\n${words.map((word) => `$${encoder.encode(word).length}\r\n${word}\r\n`).join('')}`,
    )
    const reply = yield* redisReply(() => call.line(socket.stream))
    if (before.includes(words)) call.err(reply === 'OK\n' ? '' : `${words[0]} failed: ${reply}`)
    else if (!has('pipe')) call.out(reply)
    else if (/^[A-Z]+ .*\n\n$/.test(reply)) {
      call.err(reply.slice(0, -1))
      errors++
    }
  }
  if (has('pipe')) call.out(`errors: ${errors}, replies: ${commands.length}\n`)
  return Number(errors > 0)
}

/** A command on each line. */
function readRedisCommands(text: string): string[][] {
  if (text.startsWith('*'))
    throw new Unsupported("a lab's `redis-cli` does not read the raw protocol", 'Write a command on each line.')
  return text.split(/\r?\n/).flatMap((line) => {
    const words = (line.match(/"(?:[^"\\]|\\.)*"|'[^']*'|\S+/g) ?? []).map((word) =>
      /^".*"$/.test(word)
        ? word.slice(1, -1).replaceAll(/\\(.)/g, (_, next: string) => ({ n: '\n', r: '\r', t: '\t' })[next] ?? next)
        : word.replace(/^'(.*)'$/, '$1'),
    )
    return words.length > 0 ? [words] : []
  })
}

function* getent(call: Call): Run {
  const [database, name = ''] = call.args
  if (database !== 'hosts') throw new Unsupported("a lab's `getent` knows only hosts")
  const address = yield* call.machine.network.resolve(name)
  if (address !== null) call.out(`${address.padEnd(15)} ${name}\n`)
  return address === null ? 2 : 0
}

/** Init containers wait for a name with it. The output is BusyBox's, without the lines about the server. */
function* nslookup(call: Call): Run {
  const name = call.args.find((word) => !word.startsWith('-')) ?? ''
  const address = yield* call.machine.network.resolve(name)
  call.out(address === null ? `** server can't find ${name}: NXDOMAIN\n` : `Name:\t${name}\nAddress: ${address}\n`)
  return address === null ? 1 : 0
}

export const CLIENTS: Record<string, Utility> = {
  nc,
  ncat: nc,
  netcat: nc,
  pg_isready: pgIsReady,
  'redis-cli': redisCli,
  'valkey-cli': redisCli,
  getent,
  nslookup,
}
