import fs from 'node:fs'
import path from 'node:path'
import type { Plugin } from 'vite'
import { replaceFolder, sha256File } from '../src/node/system/files.ts'
import { CACHE, ROOT } from '../src/node/system/paths.ts'
import { sourceOf } from './vite/module-ids.ts'
import { hashSources, type Step } from './steps.ts'

const COMMAND = path.join(CACHE, 'command')
/** Packages that only some commands need. */
const OUTSIDE = ['pyodide', 'puppeteer-core', 'vite']

/** Inputs of the bundle, in addition to the modules in it. */
const MAKERS = [
  'package-lock.json',
  'tools/bundle-programs.ts',
  'tools/command.ts',
  'tools/package/bundle.ts',
  'tools/package/plain-builtins.ts',
  'tools/vite/module-ids.ts',
]

/**
 * Bundles the `faultline` command and its sandbox's program into one file each, because Node takes half a second to
 * load their thousand modules one by one. If one of the files in sources.json is newer, bin/faultline.mjs runs the
 * sources instead.
 */
export function commandStep(): Step {
  return {
    name: 'Command',
    inputs: [process.version, ...hashSources('tools/command.ts'), sha256File(path.join(ROOT, 'package-lock.json'))],
    outputs: ['main.js', 'child.js', 'sources.json'].map((name) => path.join(COMMAND, name)),
    async run() {
      // Imported here because Vite is slow to load, and most set-ups have nothing to do.
      const { addresses, ENTRIES } = await import('./package/bundle.ts')
      const { bundlePrograms } = await import('./bundle-programs.ts')
      const { plainBuiltins } = await import('./package/plain-builtins.ts')
      const next = `${COMMAND}.next`
      const sources = new Set(MAKERS)
      await bundlePrograms(next, {
        entries: ENTRIES,
        instead: { 'src/node/sandbox/places.ts': 'src/cli/bundled/places.ts' },
        target: 'node26',
        plugins: [addresses(ENTRIES, '../..'), plainBuiltins(), listing(sources)],
        external: OUTSIDE,
      })
      fs.writeFileSync(path.join(next, 'sources.json'), JSON.stringify([...sources]))
      replaceFolder(next, COMMAND)
    },
  }
}

/** Adds a list of the project's own files in the bundle. */
export function listing(sources: Set<string>): Plugin {
  return {
    name: 'faultline:listing',
    generateBundle() {
      for (const source of [...this.getModuleIds()].map(sourceOf)) if (source !== null) sources.add(source)
    },
  }
}
