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
    expect(text).toMatch(/\nExamples.*:\n( {2}# .+\n {2}npx faultline .+\n)+\n(.+\n)?Exit code: /)
  },
)

it('the help groups the commands by who uses them, and starts each group with the usual first command', () => {
  const groups = [...program.helpInformation().matchAll(/^(\S.*):\n {2}([a-z]+)/gm)]
  expect(groups.map(([, heading, first]) => `${heading}: ${first}`)).toEqual([
    'Run your own project: open',
    'Find its bugs: swarm',
    'Write and publish a course: new',
    'Grade a class: grade',
    'Run a school: serve',
  ])
})
