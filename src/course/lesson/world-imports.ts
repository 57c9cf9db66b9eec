import { readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { withoutTypes } from './strip-types.ts'

const KIT = new URL('./world-kit.ts', import.meta.url).href
/**
 * The names under which a world.ts may import the kit or a part of it. The last one is for lessons in Faultline's own
 * folder.
 */
const NAMES = /^(faultline\/world|msw)$|\/src\/lesson\/world\.ts$/
/** Node refuses to strip the types of these, and the built-in lessons of the installed package are among them. */
const INSTALLED_TYPESCRIPT = /^file:.*\/node_modules\/.*\.ts(\?|$)/

const worlds = new Set<string>()
/** When each file was saved at its first import. */
const first = new Map<string, number>()

/**
 * Makes the kit available to a world.ts, wherever that is. `file`: its URL. Returns the URL from which to import it; a
 * file that was saved again needs a new one, because modules are cached.
 */
export function provideWorldKit(file: string, saved: number): string {
  if (worlds.size === 0) {
    registerHooks({
      resolve(name, context, next) {
        // Without the format, Node warns about a package.json that does not name the type of its modules.
        if (worlds.has(name)) return { url: name, format: 'module-typescript', shortCircuit: true }
        return worlds.has(context.parentURL ?? '') && NAMES.test(name)
          ? { url: KIT, shortCircuit: true }
          : next(name, context)
      },
      load: (url, context, next) =>
        INSTALLED_TYPESCRIPT.test(url)
          ? { format: 'module', source: withoutTypes(readFileSync(new URL(url), 'utf8')), shortCircuit: true }
          : next(url, context),
    })
  }
  if (!first.has(file)) first.set(file, saved)
  const address = first.get(file) === saved ? file : `${file}?v=${saved}`
  worlds.add(address)
  return address
}
