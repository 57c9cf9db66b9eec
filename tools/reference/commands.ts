import type { Command } from 'commander'
import { makeProgram } from '../../src/cli/program/index.ts'

/** Escapes help text for Markdown, and links the pages that it names. */
const prose = (text: string): string =>
  text
    .replace(/`[^`]*`|[<*[\\]/g, (found) => (found.length > 1 ? found : `\\${found}`))
    .replace(/\bdocs\/([\w/-]+\.md)/g, '[$1]($1)')
    .replace(/\s*\n\s*/g, ' ')

function table(heading: string, rows: [term: string, meaning: string][]): string[] {
  if (rows.length === 0) return []
  const line = (cells: string[]): string => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`
  const lines = rows.map(([term, meaning]) => line([term, prose(meaning)]))
  return [[line([heading, 'meaning']), '|---|---|', ...lines].join('\n')]
}

const fullName = (command: Command): string =>
  command.parent ? `${fullName(command.parent)} ${command.name()}` : command.name()

function blocksOf(command: Command): string[] {
  const help = command.createHelp()
  const commands = help.visibleCommands(command).filter((one) => one.name() !== 'help')
  const options = help.visibleOptions(command).filter(({ long }) => long !== '--help')
  const link = (one: Command): string => `[${one.name()}](#${fullName(one).replaceAll(' ', '-')})`
  return [
    ...(command.parent ? [`${command.parent.parent ? '###' : '##'} ${fullName(command)}`] : []),
    prose(command.description()),
    `\`\`\`\n${help.commandUsage(command)}\n\`\`\``,
    ...table(
      'argument',
      help.visibleArguments(command).map((one) => [`\`${one.name()}\``, help.argumentDescription(one)]),
    ),
    ...table(
      'option',
      options.map((one) => [`\`${one.flags}\``, help.optionDescription(one)]),
    ),
    ...table(
      'command',
      commands.map((one) => [link(one), help.subcommandDescription(one)]),
    ),
    ...commands.flatMap(blocksOf),
  ]
}

/** Returns docs/CLI.md: every command with its arguments and options, as `--help` describes them. */
export const commandReference = (): string =>
  `${[
    '# Command reference',
    '<!-- Generated from src/cli/program by `npx node tools/reference/write.ts`. Do not edit. -->',
    'This page lists every command of `faultline`. For examples, run `npx faultline COMMAND --help`.',
    ...blocksOf(makeProgram(() => {})),
  ].join('\n\n')}\n`
