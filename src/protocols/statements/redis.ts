import type { Question, Reply, StatementReader } from './reader.ts'

/** What clients send when they connect. Some of it carries a password. */
const SETUP = new Set(['HELLO', 'AUTH', 'CLIENT', 'SELECT'])
/** The most bytes of a key, or of an error. */
const MAX_TEXT_BYTES = 200
const [CR, LF, STAR, DOLLAR, MINUS] = [13, 10, 42, 36, 45]

const decoder = new TextDecoder()

/** redis.io/docs/latest/develop/reference/protocol-spec. A command is its name and its first argument, never a value. */
export const redis: StatementReader = { question, reply }

function question(bytes: Uint8Array): Question {
  const commands = commandsIn(bytes)
  const own = commands.filter(([name]) => !SETUP.has(name!))
  if (commands.length > 0 && own.length === 0) return { kind: 'setup' }
  return { kind: 'statement', hasEnd: true, text: own.map((words) => words.join(' ')).join('; ') }
}

/** The first two words of each command, as far as they are there. */
function commandsIn(bytes: Uint8Array): string[][] {
  const commands: string[][] = []
  let at = 0
  const numberAfter = (sign: number): number => {
    const end = bytes[at] === sign ? bytes.indexOf(CR, at) : -1
    const number = end < 0 ? Number.NaN : Number(decoder.decode(bytes.subarray(at + 1, end)))
    at = end < 0 ? bytes.length : end + 2
    return number
  }
  for (let count = numberAfter(STAR); count > 0; count = numberAfter(STAR)) {
    const words: string[] = []
    for (let i = 0; i < count; i++) {
      const length = numberAfter(DOLLAR)
      if (!(length >= 0)) break
      if (i < 2) words.push(shortText(bytes.subarray(at, at + length)))
      at += length + 2
    }
    if (words.length > 0) commands.push([words[0]!.toUpperCase(), ...words.slice(1)])
  }
  return commands
}

function reply(bytes: Uint8Array): Reply {
  const isLast = bytes.at(-2) === CR && bytes.at(-1) === LF
  if (isLast && bytes[0] === MINUS) return { isLast, error: shortText(bytes.subarray(1, bytes.indexOf(CR))) }
  return bytes.length <= 5 && /^(?:_|[$*]-1)\r\n$/.test(decoder.decode(bytes)) ? { isLast, isNil: true } : { isLast }
}

const shortText = (bytes: Uint8Array): string =>
  decoder.decode(bytes.subarray(0, MAX_TEXT_BYTES)) + (bytes.length > MAX_TEXT_BYTES ? '\u2026' : '')
