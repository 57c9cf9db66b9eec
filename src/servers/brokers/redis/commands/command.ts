import type { Call } from '../state.ts'

/** A command as COMMAND INFO describes it. The arity includes the name; a negative one is a minimum. */
export interface Command {
  arity: number
  flags: readonly string[]
  /** The positions of its keys: first, last (negative: from the end) and step; 0 for none. */
  keys: readonly [first: number, last: number, step: number]
  run(at: Call): void
  /** Its subcommands, by their lower-case names. */
  subcommands?: CommandTable
}
export type CommandTable = Record<string, Command>

export interface ResolvedCommand {
  name: string
  command: Command
}

/** Finds the command that these words name. Returns the error text if there is none. */
export type LookUp = (args: readonly string[]) => ResolvedCommand | string

const NONE = [0, 0, 0] as const
export const ONE = [1, 1, 1] as const
export const TWO = [1, 2, 1] as const
export const ALL = [1, -1, 1] as const

/** Defines a command. `flags`: write, readonly, denyoom, fast and the like, separated by spaces. */
export const command = (arity: number, flags: string, keys: Command['keys'], run: (at: Call) => void): Command => ({
  arity,
  flags: flags.split(' ').filter((flag) => flag !== ''),
  keys,
  run,
})

export const keyless = (arity: number, flags: string, run: (at: Call) => void): Command =>
  command(arity, flags, NONE, run)

/** Defines a command whose first argument is a subcommand. */
export const container = (subcommands: CommandTable): Command => ({
  arity: -2,
  flags: [],
  keys: NONE,
  run: () => {},
  subcommands,
})

export const fitsArity = (arity: number, count: number): boolean => (arity >= 0 ? count === arity : count >= -arity)
export const wrongArity = (name: string): string => `ERR wrong number of arguments for '${name}' command`

/** The keys among a command's arguments, by its key positions. */
export function extractKeys({ keys: [first, last, step] }: Command, args: readonly string[]): string[] {
  if (first === 0) return []
  const end = last < 0 ? args.length + last : last
  const found: string[] = []
  for (let i = first; i <= end && i < args.length; i += step) found.push(args[i]!)
  return found
}
