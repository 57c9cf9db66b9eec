import type { SandboxImage } from './image.ts'
import { FAULTLINE_ZIP, NATIVE_ROOT, SITE_ZIP } from './image.ts'
import { createInstance, type Instance } from './instance.ts'
import { packSnapshot } from './memory-image.ts'
import { getWasmTableLength } from './restore-snapshot.ts'
import { installPlatform } from './virtual-clocks.ts'
import { BASE_MODULES } from './preloaded.ts'
import { tidyMemory } from './tidy-memory.ts'

/** Imports the modules that nearly every service needs into a new interpreter, so that no process spends time on it. */
const PRELOAD = `
import sys
sys.dont_write_bytecode = True
sys.path[:0] = ['${FAULTLINE_ZIP}', '${SITE_ZIP}', '${NATIVE_ROOT}']
import faultline.preload
faultline.preload.run('${BASE_MODULES.join(' ')}')
del sys.modules['__main__'].__dict__['faultline'], sys.modules['__main__'].__dict__['sys']
`

const ZONE_ADDRESS = `__import__('sys').modules['faultline.emulation.local_time'].address()`

export function preload(instance: Instance): void {
  instance.py.runPython(PRELOAD)
  instance.localTime.saveNames(instance.py.runPython(ZONE_ADDRESS) as number)
}

/** The initial memory of each interpreter in bytes. Unused pages are never touched. */
const MEMORY = 75 * 1024 * 1024

/**
 * Makes the memory image of a preloaded interpreter. Needs an engine with JSPI and wasm GC (Node 26, Chromium,
 * Firefox). Virtual clocks and entropy stay at zero meanwhile, so that the same inputs give the same bytes.
 */
export async function makeSnapshot(image: SandboxImage, base: string): Promise<Uint8Array> {
  installPlatform()
  const instance = await createInstance(image, { base, snapshot: null, makeSnapshot: true })
  preload(instance)
  tidyMemory(instance)
  instance.module.growMemory(MEMORY)
  return packSnapshot(instance.py.makeMemorySnapshot(), getWasmTableLength(instance.module))
}
