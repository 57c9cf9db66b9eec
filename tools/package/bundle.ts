import path from 'node:path'
import type { Plugin } from 'vite'
import { bundlePrograms } from '../bundle-programs.ts'
import type { BundledLibraries } from '../notices/libraries.ts'
import { sourceOf } from '../vite/module-ids.ts'

/** The command, the processes and threads that it starts, and the module that a lesson's world.ts imports. */
export const ENTRIES = {
  main: 'src/cli/main.ts',
  child: 'src/node/sandbox/engine.ts',
  guest: 'src/node/sandbox/guest.ts',
  search: 'src/cli/search/serve.ts',
  similar: 'src/grading/similarity-worker.ts',
  reader: 'src/school/lessons/reader-worker.ts',
  world: 'src/course/lesson/world-kit.ts',
}

/** Replaces modules that build something from the project's sources. The package contains the finished files. */
const INSTEAD = {
  'src/node/system/paths.ts': 'src/cli/installed/paths.ts',
  'src/node/sandbox/places.ts': 'src/cli/installed/places.ts',
  'src/publish/site/built-page.ts': 'src/cli/installed/built-page.ts',
  'src/school/database/pglite-folder.ts': 'src/cli/installed/pglite-folder.ts',
  'src/cli/browser/browser.ts': 'src/cli/installed/browser.ts',
}

export const bundleCommand = (folder: string): Promise<BundledLibraries> =>
  bundlePrograms(folder, {
    entries: { ...ENTRIES, main: 'src/cli/installed/main.ts' },
    instead: INSTEAD,
    target: 'node24',
    plugins: [addresses()],
  })

/** Matches the address of a program, or a module's own address. */
const ADDRESS = /new URL\('(?<program>\.[^']+\.ts)', import\.meta\.url\)|import\.meta\.(?:url|main)\b/g

/**
 * Makes modules find their files in a bundle. They locate files by their own address, but in a bundle they are all in
 * one folder. So each gets its address in the project; a package contains those files at the same paths, one folder up.
 * Addresses of programs lead to the bundle's own. `sources`: the project's path relative to the bundle. With it,
 * programs that are not bundled can run from there.
 */
export function addresses(entries: Record<string, string> = ENTRIES, sources?: string): Plugin {
  const programs = new Map(Object.entries(entries).map(([name, file]) => [file, name]))
  const addressOf = (file: string): string =>
    `new URL(${JSON.stringify(`${sources ?? '..'}/${file}`)}, import.meta.url)`
  return {
    name: 'faultline:addresses',
    enforce: 'pre',
    transform(code, id) {
      const source = code.includes('import.meta.') ? sourceOf(id) : null
      if (source === null) return null
      return {
        code: code.replace(ADDRESS, (found: string, program: string | undefined) => {
          if (found === 'import.meta.main') return 'false'
          if (program === undefined) return `${addressOf(source)}.href`
          const file = path.posix.join(source, '..', program)
          const name = programs.get(file)
          if (name !== undefined) return `new URL('./${name}.js', import.meta.url)`
          if (sources === undefined)
            throw new Error(`${source} starts ${program}, which is no program of the package: add it to ENTRIES`)
          return addressOf(file)
        }),
        map: null,
      }
    },
  }
}
