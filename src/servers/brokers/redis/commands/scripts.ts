import { sha1Hex } from '../lua/redis-library.ts'
import { checkScript, runScript } from '../lua/script.ts'
import type { Call } from '../state.ts'
import { fail } from '../wire/reply.ts'
import { int } from './arguments.ts'
import { container, keyless, type CommandTable, type LookUp } from './command.ts'

/** Keeps a script for EVALSHA, and returns its SHA-1. */
function load(at: Call, source: string): string {
  const sha = sha1Hex(source)
  if (!at.state.scripts.has(sha)) checkScript(at, source)
  at.state.scripts.set(sha, source)
  return sha
}

const script: CommandTable = {
  load: keyless(3, 'noscript', (at) => at.reply.bulk(load(at, at.args[2]!))),
  exists: keyless(-3, 'noscript', (at) => {
    at.reply.array(at.args.length - 2)
    for (const sha of at.args.slice(2)) at.reply.int(at.state.scripts.has(sha.toLowerCase()) ? 1 : 0)
  }),
  flush: keyless(-2, 'noscript', (at) => {
    if (!/^(a?sync)?$/i.test(at.args.slice(2).join(' '))) fail('ERR SCRIPT FLUSH only support SYNC|ASYNC option')
    at.state.scripts.clear()
    at.reply.ok()
  }),
  // A script takes no virtual time, so no command ever arrives while one runs.
  kill: keyless(2, 'noscript', () => fail('NOTBUSY No scripts in execution right now.')),
}

/** The commands for Lua scripts. `lookUp` finds the commands that scripts call. */
export function scripts(lookUp: LookUp): CommandTable {
  const evaluate = (by: 'source' | 'sha', isReadOnly: boolean): CommandTable[string] =>
    keyless(-3, 'noscript', (at) => {
      const [, given = '', keyCount = '', ...rest] = at.args
      const count = int(keyCount)
      if (count > rest.length) fail("ERR Number of keys can't be greater than number of args")
      if (count < 0) fail("ERR Number of keys can't be negative")
      const sha = by === 'sha' ? given.toLowerCase() : load(at, given)
      const source = at.state.scripts.get(sha) ?? fail('NOSCRIPT No matching script. Please use EVAL.')
      runScript(at, { source, keys: rest.slice(0, count), argv: rest.slice(count), isReadOnly, lookUp })
    })
  return {
    eval: evaluate('source', false),
    eval_ro: evaluate('source', true),
    evalsha: evaluate('sha', false),
    evalsha_ro: evaluate('sha', true),
    script: container(script),
  }
}
