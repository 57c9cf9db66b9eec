import { reportProblem } from '../../../message-broker.ts'
import { wrongArity, type LookUp } from '../commands/command.ts'
import { isFull, isDenyOom, makeRoom, OUT_OF_MEMORY } from '../server/eviction.ts'
import type { Call } from '../state.ts'
import { Fail, fail, Reply } from '../wire/reply.ts'
import { bit } from './bit.ts'
import { cjson } from './cjson.ts'
import { cmsgpack } from './cmsgpack.ts'
import { withInterpreter } from './interpreter.ts'
import { random } from './random.ts'
import { redisLibrary, sha1Hex } from './redis-library.ts'
import { writeResult } from './replies.ts'
import { struct } from './struct.ts'
import { toLuaList, LuaError, type LuaValue } from './values.ts'

/** [B7] The most work of one script. A real server does this much in about half a second. */
const MAX_INSTRUCTIONS = 50_000_000
/** What a command counts as. */
const COMMAND = 200
const FLAGS = ['no-writes', 'allow-oom', 'allow-stale', 'no-cluster', 'allow-cross-slot-keys']

export interface Invocation {
  source: string
  keys: string[]
  argv: string[]
  isReadOnly: boolean
  lookUp: LookUp
}

/** Ends a script from outside, so that it cannot catch the error. */
class Stopped extends Error {}

/** Splits off a first line such as `#!lua flags=no-writes`. `flags` is null without one. */
function readShebang(source: string): { body: string; flags: string[] | null } {
  if (!source.startsWith('#!')) return { body: source, flags: null }
  const end = source.indexOf('\n')
  if (end < 0) fail('ERR Invalid script shebang')
  const [engine, ...options] = source.slice(0, end).trim().split(/\s+/)
  if (engine !== '#!lua') fail(`ERR Unexpected engine in script shebang: ${engine}`)
  const flags = options.flatMap((option) =>
    option.startsWith('flags=')
      ? option.slice('flags='.length).split(',').filter(Boolean)
      : fail(`ERR Unknown lua shebang option: ${option}`),
  )
  for (const flag of flags) if (!FLAGS.includes(flag)) fail(`ERR Unexpected flag in script shebang: ${flag}`)
  return { body: source.slice(end), flags }
}

/** Does work in the interpreter. Whatever ends it early becomes the command's error. */
function guarded<T>(at: Call, source: string, work: Parameters<typeof withInterpreter<T>>[1]): T {
  try {
    return withInterpreter(at.io.lua ?? fail('ERR this lab was started without Lua'), work)
  } catch (error) {
    if (error instanceof LuaError) return fail(`ERR ${error.value as string}`)
    if (!(error instanceof Stopped || error instanceof WebAssembly.RuntimeError || error instanceof RangeError))
      throw error
    const why =
      error instanceof Stopped
        ? `after ${MAX_INSTRUCTIONS / 1e6} million instructions. A real server would answer nobody while it runs. Look for an endless loop, or split the work`
        : 'because it ran out of stack or memory. Split the work'
    const words = `The Lua script ${sha1Hex(source)} was stopped ${why}`
    reportProblem(at, words)
    return fail(`ERR ${words}`)
  }
}

/** Fails if a script does not compile. */
export function checkScript(at: Call, source: string): void {
  const { body } = readShebang(source)
  const problem = guarded(at, source, (lua) => lua.compile(body))
  if (problem !== null) fail(`ERR Error compiling script (new function): ${problem}`)
}

/** Runs a script that has been checked, with no other client in between, and writes its result. */
export function runScript(at: Call, invocation: Invocation): void {
  const { source, keys, argv } = invocation
  const { body, flags } = readShebang(source)
  let left = MAX_INSTRUCTIONS
  const spend = (instructions: number): void => {
    if ((left -= instructions) < 0) throw new Stopped()
  }
  // The script's SELECT and protocol do not affect its caller.
  const own: Call = { ...at, client: { ...at.client, resp: 2 }, canWait: false }
  const send = senderFor(own, invocation, flags)
  const redis = redisLibrary(own, (args) => {
    spend(COMMAND)
    return send(args)
  })
  const libraries = {
    redis,
    bit,
    struct,
    cjson: cjson(spend),
    cmsgpack: cmsgpack(spend),
    math: random(() => at.io.dice()),
  }
  const error = guarded(at, source, (lua) => {
    lua.compile(body)
    const outcome = lua.run({ globals: { KEYS: toLuaList(keys), ARGV: toLuaList(argv) }, libraries, spend })
    if ('error' in outcome) return wordsOf(outcome.error, source)
    const returned = outcome.value instanceof Map ? outcome.value.get('err') : null
    if (typeof returned === 'string') return returned
    writeResult(at.reply, outcome.value, own.client.resp, spend)
    return null
  })
  if (error !== null) fail(error)
}

function wordsOf(error: LuaValue, source: string): string {
  const sha = sha1Hex(source)
  if (!(error instanceof Map)) return `ERR Error running script f_${sha}, ${error as string}`
  const place = error.get('place')
  return `${error.get('err') as string}${typeof place === 'string' ? ` script: ${sha}, on ${place}.` : ''}`
}

/** Returns what runs a script's commands. Fails if the script may not even start. */
function senderFor(at: Call, { isReadOnly, lookUp }: Invocation, flags: string[] | null): (args: string[]) => string {
  const mayWrite = !flags?.includes('no-writes')
  if (flags !== null && mayWrite && isReadOnly) fail('ERR Can not execute a script with write flag using *_ro command.')
  // Once a script has written, it may finish, whatever the memory.
  let lacksRoom = !makeRoom(at) && !flags?.includes('allow-oom')
  if (flags !== null && mayWrite && lacksRoom) fail(OUT_OF_MEMORY)

  function run(call: Call): void {
    const found = lookUp(call.args)
    if (typeof found === 'string') {
      const isKnown = [call.args[0]!, call.args.slice(0, 2).join('|')].some(
        (name) => found === wrongArity(name.toLowerCase()),
      )
      return fail(
        isKnown
          ? 'ERR Wrong number of args calling Redis command from script'
          : 'ERR Unknown Redis command called from script',
      )
    }
    const { command } = found
    if (command.flags.includes('noscript')) fail('ERR This Redis command is not allowed from script')
    const writes = command.flags.includes('write')
    if ((writes || found.name === 'publish') && (isReadOnly || !mayWrite))
      fail('ERR Write commands are not allowed from read-only scripts.')
    if ((lacksRoom && isDenyOom(found)) || isFull(call, found)) fail(OUT_OF_MEMORY)
    if (writes) lacksRoom = false
    at.state.stats.commands++
    command.run(call)
  }

  return (args) => {
    const reply = new Reply(at.client.resp)
    try {
      run({ ...at, args, reply })
    } catch (error) {
      if (!(error instanceof Fail)) throw error
      reply.text = ''
      reply.error(error.message)
    }
    return reply.text
  }
}
