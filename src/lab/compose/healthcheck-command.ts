import { ASSUMED_HEALTH, type NetworkProbe, type Probe } from '../../contract/lab.ts'
import { parseScript } from '../../shell/syntax/parser.ts'
import { getLiteralText, ShellProblem, type Script } from '../../shell/syntax/tree.ts'
import { healthPort } from '../images/server-images.ts'
import type { SourceLocation, Problems } from '../problems.ts'
import { formatRemark, readCommand, type Container } from '../shell/read-command.ts'
import { parseNetworkProbe } from './network-probe.ts'

/** The service whose health is checked. A server has no `container` in which a command could run. */
export interface HealthcheckTarget {
  name: string
  dockerfile: string
  container: Container | null
  environment: Record<string, string>
  problems: Problems
}

/** The probe for the test of a health check: a list of words, or a line for the shell. It leaves a note if it differs. */
export function buildHealthProbe(test: string[] | string, checked: HealthcheckTarget, place: SourceLocation): Probe {
  const { name, container, problems } = checked
  const argv = typeof test === 'string' ? ['/bin/sh', '-c', test] : test
  const line = /(^|\/)(ba|da|a)?sh$/.test(argv[0]!) && argv[1] === '-c' ? argv[2] : undefined
  const commands = line === undefined ? [argv] : commandsIn(line)
  const note = (message: string, help: string): void =>
    void problems.notes.add(formatRemark({ place, message, help }, problems))
  const assumed = (reason: string): Probe => {
    note(`the health check of ${name} cannot run, because ${reason}`, `Instead, ${ASSUMED_HEALTH}.`)
    return { kind: 'assumed' }
  }
  if (container === null) {
    const probe = commands.map((words) => serverProbeOf(words, checked)).find((one) => one !== null)
    if (!probe) return assumed(`a lab has no shell and no tools in ${name}`)
    if (probe.kind === 'http' && commands.length > 1)
      note(
        `the health check of ${name} only makes its request`,
        'A lab has no shell in this service that could look at the response.',
      )
    return probe
  }
  const plain =
    commands.length === 1 &&
    !/[$`|!]|&&/.test(line?.replace(OR_FAIL, '') ?? '') &&
    parseNetworkProbe(commands[0]!, name)
  if (plain) return plain
  const { remarks } = readCommand(argv, container, place)
  const obstacle = remarks.find(({ kind }) => kind !== 'differs')
  if (obstacle) return assumed(obstacle.message)
  for (const remark of remarks) problems.notes.add(formatRemark(remark, problems))
  return { kind: 'command', argv }
}

const OR_FAIL = /\s*\|\|\s*(exit\s+1|false)\s*$/

/** The words of each command in a line; '' for a word that is not plain text. */
function commandsIn(line: string): string[][] {
  let script: Script
  try {
    script = parseScript(line.replace(OR_FAIL, ''))
  } catch (error) {
    if (error instanceof ShellProblem) return []
    throw error
  }
  return script.commands.map(({ words }) => words.map((word) => getLiteralText(word) ?? ''))
}

/** A server is healthy once it listens, whatever the command of its image would ask it. */
function serverProbeOf([path = '', ...args]: string[], { name, environment }: HealthcheckTarget): NetworkProbe | null {
  const port = healthPort([path.split('/').at(-1)!, ...args], environment)
  return parseNetworkProbe([path, ...args], name) ?? (port === undefined ? null : { kind: 'tcp', port })
}
