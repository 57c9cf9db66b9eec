import { Command, type Argument, type Option } from 'commander'
import { it, vi } from 'vitest'
import { makeProgram } from '../../src/cli/program/index.ts'
import { pin } from './pin.ts'

// Only the action of faultline-host needs these, and they take seconds to load.
vi.mock('../../src/cli/commands/host.ts', () => ({}))
vi.mock('../../src/node/sandbox/index.ts', () => ({}))
vi.mock('../../src/runtime/node/index.ts', () => ({}))

/** Returns a line for the command, one for each of its arguments and options, and the same for its subcommands. */
function linesOf(command: Command, parents: string[] = []): string[] {
  const words = [...parents, command.name()]
  const own = [
    ...command.aliases().map((alias) => `alias ${alias}`),
    ...command.registeredArguments.map(argumentText),
    ...command.options.map(optionText).sort(),
  ]
  const subcommands = command.commands.toSorted((a, b) => (a.name() < b.name() ? -1 : 1))
  return [
    words.join(' '),
    ...own.map((text) => [...words, text].join(' ')),
    '',
    ...subcommands.flatMap((subcommand) => linesOf(subcommand, words)),
  ]
}

function argumentText(argument: Argument): string {
  const name = argument.name() + (argument.variadic ? '...' : '')
  return (
    (argument.required ? `<${name}>` : `[${name}]`) +
    notes({ choices: argument.argChoices, default: argument.defaultValue })
  )
}

function optionText(option: Option): string {
  // Commander's types leave out these two.
  const { conflictsWith, implied } = option as Option & { conflictsWith: string[]; implied?: object }
  return (
    option.flags +
    notes({
      required: option.mandatory || undefined,
      choices: option.argChoices?.toSorted(),
      default: option.defaultValue,
      preset: option.presetArg,
      env: option.envVar,
      conflicts: conflictsWith.length > 0 ? conflictsWith.toSorted() : undefined,
      implies: implied,
    })
  )
}

const notes = (values: Record<string, unknown>): string =>
  Object.entries(values)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `  ${name}=${JSON.stringify(value)}`)
    .join('')

it('faultline keeps its commands, arguments and options', async () => {
  await pin('faultline', linesOf(makeProgram(() => {})))
})

it('faultline-host keeps its arguments and options', async () => {
  // The module runs its command as soon as it is imported.
  const parse = vi.spyOn(Command.prototype, 'parseAsync').mockResolvedValue(new Command())
  await import('../../src/cli/host-package/main.ts')
  await pin('faultline-host', linesOf(parse.mock.contexts[0] as Command))
})
