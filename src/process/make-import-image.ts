import type { Packages } from '../contract/lab.ts'
import { restoreFiles } from './filesystem.ts'
import type { LazyArchive } from './image.ts'
import type { Machine } from './machine.ts'
import { installPackages } from './packages.ts'
import { NO_PACKS } from './packs.ts'
import { captureExtension, type SnapshotExtension } from './snapshot-extension.ts'
import { installPlatform } from './virtual-clocks.ts'

/** Everything on which an import image depends, besides the image that it extends. */
export interface ImportRequest {
  modules: string[]
  /** The variables that are set during the imports. */
  env: Record<string, string>
  packages: Packages
  /** Whether the imports may draw random bytes, which are then zeros. */
  mayDraw: boolean
  /** These have to be fetched first. */
  archives: LazyArchive[]
  packs: string[]
}

export interface ImportImage {
  /** null if the imports did something that each process has to do for itself, such as drawing random numbers. */
  extension: SnapshotExtension | null
  /** The variables that the imports looked for in vain, and the top-level modules that they added. */
  variables: string[]
  modules: string[]
}

/** Runs the imports on an unused machine, and captures its memory. The result is invalid if the machine has `missed`. */
export function makeImportImage(machine: Machine, request: ImportRequest): ImportImage {
  const { instance, packs } = machine
  const { module, py, heap } = instance
  let hasSideEffects = false
  const noteSideEffect = (): void => void (hasSideEffects = true)
  let ticks = 0
  const platform = installPlatform()
  platform.rest()
  if (!request.mayDraw) platform.entropy(noteSideEffect)
  // The machine still has the settings of its last process.
  Object.assign(heap, { limit: Infinity, isOver: false })
  Object.assign(instance, { missed: false, onTick: () => ++ticks < 0 })
  Object.assign(instance.streams, { stdout: noteSideEffect, stderr: noteSideEffect })
  instance.clock.onRead = () => {}
  instance.random.clear()
  packs.restore(NO_PACKS)
  const folders = installPackages(module.FS, request.packages)
  const packFolders = Object.fromEntries(request.packs.map((name) => [name, packs.install(name)]))
  const { modules, env, archives } = request
  const asked = JSON.stringify(JSON.stringify({ modules, env, archives, folders, packs: packFolders }))

  instance.stack.part().widen(true)
  py.runPython(`_imports = __import__('faultline.preimport').preimport.Imports(${asked})`)
  ticks = 0
  py.runPython('_imports.run()')
  const imported = { base: machine.memory!, ticks, packs: packs.state }
  const report = py.runPython("globals().pop('_imports').finish()") as string
  instance.stack.bound()
  platform.rest()
  restoreFiles(module.FS, machine.files)

  const { isUsable, ...dependencies } = JSON.parse(report) as Omit<ImportImage, 'extension'> & { isUsable: boolean }
  const isValid = isUsable && !hasSideEffects && !instance.missed && !heap.wasRefused
  return { ...dependencies, extension: isValid ? { ...captureExtension(instance, machine.memory!), imported } : null }
}
