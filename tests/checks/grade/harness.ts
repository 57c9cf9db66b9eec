import { fileURLToPath } from 'node:url'
import type { LabEvent } from '../../../src/contract/events.ts'
import type { CheckRequest, CheckResult, Verdict } from '../../../src/contract/grade.ts'
import { DEFAULT_EPOCH, DEFAULT_LIMITS, type Limits } from '../../../src/contract/run.ts'
import type { OutsideWorld } from '../../../src/contract/outside-world.ts'
import { withPackages } from '../../../src/node/packages/provide-packages.ts'
import { runChecks, type CheckDeps, type FreshWorld } from '../../../src/checks/grade/run-checks.ts'
import { controlPlane } from '../../../src/servers/kubernetes/control-plane.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { withPostgres } from '../../../src/servers/postgres/process.ts'
import { createProcessFactory } from '../../../src/process/factory.ts'
import { loadLuaModule } from '../../../src/process/lua.ts'
import { installPlatform } from '../../../src/process/virtual-clocks.ts'
import { MachinePool } from '../../../src/process/pool.ts'
import { readImage } from '../../../src/process/read-image.ts'
import { runProgram } from '../../../src/runtime/engine/run-program.ts'
import { newWorld } from '../../../src/runtime/engine/new-world.ts'

/** Runs the grader with real interpreters and the real kernel in this thread, without an engine or messages. */
const IMAGE = fileURLToPath(new URL('../../../public/sandbox', import.meta.url))
/** About a quarter of a second of Python, so that endless loops in tests end quickly. */
const TICKS = 150_000
/** More, because the judge imports pytest in its first step. */
const JUDGE_TICKS = 1_200_000

export const image = await readImage(IMAGE)
const platform = installPlatform()
const pool = new MachinePool(image, { base: `${IMAGE}/` })

export interface Graded extends Verdict {
  collected: number
  logs: Map<string, LabEvent[]>
  fresh: FreshWorld[]
  /** Returns the result of the check with this function name, on a seed. */
  of(name: string, seed?: number): CheckResult
}

export interface GradeOptions {
  seeds?: number[]
  only?: string
  explain?: CheckRequest['explain']
  limits?: Partial<Limits>
  /** False if no process supports checkpoints. */
  checkpoints?: boolean
  world?: OutsideWorld | undefined
  /** If set, services get the packages that they ask for. It names the folder of the lock, or null for none. */
  packagesIn?: string | null | undefined
}

/** Grades a workspace: its compose.yaml and files, with checks by path. */
export async function grade(
  files: Record<string, string>,
  checks: Record<string, string>,
  options: GradeOptions = {},
): Promise<Graded> {
  const { lab, problems } = readLab(files)
  if (!lab) throw new Error(problems.map((p) => `${p.file}:${p.line}: ${p.message}`).join('\n'))
  const fresh: FreshWorld[] = []
  const logs = new Map<string, LabEvent[]>()
  let collected = 0
  const request: CheckRequest = {
    run: {
      runId: 'test',
      files,
      lab: options.packagesIn === undefined ? lab : await withPackages(options.packagesIn, files, lab),
      seed: 1,
      epoch: DEFAULT_EPOCH,
      commands: [],
      limits: { ...DEFAULT_LIMITS, ...options.limits },
    },
    checks,
    seeds: options.seeds ?? [1],
    ...(options.explain ? { explain: options.explain } : {}),
    ...(options.only ? { only: options.only } : {}),
  }
  const verdict = await runChecks(
    request,
    depsOf((one) => fresh.push(one), options.checkpoints ?? true, options.world),
    {
      result: () => {},
      log: (id, seed, events) => logs.set(`${id}@${seed}`, events),
      collected: (count) => {
        collected = count
      },
    },
  )
  const of = (name: string, seed = options.seeds?.[0] ?? 1): CheckResult => {
    const found = verdict.results.find((r) => r.seed === seed && r.id.split('::').at(-1) === name)
    if (!found)
      throw new Error(
        `no result of ${name} on seed ${seed}; error: ${verdict.error}; results: ${verdict.results.map((r) => r.id).join(', ')}`,
      )
    return found
  }
  return { ...verdict, collected, logs, fresh, of }
}

function depsOf(onFreshWorld: (fresh: FreshWorld) => void, checkpoints: boolean, outside?: OutsideWorld): CheckDeps {
  return {
    createWorld: (run, onEvents) => {
      const factory = withPostgres(
        createProcessFactory(pool, platform, {
          limits: { memory: run.limits.memory, ticks: TICKS, kills: !!run.lab.cluster },
        }),
        pool.optional.bytes,
      )
      const world = newWorld({
        request: run,
        factory,
        onEvents,
        controlPlane,
        ...(outside && { outside }),
        lua: () => loadLuaModule(pool.optional),
      })
      return checkpoints ? world : Object.assign(world, { checkpoint: () => null })
    },
    judge: (spec, call, onOutput) =>
      runProgram(
        { ...spec, name: 'judge', call, limits: { memory: 512 * 1024 * 1024, ticks: JUDGE_TICKS, output: 1_000_000 } },
        pool,
        platform,
        onOutput,
      ),
    learnerTests: (spec, call, onOutput) =>
      runProgram(
        {
          ...spec,
          name: 'tests',
          call,
          limits: { memory: 512 * 1024 * 1024, ticks: JUDGE_TICKS, output: 1_000_000, calls: 200 },
        },
        pool,
        platform,
        onOutput,
      ),
    realNow: platform.realNow,
    onFreshWorld,
  }
}
