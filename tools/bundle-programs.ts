import fs from 'node:fs'
import path from 'node:path'
import { build, type Plugin } from 'vite'
import { ROOT } from '../src/node/system/paths.ts'
import { BundledLibraries } from './notices/libraries.ts'
import { sourceOf } from './vite/module-ids.ts'

export interface Programs {
  /** The source files of the programs, by their names in the folder. */
  entries: Record<string, string>
  /** Modules to replace, with their replacements, as paths in the project. */
  instead?: Record<string, string>
  /** The oldest Node on which the programs must run. */
  target: string
  plugins?: Plugin[]
  /** Packages that are not bundled, because they are large and few commands load them. */
  external?: string[]
}

/**
 * Bundles programs of the project as plain JavaScript with their libraries, because Node runs no TypeScript in
 * node_modules. Returns those libraries.
 */
export async function bundlePrograms(
  folder: string,
  { entries, instead = {}, target, plugins = [], external = [] }: Programs,
): Promise<BundledLibraries> {
  const libraries = new BundledLibraries()
  await build({
    configFile: false,
    root: ROOT,
    publicDir: false,
    logLevel: 'warn',
    define: { 'process.env.WS_NO_BUFFER_UTIL': '"1"', 'process.env.WS_NO_UTF_8_VALIDATE': '"1"' },
    plugins: [replaced(instead), libraries.plugin(), ...plugins],
    ssr: { noExternal: true, external, target: 'node' },
    build: {
      ssr: true,
      outDir: folder,
      emptyOutDir: true,
      target,
      minify: true,
      rolldownOptions: {
        // PGlite's loader has eval for extensions that contain JavaScript. A school loads none of those.
        onLog: (level, log, print) =>
          log.code === 'EVAL' && log.id?.includes('pglite') ? undefined : print(level, log),
        input: Object.fromEntries(Object.entries(entries).map(([name, file]) => [name, path.join(ROOT, file)])),
        output: { format: 'es', entryFileNames: '[name].js', chunkFileNames: '[name]-[hash].js' },
      },
    },
  })
  for (const name of Object.keys(entries)) {
    if (!fs.existsSync(path.join(folder, `${name}.js`))) throw new Error(`the package has no ${name}.js`)
  }
  return libraries
}

export function replaced(instead: Record<string, string>): Plugin {
  const others = new Map<string | null, string>(Object.entries(instead))
  const own = new Set<string | null>(others.values())
  const names = new Set(Object.keys(instead).map((file) => path.basename(file)))
  return {
    name: 'faultline:replaced-modules',
    enforce: 'pre',
    async resolveId(source, importer, options) {
      // A replacement may import the module that it replaces.
      if (!names.has(path.basename(source)) || (importer !== undefined && own.has(sourceOf(importer)))) return null
      const resolved = await this.resolve(source, importer, { ...options, skipSelf: true })
      const other = resolved && others.get(sourceOf(resolved.id))
      // Vite spells the id, or else a replacement that is also imported by its own name would be bundled twice.
      return other ? this.resolve(path.join(ROOT, other), importer, { ...options, skipSelf: true }) : null
    },
  }
}
