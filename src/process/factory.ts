import type { Process, ProcessFactory, ProcessSpec } from '../contract/process.ts'
import { needsShell } from '../shell/execute.ts'
import { ContainerProcess } from './container/container-process.ts'
import type { PersistedFiles } from './filesystem.ts'
import { mayFork, ProcessTree } from './fork/process-tree.ts'
import { ImportImages } from './import-images.ts'
import { drawUptime } from './uptime.ts'
import { ReplayingProcess } from './replay-on-missing-files.ts'
import type { Platform } from './virtual-clocks.ts'
import type { MachinePool } from './pool.ts'
import { PyodideProcess, type ProcessOptions } from './pyodide-process.ts'

/** Creates processes on machines of the pool, synchronously if one is idle. */
export function createProcessFactory(pool: MachinePool, platform: Platform, options: ProcessOptions): ProcessFactory {
  const interpret = (spec: ProcessSpec, own: ProcessOptions): PyodideProcess | Promise<PyodideProcess> => {
    const machine = ImportImages.of(pool).take(spec)
    return machine instanceof Promise
      ? machine.then((made) => new PyodideProcess(made, pool, platform, spec, own))
      : new PyodideProcess(machine, pool, platform, spec, own)
  }
  const createTree = async (spec: ProcessSpec): Promise<Process> => {
    // Forked processes cannot be replayed one by one.
    await pool.pieces?.fetchAll()
    return ProcessTree.create((processes) => interpret(spec, { ...options, processes }))
  }
  const program = (spec: ProcessSpec): Process | Promise<Process> => {
    if (mayFork(spec)) return createTree(spec)
    const { pieces } = pool
    if (pieces === null || pieces.isComplete) return interpret(spec, options)
    return ReplayingProcess.create(pieces, (call) => interpret(spec, { ...options, call }), options.call)
  }
  return {
    inference: pool.inference,
    create: (spec) => (needsContainer(spec) ? new ContainerProcess(spec, program) : program(spec)),
  }
}

/**
 * [G150] Everything that this folder concludes from the text of a program's Python files, without the program reading
 * them. Returns null for a shell or a program that forks, whose steps do not tell what they read.
 */
export function describeStart(pool: MachinePool, spec: ProcessSpec): string | null {
  if (needsContainer(spec) || mayFork(spec)) return null
  return JSON.stringify([ImportImages.of(pool).describeChoice(spec), drawUptime(spec)])
}

/** Most services are one Python program, and nothing else ever runs beside it. */
function needsContainer({ argv, cwd, files, left = [], volumes = [], hasChecks }: ProcessSpec): boolean {
  const [program = ''] = argv
  const named = program.startsWith('/') ? program : `${cwd}/${program}`
  // The files of a volume arrive later, so a script may be at any path in one.
  const isMounted = program.includes('/') && volumes.some(({ target }) => `${named}/`.startsWith(`${target}/`))
  const paths = [
    ...Object.keys(files),
    ...(left as PersistedFiles).map(([path]) => path),
    ...(isMounted ? [named] : []),
  ]
  return hasChecks === true || needsShell(argv, paths)
}
