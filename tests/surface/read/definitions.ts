import fs from 'node:fs'
import { createRequire, registerHooks } from 'node:module'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { ROOT } from '../../../src/node/system/paths.ts'

/** A file of the project, and a name that it declares. */
export type Definition = readonly [file: string, name: string]

/**
 * Loads top-level constants, whether or not their files export them: most schemas are private to the file that reads
 * the format. Node loads a module once, so a test file has to ask for all its constants in one call.
 */
export function loadDefinitions<Key extends string>(wanted: Record<Key, Definition>): Record<Key, unknown> {
  const entries = Object.entries<Definition>(wanted)
  for (const [, [file, name]] of entries) {
    if (!new RegExp(String.raw`^(export )?const ${name}\b`, 'm').test(fs.readFileSync(path.join(ROOT, file), 'utf8')))
      throw new Error(`${file} does not declare ${name}. Has it moved? See tests/surface/README.md.`)
  }
  const hooks = registerHooks({
    load(url, context, next) {
      const loaded = next(url, context)
      const exports = entries
        .filter(([, [file]]) => pathToFileURL(path.join(ROOT, file)).href === url)
        .map(([, [, name]]) => `export const $${name} = ${name}`)
      return exports.length === 0 ? loaded : { ...loaded, source: [loaded.source, ...exports].join('\n') }
    },
  })
  try {
    const load = createRequire(import.meta.url)
    const values = entries.map(([key, [file, name]]) => [key, load(path.join(ROOT, file))[`$${name}`]])
    return Object.fromEntries(values)
  } finally {
    hooks.deregister()
  }
}
