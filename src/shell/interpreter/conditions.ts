import { escapeRegex, posixSource, wildcard } from '../syntax/patterns.ts'
import { Regex } from '../syntax/regex.ts'
import { getUnquotedText, type Word } from '../syntax/tree.ts'
import type { Call } from '../system/call.ts'
import type { Status } from '../system/disk.ts'
import { Failure, Unsupported } from '../system/errors.ts'
import type { Run } from '../system/task.ts'
import type { Expander } from './expansion.ts'
import type { ShellState } from './state.ts'

/** The conditions of `test`, [ ] and [[ ]]. */

const never = (): boolean => false
/** Commands run as root, who may read and write everything. */
const OF_FILES = new Map<string, (status: Status) => boolean>([
  ...['-e', '-r', '-w', '-O', '-G'].map((sign) => [sign, () => true] as const),
  ...['-b', '-c', '-p', '-S', '-t'].map((sign) => [sign, never] as const),
  ...['-h', '-L'].map((sign) => [sign, ({ kind }: Status) => kind === 'link'] as const),
  ['-f', ({ kind }) => kind === 'file'],
  ['-d', ({ kind }) => kind === 'folder'],
  ['-s', ({ size }) => size > 0],
  ['-x', ({ mode }) => (mode & 0o111) !== 0],
])
const OF_NUMBERS = new Map<string, (a: bigint, b: bigint) => boolean>([
  ['-eq', (a, b) => a === b],
  ['-ne', (a, b) => a !== b],
  ['-lt', (a, b) => a < b],
  ['-le', (a, b) => a <= b],
  ['-gt', (a, b) => a > b],
  ['-ge', (a, b) => a >= b],
])
const MAX_WORDS = 500

const isUnary = (sign: string): boolean => OF_FILES.has(sign) || sign === '-n' || sign === '-z'
const isBinary = (sign = ''): boolean => OF_NUMBERS.has(sign) || /^(==?|!=|[<>]|-nt|-ot)$/.test(sign)

function unary(call: Call, sign: string, operand: string): boolean {
  if (sign === '-n' || sign === '-z') return (operand === '') === (sign === '-z')
  const status = call.status(operand, sign !== '-h' && sign !== '-L')
  return status !== null && OF_FILES.get(sign)!(status)
}

function integer(text: string): bigint {
  if (!/^\s*[-+]?\d{1,19}\s*$/.test(text)) throw new Failure(`Illegal number: ${text}`, 2)
  return BigInt(text)
}

function binary(call: Call, left: string, sign: string, right: string): boolean {
  const compare = OF_NUMBERS.get(sign)
  if (compare) return compare(integer(left), integer(right))
  if (sign === '<' || sign === '>') return sign === '<' ? left < right : left > right
  if (sign.endsWith('=')) return (left === right) === (sign !== '!=')
  const [a, b] = [left, right].map((path) => call.status(path)?.mtime ?? -1)
  return sign === '-nt' ? a! > b! : a! < b!
}

type Condition = () => Run<boolean>

/** Reads conditions that are joined by `and` and `or`. `primary` reads one at a position, and says where it ends. */
function parse(
  signs: readonly (string | null)[],
  [and, or]: [string, string],
  primary: (at: number) => [Condition, number],
): Condition {
  const wrong = (): Failure => new Failure(`${signs[at - 1] ?? ''}: unexpected operator`, 2)
  let at = 0
  if (signs.length > MAX_WORDS) throw new Unsupported(`a condition has more than ${MAX_WORDS} words`)
  function joined(sign: string, part: () => Condition): Condition {
    const parts = [part()]
    while (signs[at] === sign && ++at) parts.push(part())
    return function* () {
      for (const one of parts) if ((yield* one()) === (sign === or)) return sign === or
      return sign === and
    }
  }
  const any = (): Condition => joined(or, () => joined(and, single))
  function single(): Condition {
    if (at >= signs.length) throw wrong()
    const isOperand = at + 1 === signs.length || (isBinary(signs[at + 1] ?? '') && at + 3 === signs.length)
    if (!isOperand && signs[at] === '!' && ++at) {
      const inner = single()
      return function* () {
        return !(yield* inner())
      }
    }
    if (!isOperand && signs[at] === '(' && ++at) {
      const inner = any()
      if (signs[at++] !== ')') throw wrong()
      return inner
    }
    const [condition, end] = primary(at)
    at = end
    return condition
  }
  const condition = any()
  if (at < signs.length) throw wrong()
  return condition
}

export function* test(call: Call): Run {
  const { args } = call
  if (call.name === '[' && args.pop() !== ']') throw new Failure('missing ]', 2)
  if (args.length === 0) return 1
  const condition = parse(args, ['-a', '-o'], (at) => {
    const [first = '', second = '', third = ''] = args.slice(at, at + 3)
    const length = isBinary(second) && at + 2 < args.length ? 3 : isUnary(first) && at + 1 < args.length ? 2 : 1
    // oxlint-disable-next-line require-yield -- only the conditions of [[ ]] have to wait
    const holds = function* (): Run<boolean> {
      return length === 3
        ? binary(call, first, second, third)
        : length === 2
          ? unary(call, first, second)
          : first !== ''
    }
    return [holds, at + length]
  })
  return (yield* condition()) ? 0 : 1
}

/** [[ ]], whose words are expanded only when they are needed, and never split. */
export function* conditional(call: Call, words: readonly Word[], shell: ShellState, expander: Expander): Run {
  const signs = words.map(getUnquotedText)
  function* compare(left: Word, sign: string, right: Word): Run<boolean> {
    const numbers = OF_NUMBERS.get(sign)
    if (numbers) return numbers(yield* expander.number(left), yield* expander.number(right))
    const text = yield* expander.text(left)
    if (sign.endsWith('=')) return wildcard(yield* expander.pattern(right)).test(text) === (sign !== '!=')
    if (sign !== '=~') return binary(call, text, sign, yield* expander.text(right))
    const [match] = new Regex(posixSource(yield* expander.pattern(right, escapeRegex), true)).matches(text)
    shell.set('BASH_REMATCH', match?.groups ?? [])
    return match !== undefined
  }
  const condition = parse(signs, ['&&', '||'], (at) => {
    const [first, second, third] = words.slice(at, at + 3) as [Word, Word?, Word?]
    const [sign, between] = [signs[at] ?? '', signs[at + 1] ?? '']
    if (third && (isBinary(between) || between === '=~')) return [() => compare(first, between, third), at + 3]
    const operand = isUnary(sign) || sign === '-v' ? second : undefined
    function* holds(): Run<boolean> {
      const text = yield* expander.text(operand ?? first)
      return !operand ? text !== '' : sign === '-v' ? shell.value(text) !== undefined : unary(call, sign, text)
    }
    return [holds, at + (operand ? 2 : 1)]
  })
  return (yield* condition()) ? 0 : 1
}
