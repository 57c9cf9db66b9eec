import { expandEscapes } from '../syntax/escapes.ts'
import { posixSource } from '../syntax/patterns.ts'
import { Regex } from '../syntax/regex.ts'
import type { Call } from '../system/call.ts'
import { Unsupported } from '../system/errors.ts'
import { checkLength } from '../system/limits.ts'
import type { Run } from '../system/task.ts'
import { readOptions } from './options.ts'
import { chomp } from './text.ts'

/** Returns the changed line, or null to delete it. `print` writes a line at once. */
type Edit = (line: string, number: number, print: (line: string) => void) => string | null

/** An optional address, and then d, p or s with its three parts. */
const COMMAND =
  /[\s;]*(?:(?<number>\d+)|\/(?<address>(?:\\.|[^\\/])*)\/)?\s*(?:(?<plain>[dp])|s(?<mark>[^\\\n])(?<pattern>(?:\\.|(?!\k<mark>)[^\\])*)\k<mark>(?<replacement>(?:\\[^]|(?!\k<mark>)[^\\])*)\k<mark>(?<flags>[gpiI]*))[ \t]*(?:[;\n]\s*|$)/gy

function editOf(
  { number, address, plain, mark, pattern = '', replacement = '', flags = '' }: Record<string, string | undefined>,
  isExtended: boolean,
): Edit {
  const selects = address === undefined ? null : new Regex(posixSource(address, isExtended))
  const source = posixSource(mark === '|' && !isExtended ? pattern.replaceAll('\\|', '|') : pattern, isExtended)
  const regex = new Regex(source, /i/i.test(flags))
  const replace = (groups: string[]): string =>
    replacement.replace(/&|\\([^])/g, (all, c = '0') =>
      /\d/.test(c) ? (groups[Number(c)] ?? '') : 'ntr'.includes(c) ? expandEscapes(all) : c,
    )
  return (line, at, print) => {
    if ((number !== undefined && Number(number) !== at) || selects?.test(line) === false) return line
    if (plain === 'd') return null
    if (!plain && !regex.test(line)) return line
    const changed = plain ? line : regex.replace(line, flags.includes('g'), replace)
    if (plain || flags.includes('p')) print(changed)
    return changed
  }
}

export function* sed(call: Call): Run<void> {
  const { has, values, operands } = readOptions(
    call,
    'n|quiet i|in-place E|r|regexp-extended e|expression= u|unbuffered',
  )
  const script = (has('e') ? values('e') : operands.splice(0, 1)).join('\n')
  const commands = [...script.matchAll(COMMAND)]
  if (commands.map(([text]) => text).join('') !== script)
    throw new Unsupported(`a lab's \`sed\` has only the commands s, d and p, so it cannot run '${script}'`)
  const edits = commands.map(({ groups }) => editOf(groups!, has('E')))
  for (const files of has('i') ? operands.map((file) => [file]) : [operands]) {
    let [number, output] = [0, '']
    yield* call.lines(files, (read) => {
      const print = (text: string, end = '\n'): void =>
        has('i') ? checkLength((output += text + end).length) : call.out(text + end)
      let line: string | null = chomp(read)
      number++
      for (const edit of edits) if (line !== null) line = edit(line, number, print)
      if (line !== null && !has('n')) print(line, read.endsWith('\n') ? '\n' : '')
    })
    if (has('i')) call.writer(files[0]!, false).write(output)
  }
}
