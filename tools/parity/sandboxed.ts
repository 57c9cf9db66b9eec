import { providePackages } from '../../src/node/packages/provide-packages.ts'
import type { Packages } from '../../src/contract/lab.ts'
import { readFolderRequirements, TEST_GROUPS } from '../../src/lab/packages/service-requirements.ts'
import { DEFAULT_EPOCH, DEFAULT_LIMITS } from '../../src/contract/run.ts'
import { SECOND } from '../../src/lib/time.ts'
import type { TimedCommand } from '../../src/contract/commands.ts'
import type { LabEvent } from '../../src/contract/events.ts'
import type { SandboxRuntime } from '../../src/contract/runtime.ts'
import { armCommands, labOf } from './lab.ts'
import { linesOf, type Line, type Observation } from './observation.ts'
import type { Program } from './program.ts'

const SEED = 1
/** Longer than the time limit of any program. */
const LAB_TIME = 60 * SECOND

/** `commands`: further actions on a lab, with their times. */
export function runSandboxed(
  runtime: SandboxRuntime,
  program: Program,
  commands: TimedCommand[] = [],
): Promise<Observation> {
  return program.form === 'script'
    ? runScript(runtime, program)
    : runLab(
        runtime,
        program,
        [...armCommands(program), ...commands].sort((a, b) => a.t - b.t),
      )
}

/** Fetches what a program's requirements.txt asks for. */
async function packagesOf({ files }: Program): Promise<{ packages?: Packages }> {
  if (files['requirements.txt'] === undefined) return {}
  const declared = readFolderRequirements(files, '', TEST_GROUPS)
  const packages = (await providePackages(null, [declared], 'project')).get(declared)?.packages
  return packages ? { packages } : {}
}

async function runScript(runtime: SandboxRuntime, program: Program): Promise<Observation> {
  const out = { stdout: '', stderr: '' }
  const request = {
    argv: ['python', 'main.py'],
    files: program.files,
    cwd: '/app',
    env: {},
    seed: SEED,
    epoch: DEFAULT_EPOCH,
    ...(await packagesOf(program)),
  }
  try {
    const { code, detail } = await runtime.exec(request, (stream, text) => {
      out[stream] += text
    })
    return { lines: [...linesOf(out.stdout), { exit: code }], complaint: `${out.stderr}\n${detail}` }
  } catch (error) {
    return { lines: linesOf(out.stdout), complaint: `${out.stderr}\n${String(error)}` }
  }
}

/** Runs all services of the lab until its time is over, and injects the faults at their times. */
async function runLab(runtime: SandboxRuntime, program: Program, commands: TimedCommand[]): Promise<Observation> {
  const lab = program.lab ?? labOf(program)
  const events: LabEvent[] = []
  const limits = { ...DEFAULT_LIMITS, virtualTime: LAB_TIME }
  const request = { runId: program.id, files: program.files, lab, seed: SEED, epoch: DEFAULT_EPOCH, commands, limits }
  await new Promise<void>((resolve, reject) => {
    const listener = {
      events: (some: LabEvent[]) => {
        events.push(...some)
      },
      clock: () => {},
      ended: () => resolve(),
    }
    runtime.start(request, listener).then((run) => run.pace({ mode: 'finish' }), reject)
  })
  return {
    lines: lab.services.flatMap((service) => linesOfService(events, service.name)),
    complaint: outputOf(events, null, 'stderr') + problemsOf(events),
  }
}

/** Returns a service's output, and its exit code if it ended by itself. */
function linesOfService(events: LabEvent[], name: string): Line[] {
  const exit = events.find((event) => event.kind === 'process.exit' && event.process === name)
  return [
    ...linesOf(outputOf(events, name, 'stdout'), name),
    ...(exit?.kind === 'process.exit' ? [{ who: name, exit: exit.code }] : []),
  ]
}

const outputOf = (events: LabEvent[], process: string | null, stream: 'stdout' | 'stderr'): string =>
  events
    .map((event) => (event.kind === stream && (process === null || event.process === process) ? event.text : ''))
    .join('')

/** Describes the problems that processes reported, and processes that ended with an error. */
function problemsOf(events: LabEvent[]): string {
  return events
    .map((event) => {
      if (event.kind === 'problem') return `${event.process}: ${event.message}\n`
      return event.kind === 'process.exit' && event.code !== 0
        ? `${event.process} ended with ${event.code}: ${event.detail}\n`
        : ''
    })
    .join('')
}
