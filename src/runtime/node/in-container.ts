import { readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { pathToFileURL } from 'node:url'
import { installPlatform } from '../../process/virtual-clocks.ts'

const KEY = 'faultlineGlobals'

/**
 * [W10] Installs the platform boundary for a WebContainer. Node.js is itself JavaScript there, and may use the globals
 * that the boundary replaces: with a clock that stands still, its timers would never fire. So only the sandbox's
 * modules get the replacements. Returns the function that imports such a module, from a copy that shadows the globals.
 */
export function installScopedPlatform(): (file: string) => Promise<Record<string, unknown>> {
  const globals = { Date: class extends Date {}, performance: { timeOrigin: performance.timeOrigin, now: () => 0 } }
  // The boundary needs this function to replace the entropy of node:crypto, and a container's Node.js may lack it.
  process.getBuiltinModule ??= createRequire(import.meta.url)
  installPlatform(globals)
  Object.assign(globalThis, { [KEY]: globals })
  const shadows = `var { ${Object.keys(globals).join(', ')} } = globalThis.${KEY};`
  return (file) => {
    const copy = file.replace(/\.mjs$/, '.scoped.mjs')
    writeFileSync(copy, shadows + readFileSync(file, 'utf8'))
    return import(pathToFileURL(copy).href) as Promise<Record<string, unknown>>
  }
}
