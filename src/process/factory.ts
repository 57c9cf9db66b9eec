import type { Process, ProcessFactory, ProcessSpec } from '../contract/process.ts'
import { needsShell } from '../shell/execute.ts'
import { ContainerProcess } from './container/container-process.ts'
import type { PersistedFiles } from './filesystem.ts'
import { mayFork, ProcessTree } from './fork/process-tree.ts'
import { ReplayingProcess, type PythonProcess } from './replay-on-missing-files.ts'
import type { Platform } from './virtual-clocks.ts'
import type { MachinePool } from './pool.ts'
import { chooseMemoryImage } from './preloaded.ts'
import { PyodideProcess, type ProcessOptions } from './pyodide-process.ts'

/** Creates processes on machines of the pool, synchronously if one is idle. */
export function createProcessFactory(pool: MachinePool, platform: Platform, options: ProcessOptions): ProcessFactory {
  const interpret = (spec: ProcessSpec, own: ProcessOptions): PyodideProcess | Promise<PyodideProcess> => {
    const machine = pool.takeWith(chooseMemoryImage(spec))
    return machine instanceof Promise
      ? machine.then((made) => new PyodideProcess(made, pool, platform, spec, own))
      : new PyodideProcess(machine, pool, platform, spec, own)
  }
  const make = (spec: ProcessSpec): PythonProcess | Promise<PythonProcess> =>
    mayFork(spec)
      ? ProcessTree.create((processes) => interpret(spec, { ...options, processes }))
      : interpret(spec, options)
  const patient = (spec: ProcessSpec, first: PythonProcess): Process =>
    pool.rest
      ? new ReplayingProcess(
          first,
          () => pool.rest !== null,
          async () => {
            await pool.rest
            return make(spec)
          },
        )
      : first
  const program = (spec: ProcessSpec): Process | Promise<Process> => {
    const { rest } = pool
    // Setting a process up can already read a file that has not arrived, as for an older version of Python.
    const later = (error: unknown): Promise<Process> => {
      if (rest === null) throw error
      return rest.then(() => make(spec))
    }
    try {
      const first = make(spec)
      return first instanceof Promise ? first.then((made) => patient(spec, made), later) : patient(spec, first)
    } catch (error) {
      return later(error)
    }
  }
  return {
    inference: pool.inference,
    create: (spec) => (needsContainer(spec) ? new ContainerProcess(spec, program) : program(spec)),
  }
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
