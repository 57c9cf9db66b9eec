import { HOME } from '../../contract/container.ts'
import type { Finding } from '../../contract/doctor.ts'
import type { LabService, ScriptProgram } from '../../contract/lab.ts'

/** A Python program that a service starts. `name` is its command or its module, or `python` for a file. */
export interface Program extends Omit<ScriptProgram, 'argv'> {
  name: string
  args: string[]
}

/** Commands that run the rest of their line. */
const WRAPPER = /^(poetry|uv|pipenv|pdm|hatch|rye|run|env|opentelemetry-instrument|--(no-sync|frozen|locked|no-dev))$/
const nameOf = (word: string): string => word.slice(word.lastIndexOf('/') + 1)

export function listPythonPrograms({ command, programs, cwd = HOME, environment }: LabService): Program[] {
  return (programs ?? [{ argv: command, cwd, environment }]).flatMap(({ argv, ...place }) => {
    const at = argv.findIndex((word) => !WRAPPER.test(nameOf(word)))
    const [first, ...args] = at < 0 ? [] : argv.slice(at)
    if (first === undefined) return []
    if (first.endsWith('.py')) return { ...place, name: 'python', args: [first, ...args] }
    if (!/^python[\d.]*$/.test(nameOf(first))) return { ...place, name: nameOf(first), args }
    const [target = '', module = '', ...rest] = args.slice(
      Math.max(
        args.findIndex((arg) => !/^-[bBEIOqsSu]+$/.test(arg)),
        0,
      ),
    )
    return target === '-m' ? { ...place, name: module, args: rest } : { ...place, name: 'python', args: [target] }
  })
}

/** The value of `--name value` or `--name=value`. */
export function getProgramOption({ args }: Program, ...names: string[]): string | undefined {
  const at = args.findLastIndex((arg) => names.includes(arg.split('=')[0]!))
  return at < 0 ? undefined : (/=(.*)/.exec(args[at]!)?.[1] ?? args[at + 1])
}

export const SERVERS = ['uvicorn', 'gunicorn', 'hypercorn', 'daphne', 'fastapi']

/** [P35] Servers that ask for several processes. */
export const workerFindings = (service: LabService): Finding[] =>
  listPythonPrograms(service).flatMap((program): Finding[] => {
    const count = Number(getProgramOption(program, '--workers', '-w') ?? program.environment['WEB_CONCURRENCY'])
    if (!SERVERS.includes(program.name) || !(count > 1) || program.args.includes('--reload')) return []
    return [
      {
        kind: 'difference',
        message: `\`${service.name}\` runs one worker in a lab, not ${count}, so all requests share its memory and its start-up code runs once.`,
        wayOut: `For ${count} processes, write \`deploy: {replicas: ${count}}\`${service.published.length > 0 ? ', and remove `ports`, because replicas cannot share a host port' : ''}.`,
      },
    ]
  })
