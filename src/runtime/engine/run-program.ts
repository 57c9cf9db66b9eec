import type { Files } from '../../contract/files.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { Packages, Pins } from '../../contract/lab.ts'
import type { ProcessFactory } from '../../contract/process.ts'
import { DEFAULT_LIMITS, type RunRequest } from '../../contract/run.ts'
import { createProcessFactory } from '../../process/factory.ts'
import type { Platform } from '../../process/virtual-clocks.ts'
import type { MachinePool } from '../../process/pool.ts'
import { World } from '../../kernel/index.ts'

export interface Program {
  name: string
  argv: string[]
  files: Files
  env: Record<string, string>
  seed: number
  epoch: number
  packages?: Packages
  older?: string[]
  pins?: Pins
  /** Sends the judge's requests to the world. */
  call?: (request: string) => Promise<string>
  limits: { memory: number; ticks: number; output: number; calls?: number }
}

/** Runs one command to its end, in a world whose lab has a single service. `wrap`: wraps the factory of its process. */
export async function runProgram(
  program: Program,
  pool: MachinePool,
  platform: Platform,
  onOutput: (stream: 'stdout' | 'stderr', text: string) => void,
  wrap = (factory: ProcessFactory): ProcessFactory => factory,
): Promise<{ code: number; detail: string }> {
  let exit: { code: number; detail: string } | null = null
  const onEvents = (event: LabEvent) => {
    if (event.kind === 'stdout' || event.kind === 'stderr') onOutput(event.kind, event.text)
    else if (event.kind === 'process.exit') exit = { code: event.code, detail: event.detail }
  }
  const { output, ...limits } = program.limits
  const factory = createProcessFactory(pool, platform, { limits, ...(program.call ? { call: program.call } : {}) })
  const world = new World({ request: soloRequest(program, output), factory: wrap(factory), onEvents })
  await world.boot()
  await world.runUntil(Infinity)
  const ended = world.ended
  world.dispose()
  return exit ?? { code: 124, detail: ended?.detail ?? 'it is waiting for something that will never happen' }
}

function soloRequest(
  program: Program,
  output: number,
): Pick<RunRequest, 'lab' | 'seed' | 'epoch' | 'limits' | 'files' | 'commands'> {
  const { packages = {}, older = [], pins } = program
  return {
    lab: {
      name: program.name,
      services: [
        {
          name: program.name,
          context: '',
          image: null,
          command: program.argv,
          environment: program.env,
          ports: [],
          published: [],
          dependsOn: [],
          healthcheck: null,
          replicas: 1,
          networks: ['default'],
          packages: Object.keys(packages),
          older,
          ...(pins ? { pins } : {}),
        },
      ],
      packages,
    },
    seed: program.seed,
    epoch: program.epoch,
    limits: { ...DEFAULT_LIMITS, output },
    commands: [],
    files: program.files,
  }
}
