import { expect, it } from 'vitest'
import { makeProgram } from '../../src/cli/program/index.ts'

const program = makeProgram(() => {})
const listed = program.commands.filter((command) => program.createHelp().visibleCommands(program).includes(command))

it.each(listed.map((command) => [command.name(), command] as const))(
  'the help of %s ends with examples and exit codes',
  (_name, command) => {
    let text = ''
    command
      .configureOutput({
        writeOut: (more) => {
          text += more
        },
      })
      .outputHelp()
    expect(text).toMatch(/\nExamples.*:\n {2}npx faultline [^]*\nExit code: /)
  },
)
