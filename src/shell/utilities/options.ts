import type { Call } from '../system/call.ts'
import { Failure, Unsupported } from '../system/errors.ts'

export interface Options {
  has(name: string): boolean
  /** The last value of an option, and all of them. */
  value(name: string): string | undefined
  values(name: string): string[]
  operands: string[]
}

export class UnknownOption extends Unsupported {
  /** The options that there are, with their dashes. */
  readonly known: string[]
  constructor(command: string, option: string, names: string[]) {
    super(`a lab's \`${command}\` has no option ${option}`, 'Leave it out, or write this step as a Python script.')
    this.known = names.map((name) => (name.length > 1 ? `--${name}` : `-${name}`))
  }
}

/**
 * Reads a command's options, and refuses those that `known` does not list. It looks like `r|R|recursive t|target=`: the
 * names of each option, of which the first stands for all, and = if it takes a value. With `untilOperand`, the options
 * end at the first operand, as they do for a command that starts another.
 */
export function readOptions(
  call: Pick<Call, 'name' | 'args'>,
  known: string,
  untilOperand = false,
  args = call.args,
): Options {
  const table = new Map(
    known.split(/\s+/).flatMap((entry) => {
      const names = entry.replace(/=$/, '').split('|')
      return names.map((name) => [name, { name: names[0]!, takesValue: entry.endsWith('=') }] as const)
    }),
  )
  const given: [name: string, value: string][] = []
  const operands: string[] = []
  let at = 0
  /** Returns whether the option has taken a value. */
  const add = (written: string, inline: string | undefined): boolean => {
    const option = table.get(written.replace(/^--?/, ''))
    if (!option) throw new UnknownOption(call.name, written, [...table.keys()])
    const value = option.takesValue ? (inline ?? args[at++]) : ''
    if (value === undefined) throw new Failure(`option requires an argument: ${written}`, 2)
    given.push([option.name, value])
    return option.takesValue
  }
  for (let hasOptions = true; at < args.length;) {
    const arg = args[at++]!
    if (hasOptions && arg === '--') hasOptions = false
    else if (!hasOptions || !/^-./.test(arg)) {
      operands.push(arg)
      hasOptions &&= !untilOperand
    } else if (arg.startsWith('--')) add(arg.split('=')[0]!, /=([^]*)/.exec(arg)?.[1])
    else for (let i = 1; i < arg.length; i++) if (add(`-${arg[i]}`, arg.slice(i + 1) || undefined)) break
  }
  const values = (name: string): string[] => given.filter(([one]) => one === name).map(([, value]) => value)
  return { has: (name) => values(name).length > 0, value: (name) => values(name).at(-1), values, operands }
}

/** A duration such as 5, 0.5s or 2m. */
export function parseSeconds(text: string): number {
  if (/^inf(inity)?$/i.test(text)) return Infinity
  const [, amount, unit = ''] = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text) ?? []
  if (amount === undefined) throw new Failure(`invalid time interval '${text}'`)
  return Number(amount) * ({ m: 60, h: 3600, d: 86_400 }[unit] ?? 1)
}
