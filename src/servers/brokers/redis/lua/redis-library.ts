import { sha1 } from '@noble/hashes/legacy.js'
import { toHex } from '../../../../lib/bytes.ts'
import { VERSION } from '../server/config.ts'
import type { Call } from '../state.ts'
import { formatDouble } from '../wire/numbers.ts'
import { toBytes, toText } from '../wire/text.ts'
import { toLua } from './replies.ts'
import {
  formatLuaNumber,
  raise,
  singleEntryTable,
  checkStringArg,
  type HostFunction,
  type Library,
  type LuaValue,
} from './values.ts'

export const sha1Hex = (text: string): string => toHex(sha1(toBytes(text)))

/** The marks of the log's levels. The first two are below the server's level. */
const LEVELS = ['', '', '*', '#']

const errorOf = (words: string): LuaValue => singleEntryTable('err', words)
const refuse = (words: string): never => raise(errorOf(`ERR ${words}`))
const isText = (value: LuaValue | undefined): value is string | number =>
  typeof value === 'string' || typeof value === 'number'

/** A function that makes a reply from one string. */
const replyFrom =
  (make: (text: string) => LuaValue): HostFunction =>
  (text, ...rest) => [
    typeof text === 'string' && rest.length === 0 ? make(text) : errorOf('ERR wrong number or type of arguments'),
  ]

/** The table `redis`. `at.client` is the script's own, and `send` runs a command and returns its reply. */
export function redisLibrary(at: Call, send: (args: string[]) => string): Library {
  const pcall: HostFunction = (...args) => {
    if (args.length === 0) return [errorOf('ERR Please specify at least one argument for this redis lib call')]
    if (!args.every(isText)) return [errorOf('ERR Lua redis lib command arguments must be strings or integers')]
    return [
      toLua(send(args.map((arg) => (typeof arg === 'string' ? arg : Number.isNaN(arg) ? 'nan' : formatDouble(arg))))),
    ]
  }
  const [major = 0, minor = 0, patch = 0] = VERSION.split('.').map(Number)
  return {
    pcall,
    call(...args) {
      const [result = null] = pcall(...args)
      return result instanceof Map && result.has('err') ? raise(result) : [result]
    },
    sha1hex: (...args) =>
      args.length === 1
        ? [sha1Hex(isText(args[0]) ? checkStringArg(args[0], 1, 'sha1hex') : '')]
        : refuse('wrong number of arguments'),
    status_reply: replyFrom((text) => singleEntryTable('ok', text)),
    error_reply: replyFrom((text) => errorOf(`${text.includes(' ') ? '' : 'ERR '}${text.replace(/^-/, '')}`)),
    setresp(version) {
      at.client.resp = version === 2 || version === 3 ? version : refuse('RESP version must be 2 or 3.')
      return []
    },
    log(level, ...parts) {
      if (parts.length === 0) refuse('redis.log() requires two arguments or more.')
      if (typeof level !== 'number') return refuse('First argument must be a number (log level).')
      const mark = LEVELS[level] ?? refuse('Invalid debug level.')
      const words = parts
        .filter(isText)
        .map((part) => (typeof part === 'number' ? formatLuaNumber(part) : toText(part)))
      if (mark) at.io.log(`${mark} ${words.join(' ')}`)
      return []
    },
    // A lab's server has one user, and no replicas.
    acl_check_cmd: () => [true],
    replicate_commands: () => [true],
    set_repl: () => [],
    LOG_DEBUG: 0,
    LOG_VERBOSE: 1,
    LOG_NOTICE: 2,
    LOG_WARNING: 3,
    REPL_NONE: 0,
    REPL_AOF: 1,
    REPL_SLAVE: 2,
    REPL_REPLICA: 2,
    REPL_ALL: 3,
    REDIS_VERSION: VERSION,
    REDIS_VERSION_NUM: (major << 16) | (minor << 8) | patch,
  }
}
