import { shellQuote } from '../../lib/shell-quote.ts'
import { expandEscapes } from '../syntax/escapes.ts'
import type { Call, Utility } from '../system/call.ts'
import { baseName } from '../system/disk.ts'
import { Failure, Unsupported } from '../system/errors.ts'
import { checkLength } from '../system/limits.ts'
import { until } from '../system/task.ts'
import { readOptions } from './options.ts'

/** Dash's echo always replaces escapes, and has no option but -n. */
export function echo(call: Call, isDash = false): void {
  const { args } = call
  let options = ''
  while (isDash ? options === '' && args[0] === '-n' : /^-[neE]+$/.test(args[0] ?? '')) options += args.shift()
  const text = args.join(' ')
  call.out((isDash || /e[^E]*$/.test(options) ? expandEscapes(text) : text) + (options.includes('n') ? '' : '\n'))
}

const RADIX: Record<string, number> = { d: 10, i: 10, u: 10, x: 16, X: 16, o: 8 }

function converted(conversion: string, arg: string, precision: number | undefined): string {
  if (conversion === 's') return arg.slice(0, precision)
  if (conversion === 'b') return expandEscapes(arg)
  if (conversion === 'c') return arg.slice(0, 1)
  if (conversion === 'q') return shellQuote(arg)
  if (conversion !== 'f' && !(conversion in RADIX)) throw new Unsupported(`a lab's \`printf\` has no %${conversion}`)
  if (conversion === 'f' ? Number.isNaN(Number(arg)) : !/^\s*([-+]?\d+)?$/.test(arg))
    throw new Failure(`${arg}: invalid number`)
  if (conversion === 'f') return Number(arg).toFixed(Math.min(precision ?? 6, 100))
  const digits = BigInt(arg)
    .toString(RADIX[conversion])
    .padStart(precision ?? 0, '0')
  return conversion === 'X' ? digits.toUpperCase() : digits
}

export function printf(call: Call): void {
  const [format = '', ...args] = call.args.slice(call.args[0] === '--' ? 1 : 0)
  if (format === '-v') throw new Unsupported("a lab's `printf` has no option -v", 'Write name=$(printf ...).')
  let at = 0
  do
    call.out(
      format.replace(
        /%([-0]*)(\d{0,5})(?:\.(\d{0,5}))?([^])|[^%]+/g,
        (all, flags?: string, width = '', precision?: string, conversion = '') => {
          if (flags === undefined) return expandEscapes(all)
          if (conversion === '%') return '%'
          const text = converted(conversion, args[at++] ?? '', precision === undefined ? undefined : Number(precision))
          if (flags.includes('-')) return text.padEnd(Number(width))
          return flags === '' || conversion === 's'
            ? text.padStart(Number(width))
            : text.padStart(Number(width), '0').replace(/^(0+)-/, '-$1')
        },
      ),
    )
  while (at > 0 && at < args.length)
}

const SHORTHANDS: Record<string, string> = { F: '%Y-%m-%d', T: '%H:%M:%S', R: '%H:%M', D: '%m/%d/%y' }

/** A container's clock is set to UTC. */
export function formatTime(format: string, ms: number): string {
  const time = new Date(ms)
  const [a = '', d = '', b = ''] = time.toUTCString().split(/,? /)
  const [Y = '', m = '', , H = '', M = '', S = '', milli = ''] = time.toISOString().split(/\D/)
  const fields: Record<string, string> = {
    ...{ a, b, d, Y, m, H, M, S, y: Y.slice(2), e: d.replace(/^0/, ' '), s: String(Math.floor(ms / 1000)) },
    ...{ '3N': milli, N: `${milli}000000`, Z: 'UTC', z: '+0000', ':z': '+00:00', '%': '%' },
  }
  return format.replace(/%(3N|:z|[^])/g, (all, field: string) => {
    const text = field in SHORTHANDS ? formatTime(SHORTHANDS[field]!, ms) : fields[field]
    if (text === undefined) throw new Unsupported(`a lab's \`date\` has no ${all}`)
    return text
  })
}

const USER_ID = 1000

export const PRINTING: Record<string, Utility> = {
  echo: (call) => echo(call),
  printf,
  true: () => 0,
  false: () => 1,
  *yes(call) {
    for (const output = call.stream(1); ; yield* until(() => !output.isFull))
      call.out(`${call.args.join(' ') || 'y'}\n`.repeat(1000))
  },
  seq(call) {
    const numbers = call.args.map(Number)
    if (numbers.length === 0 || !numbers.every(Number.isInteger))
      throw new Unsupported("a lab's `seq` takes only integers")
    const [first, step, last] = [
      numbers.length > 1 ? numbers[0]! : 1,
      numbers.length > 2 ? numbers[1]! : 1,
      numbers.at(-1)!,
    ]
    const length = Math.max(0, Math.floor((last - first) / step) + 1)
    checkLength(length * 8)
    call.out(Array.from({ length }, (_, i) => `${first + i * step}\n`).join(''))
  },
  date(call) {
    const { has, value, operands } = readOptions(
      call,
      'u|utc I|iso-8601 r|reference=',
      false,
      call.args.map((arg) => arg.replace(/^(-Iseconds|--iso-8601=seconds)$/, '+%FT%T%:z')),
    )
    const time = has('r') ? call.machine.disk((disk) => disk.get(call.path(value('r')!)).mtime) : call.machine.wallTime
    call.out(`${formatTime(operands[0]?.slice(1) ?? (has('I') ? '%F' : '%a %b %e %T %Z %Y'), time)}\n`)
  },
  basename(call) {
    const [path = '', suffix = ''] = readOptions(call, '').operands
    const name = baseName(path) || path.slice(0, 1)
    call.out(`${name !== suffix && name.endsWith(suffix) ? name.slice(0, name.length - suffix.length) : name}\n`)
  },
  dirname(call) {
    for (const path of readOptions(call, '').operands)
      call.out(`${path.replace(/\/*[^/]*\/*$/, '') || (path.startsWith('/') ? '/' : '.')}\n`)
  },
  printenv(call) {
    const { env } = call.context
    if (call.args.length === 0) for (const [name, value] of Object.entries(env)) call.out(`${name}=${value}\n`)
    for (const name of call.args) if (Object.hasOwn(env, name)) call.out(`${env[name]}\n`)
    return Number(!call.args.every((name) => Object.hasOwn(env, name)))
  },
  whoami: (call) => call.out(`${call.context.task.user}\n`),
  id(call) {
    const { has, operands } = readOptions(call, 'u|user g|group n|name')
    const user = operands[0] ?? call.context.task.user
    const id = user === 'root' ? 0 : Number(user) || USER_ID
    call.out(
      has('u') || has('g')
        ? `${has('n') ? user : id}\n`
        : `uid=${id}(${user}) gid=${id}(${user}) groups=${id}(${user})\n`,
    )
  },
  *hostname(call) {
    const { hostname } = call.machine.boot
    const wantsAddress = readOptions(call, 's|short f|fqdn i|I|ip-address').has('i')
    call.out(`${wantsAddress ? yield* call.machine.network.resolve(hostname) : hostname}\n`)
  },
  nproc: (call) => call.out('1\n'),
  uname: (call) => call.out(readOptions(call, 's m').has('m') ? 'wasm32\n' : 'Linux\n'),
}
