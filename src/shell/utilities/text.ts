import { expandEscapes } from '../syntax/escapes.ts'
import { escapeRegex, posixSource, withClasses } from '../syntax/patterns.ts'
import { Regex } from '../syntax/regex.ts'
import type { Call, Utility } from '../system/call.ts'
import { Failure, Unsupported } from '../system/errors.ts'
import { until, type Run } from '../system/task.ts'
import { readOptions } from './options.ts'

/** The filters of pipelines. */

export const chomp = (line: string): string => line.replace(/\n$/, '')
const linesOf = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? []

function* grep(call: Call): Run {
  const { has, values, operands } = readOptions(
    call,
    'q|quiet|silent i|ignore-case v|invert-match E|extended-regexp F|fixed-strings c|count o|only-matching w|word-regexp x|line-regexp s|no-messages h|no-filename e|regexp= line-buffered',
  )
  const patterns = (has('e') ? values('e') : operands.splice(0, 1)).flatMap((pattern) => pattern.split('\n'))
  const source = patterns
    .map((one) => (has('F') ? escapeRegex(one) : posixSource(one, has('E') || call.name === 'egrep')))
    .join('|')
  const regex = new Regex(has('x') ? `^(?:${source})$` : has('w') ? `\\b(?:${source})\\b` : source, has('i'))
  let [isFound, hasFailed] = [false, false]
  for (const file of operands.length > 0 ? operands : ['-']) {
    const prefix = operands.length > 1 && !has('h') ? `${file}:` : ''
    let count = 0
    try {
      yield* call.lines([file], (line) => {
        if (regex.test(chomp(line)) === has('v')) return true
        count++
        if (has('q')) return false
        if (!has('c'))
          for (const text of has('o')
            ? [...regex.matches(chomp(line))].map(({ groups }) => groups[0]).filter(Boolean)
            : [chomp(line)])
            call.out(`${prefix}${text}\n`)
        return true
      })
    } catch (error) {
      if (!(error instanceof Failure) || error instanceof Unsupported) throw error
      if (!has('s')) call.err(`grep: ${error.message}\n`)
      hasFailed = true
      continue
    }
    if (has('q') && count > 0) return 0
    if (has('c')) call.out(`${prefix}${count}\n`)
    isFound ||= count > 0
  }
  return hasFailed ? 2 : Number(!isFound)
}

/** `head -5` is the older form of `head -n 5`. */
const withCount = (call: Call): string[] => call.args.map((arg, i) => (i === 0 ? arg.replace(/^-(\d+)$/, '-n$1') : arg))

function* head(call: Call): Run<void> {
  const { value, operands } = readOptions(call, 'n|lines= c|bytes=', false, withCount(call))
  let left = Number(value('c') ?? value('n') ?? 10)
  if (!(left >= 0) || operands.length > 1) throw new Unsupported("a lab's `head` takes one file, and a count from 0")
  if (left === 0) return
  yield* call.lines(operands, (line) => {
    call.out(value('c') === undefined ? line : line.slice(0, left))
    return (left -= value('c') === undefined ? 1 : line.length) > 0
  })
}

function* tail(call: Call): Run<void> {
  const { has, value, operands } = readOptions(call, 'n|lines= f|F|follow', false, withCount(call))
  // The usual way to keep a container running.
  if (has('f') && operands.join() === '/dev/null') return yield* until(() => false)
  if (has('f') || operands.length > 1)
    throw new Unsupported(
      "a lab's `tail` reads one file, and follows only /dev/null",
      'Let the program log to its standard output.',
    )
  const [count, lines] = [value('n') ?? '10', linesOf(yield* call.text(operands))]
  call.out(
    lines
      .slice(Math.max(0, count.startsWith('+') ? Number(count) - 1 : lines.length - Math.abs(Number(count))))
      .join(''),
  )
}

function* cut(call: Call): Run<void> {
  const { has, value, operands } = readOptions(call, 'd|delimiter= f|fields= c|b|characters=')
  const delimiter = has('c') ? '' : (value('d') ?? '\t')
  const ranges = (value('c') ?? value('f') ?? '').split(',').map((range) => range.split('-'))
  const isChosen = (_: string, i: number): boolean =>
    ranges.some(([from, to = from]) => i + 1 >= Number(from) && (to === '' || i + 1 <= Number(to)))
  yield* call.lines(operands, (line) => {
    const text = chomp(line)
    call.out(`${text.includes(delimiter) ? text.split(delimiter).filter(isChosen).join(delimiter) : text}\n`)
  })
}

const ASCII = Array.from({ length: 128 }, (_, code) => String.fromCharCode(code))

/** The characters of one of tr's sets, in order. */
const charactersOf = (set: string): string[] =>
  (expandEscapes(set).match(/\[:\w+:\]|[^]-[^]|[^]/g) ?? []).flatMap((part) => {
    if (part.length === 1) return [part]
    return ASCII.filter((c) =>
      part.length === 3 ? c >= part[0]! && c <= part[2]! : new RegExp(`[${withClasses(part)}]`).test(c),
    )
  })

function* tr(call: Call): Run<void> {
  const { has, operands } = readOptions(call, 'd|delete c|complement s|squeeze-repeats')
  const [from = [], to = []] = operands.map(charactersOf)
  const squeezed = !has('s') ? [] : to.length > 0 ? to : from
  let last = ''
  yield* call.lines([], (line) => {
    let text = ''
    for (const c of line) {
      const next = from.includes(c) === has('c') ? c : has('d') ? '' : (to[from.lastIndexOf(c)] ?? to.at(-1) ?? c)
      if (next !== last || !squeezed.includes(next)) text += next
      last = next || last
    }
    call.out(text)
  })
}

export const TEXT: Record<string, Utility> = {
  grep,
  egrep: grep,
  head,
  tail,
  cut,
  tr,
  cat: (call) => call.lines(readOptions(call, '').operands, (line) => call.out(line)),
  *tee(call) {
    const { has, operands } = readOptions(call, 'a|append')
    const files = operands.map((file) => call.writer(file, has('a')))
    yield* call.lines([], (line) => {
      for (const file of files) file.write(line)
      call.out(line)
    })
  },
  *wc(call) {
    const { has, operands } = readOptions(call, 'l|lines w|words c|bytes')
    if (operands.length > 1 || ['l', 'w', 'c'].filter(has).length !== 1)
      throw new Unsupported("a lab's `wc` takes one file, and one of -l, -w and -c")
    const text = yield* call.text(operands)
    const count = has('c')
      ? new TextEncoder().encode(text).length
      : (text.match(has('l') ? /\n/g : /\S+/g)?.length ?? 0)
    call.out(`${[count, ...operands].join(' ')}\n`)
  },
  *sort(call) {
    const { has, operands } = readOptions(call, 'r|reverse n|numeric-sort u|unique')
    const lines = linesOf(yield* call.text(operands))
      .map(chomp)
      .sort()
    if (has('n')) lines.sort((a, b) => (parseFloat(a) || 0) - (parseFloat(b) || 0))
    if (has('r')) lines.reverse()
    for (const line of has('u') ? new Set(lines) : lines) call.out(`${line}\n`)
  },
  *envsubst(call) {
    const only = readOptions(call, '').operands[0]?.match(/\w+/g)
    const values = new Map(Object.entries(call.context.env))
    yield* call.lines([], (line) =>
      call.out(
        line.replace(/\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g, (all, plain?: string, braced = '') =>
          only?.includes(plain ?? braced) === false ? all : (values.get(plain ?? braced) ?? ''),
        ),
      ),
    )
  },
  *awk(call) {
    const { value, operands } = readOptions(call, 'F=')
    const fields = /^\s*\{\s*print\s+(\$(?:\d+|NF)(?:\s*,\s*\$(?:\d+|NF))*)\s*;?\s*\}\s*$/.exec(
      operands.shift() ?? '',
    )?.[1]
    if (fields === undefined || (value('F') ?? '').length > 1)
      throw new Unsupported("a lab's `awk` only prints fields, as in awk -F: '{print $1}'")
    yield* call.lines(operands, (line) => {
      const all = [chomp(line), ...(value('F') ? chomp(line).split(value('F')!) : line.trim().split(/\s+/))]
      call.out(
        `${fields
          .match(/\w+/g)!
          .map((field) => all.at(field === 'NF' ? -1 : Number(field)) ?? '')
          .join(' ')}\n`,
      )
    })
  },
}
