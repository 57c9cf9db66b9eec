import path from 'node:path'
import type { Plugin, Rolldown } from 'vite'
import { findReachable } from '../../src/node/system/imports.ts'

/** What a visitor waits for. */
const FIRST_LOAD = ['page/shell/main.tsx', 'page/shell/lab-page/LessonPage.tsx', 'page/shell/lab-page/panels/index.ts']
/** What the page imports on its way to the index or to a running lab. */
const COMMON = [
  'page/home/CourseIndex.tsx',
  'page/shell/around.ts',
  'page/editor/editor.ts',
  'page/shell/lab-page/commands/overlays.ts',
  'page/playground/ProjectLoader.tsx',
  'page/playground/stores/open.ts',
  'page/sittings/stores/open.ts',
  'page/lab/adapters/local-runtime.ts',
  'page/playground/packages/adapters/packages.ts',
  'lab/read-lab.ts',
  'lab/read-services.ts',
]

type Chunk = Pick<Rolldown.OutputChunk, 'fileName' | 'moduleIds' | 'imports'>
type Choose = (importer: string, files: string[]) => string[]

/**
 * With each `import()`, Vite lists the files to fetch in parallel. The first load would so name nearly every file of
 * the site, and names with a hash do not compress. So it names only those that most visits need.
 */
export function preloadImports(): Plugin {
  let choose: Choose
  return {
    name: 'faultline:preload-imports',
    apply: 'build',
    // Vite writes the lists after this plugin's turn.
    enforce: 'post',
    config: () => ({
      build: {
        modulePreload: {
          resolveDependencies: (_file, files, { hostId, hostType }) =>
            hostType === 'js' ? choose(hostId, files) : files,
        },
      },
    }),
    generateBundle(_options, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
      choose = planPreloads(chunks, FIRST_LOAD, COMMON)
    },
  }
}

/** `firstLoad` and `common` are modules, by their paths in src/. */
export function planPreloads(chunks: Chunk[], firstLoad: string[], common: string[]): Choose {
  const imports = new Map(chunks.map((chunk) => [chunk.fileName, chunk.imports]))
  const withImports = (files: string[]): Set<string> => findReachable(files, (file) => imports.get(file) ?? [])
  const findChunk = (module: string): string => {
    const chunk = chunks.find(({ moduleIds }) =>
      moduleIds.some((id) => id.replaceAll(path.sep, '/').endsWith(`/src/${module}`)),
    )
    if (!chunk) throw new Error(`tools/vite/preload-imports.ts names src/${module}, which is not in the bundle`)
    return chunk.fileName
  }
  const first = withImports(firstLoad.map(findChunk))
  const usual = withImports([...firstLoad, ...common].map(findChunk))
  return (importer, files) => {
    const loaded = withImports([importer])
    return files.filter((file) => !loaded.has(file) && (usual.has(file) || !first.has(importer)))
  }
}
