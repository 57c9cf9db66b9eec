import { constants } from 'node:fs'
import module from 'node:module'
import { setImmediate as turn } from 'node:timers/promises'
import { openPool } from '../../process/open-pool.ts'
import { compiledLibraries as libraries } from '../../process/instance.ts'
import { installPlatform, type Platform } from '../../process/virtual-clocks.ts'
import { MachinePool } from '../../process/pool.ts'
import { readImage } from '../../process/read-image.ts'
import { silenceInterpreter } from '../../runtime/engine/silence-console.ts'
import { collectGarbage, tuneGarbageCollector } from './garbage-collection.ts'
import { CAN_DROP } from './permissions.ts'
import { COMPILED, IMAGE, PROGRAM } from './places.ts'

/** The tools of a process that runs learners' code. */
export interface SandboxContext {
  pool: MachinePool
  platform: Platform
}

/**
 * Results that one thread shares with others: the compiled program, and whether the memory snapshot fits this engine.
 */
export interface SharedCompilation {
  program: WebAssembly.Module
  libraries: ReadonlyMap<string, WebAssembly.Module>
  isSnapshotGood: boolean
}

/**
 * Turns this process into a sandbox under Node's permission model. It starts with the right to read the project, and
 * nothing else (no writing, no network, no child processes). Once it has started, it can read only the sandbox image.
 * With `startsThreads`, it can still read the program, because new threads load it.
 */
export async function enterSandbox(
  onColdBoot: () => void,
  startsThreads = false,
): Promise<SandboxContext & { compiled: SharedCompilation }> {
  process.on('disconnect', () => process.exit())
  // The terminal sends these signals to the whole process group, but the command decides when the sandbox ends.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => {})
  tuneGarbageCollector()
  const inside = await openInterpreters(onColdBoot)
  dropProgramAccess(startsThreads)
  return inside
}

/** Creates the interpreters of a thread. */
export async function openInterpreters(
  onColdBoot: () => void,
  known?: SharedCompilation,
): Promise<SandboxContext & { compiled: SharedCompilation }> {
  // Emscripten reads the numbers of open()'s flags from process.binding, which is forbidden here.
  Object.assign(process, { binding: () => ({ fs: constants }) })
  silenceInterpreter()
  for (const [key, library] of known?.libraries ?? []) libraries.set(key, library)
  const image = await readImage(IMAGE, known?.program)
  const platform = installPlatform()
  const compiled = { program: image.wasm, libraries }
  const options = { base: IMAGE, collectGarbage, turn }
  if (known?.isSnapshotGood)
    return { pool: new MachinePool(image, options), platform, compiled: { ...compiled, isSnapshotGood: true } }
  // The user is already waiting, so skip the warm-up: the real work makes the engine just as fast.
  const { pool, fit } = await openPool(image, { ...options, onColdBoot, hurried: async () => true })
  return { pool, platform, compiled: { ...compiled, isSnapshotGood: fit === 'fits' } }
}

/** All modules have been loaded, except those of future threads. */
export function dropProgramAccess(startsThreads = false): void {
  if (!CAN_DROP) return
  if (COMPILED !== null) {
    module.flushCompileCache()
    giveUp('fs.write', COMPILED)
  }
  if (startsThreads) return
  for (const place of COMPILED === null ? PROGRAM : [...PROGRAM, COMPILED]) giveUp('fs.read', place)
}

function giveUp(right: 'fs.read' | 'fs.write', place: string): void {
  process.permission.drop(right, place)
  if (process.permission.has(right, place)) throw new Error(`the sandbox could not give up ${right} of ${place}`)
}
