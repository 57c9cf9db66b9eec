import { isDeepStrictEqual } from 'node:util'
import type { Command } from 'commander'
import { makeProgram } from '../../src/cli/program/index.ts'

type Row = [term: string, meaning: string]

/** Escapes help text for Markdown, and links the pages that it names. */
const prose = (text: string): string =>
  text
    .replace(/`[^`]*`|[<*[\\]/g, (found) => (found.length > 1 ? found : `\\${found}`))
    .replace(/\bdocs\/([\w/-]+\.md)/g, '[$1]($1)')
    .replace(/\s*\n\s*/g, ' ')

function table(heading: string, rows: Row[]): string[] {
  if (rows.length === 0) return []
  const line = (cells: string[]): string => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`
  const lines = rows.map(([term, meaning]) => line([term, prose(meaning)]))
  return [[line([heading, 'meaning']), '|---|---|', ...lines].join('\n')]
}

const fullName = (command: Command): string =>
  command.parent ? `${fullName(command.parent)} ${command.name()}` : command.name()

const subcommandsOf = (command: Command): Command[] =>
  command
    .createHelp()
    .visibleCommands(command)
    .filter((one) => one.name() !== 'help')

const descendantsOf = (command: Command): Command[] =>
  subcommandsOf(command).flatMap((one) => [one, ...descendantsOf(one)])

const link = (command: Command): string => `[${command.name()}](#${fullName(command).replaceAll(' ', '-')})`

function optionsOf(command: Command): Row[] {
  const help = command.createHelp()
  return help
    .visibleOptions(command)
    .filter(({ long }) => long !== '--help')
    .map((one) => [`\`${one.flags}\``, help.optionDescription(one)])
}

const list = (items: string[]): string => new Intl.ListFormat('en-GB').format(items)

/** Describes a command. An option that an earlier command explains in the same words becomes a link to that command. */
function sectionOf(command: Command, earlier: Command[]): string[] {
  const help = command.createHelp()
  const explainedBy = (option: Row): Command =>
    earlier.find((one) => optionsOf(one).some((other) => isDeepStrictEqual(other, option))) ?? command
  const options = Map.groupBy(optionsOf(command), explainedBy)
  const shared = [...options]
    .filter(([owner]) => owner !== command)
    .map(([owner, rows]) => `${link(owner)} for ${list(rows.map(([flags]) => flags.replace(/ <.*>/, '')))}`)
  const operands = help
    .visibleArguments(command)
    .map((one): Row => [`\`${one.name()}\``, help.argumentDescription(one)])
  return [
    ...(command.parent ? [`${command.parent.parent ? '###' : '##'} ${fullName(command)}`] : []),
    prose(command.description()),
    `\`\`\`\n${help.commandUsage(command)}\n\`\`\``,
    ...table('argument', [...operands, ...(options.get(command) ?? [])]),
    ...(shared.length > 0 ? [`See ${shared.join('; ')}.`] : []),
  ]
}

function blocksOf(program: Command): string[] {
  return [
    ...sectionOf(program, []),
    ...table(
      'command',
      subcommandsOf(program).map((one) => [link(one), program.createHelp().subcommandDescription(one)]),
    ),
    ...descendantsOf(program).flatMap((command, i, all) => sectionOf(command, all.slice(0, i))),
  ]
}

/** Returns docs/CLI.md: every command with its arguments and options, as `--help` describes them. */
export const commandReference = (): string =>
  `${[
    '# Command reference',
    '<!-- Generated from src/cli/program by `node tools/reference/write.ts`. Do not edit. -->',
    'This page lists every command of `faultline`. For examples, run `npx faultline COMMAND --help`.',
    ...blocksOf(makeProgram(() => {})),
  ].join('\n\n')}\n`
