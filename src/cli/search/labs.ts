import type { LabEvent } from '../../contract/events.ts'
import type { Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import { LIMITS } from '../../contract/limits.ts'
import type { ProcessFactory } from '../../contract/process.ts'
import type { RunRequest } from '../../contract/run.ts'
import { startAll } from '../../checks/grade/wait-until-ready.ts'
import { controlPlane } from '../../servers/kubernetes/control-plane.ts'
import { withPostgres } from '../../servers/postgres/process.ts'
import { createProcessFactory } from '../../process/factory.ts'
import { loadLuaModule } from '../../process/lua.ts'
import type { World } from '../../kernel/index.ts'
import { newWorld } from '../../runtime/engine/new-world.ts'
import { runRequest } from '../../runtime/run-request.ts'
import type { SandboxContext } from '../../node/sandbox/enter-sandbox.ts'

/** `alive` sends a heartbeat, because one run of a busy lab may take minutes. */
export interface SearchInside extends SandboxContext {
  alive?(): void
}

export function makeWorld(
  { pool, platform, alive }: SearchInside,
  run: RunRequest,
  onEvents?: (event: LabEvent) => void,
  wrap?: (factory: ProcessFactory) => ProcessFactory,
): World {
  const factory = withPostgres(
    createProcessFactory(pool, platform, { limits: { memory: run.limits.memory, ticks: LIMITS.ticks, kills: true } }),
    pool.optional.bytes,
  )
  return newWorld({
    request: run,
    factory,
    controlPlane,
    lua: () => loadLuaModule(pool.optional),
    ...(wrap ? { wrap } : {}),
    onEvents: (event) => {
      alive?.()
      onEvents?.(event)
    },
  })
}

/** Starts a lab and waits until all services are up, or returns why they are not. */
export async function bootLab(
  inside: SearchInside,
  { files, lab }: { files: Files; lab: Lab },
  seed: number,
  more: { wrap?: (factory: ProcessFactory) => ProcessFactory; onEvents?: (event: LabEvent) => void } = {},
): Promise<{ world: World; problem: string | null }> {
  const world = makeWorld(inside, runRequest(files, lab, seed), more.onEvents, more.wrap)
  await world.boot()
  const notStarted = await startAll(world, lab)
  return { world, problem: notStarted?.problem ?? null }
}
