import path from 'node:path'
import type { Plugin, Rolldown } from 'vite'
import { sha256 } from '../../src/node/system/files.ts'
import { FIRST_SCRIPT } from '../../src/lib/site-update.ts'
import { findReachable } from '../../src/node/system/imports.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { bundleWorker } from '../../src/cli/browser/sandbox-worker.ts'

/** Makes `service-worker.js`, which stores the page with all lessons (src/page/device/offline/adapters/worker.ts). */
const ENTRY = path.join(ROOT, 'src/page/device/offline/adapters/worker.ts')
/**
 * Files larger than this (bytes) are stored only once they are used. The editor is smaller, but its type checker is
 * not.
 */
const MAX_PRECACHE_BYTES = 4_000_000
/** Files from public/, in addition to the page's own. */
const FROM_PUBLIC = ['icon.svg', 'app.webmanifest', 'icon-192.png', 'icon-512.png']

/** [AU12] Returns the files that only the editor for lessons leads to. They are stored once they are used. */
function onlyForAuthors(bundle: Rolldown.OutputBundle): Set<string> {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
  const gate = chunks.find(({ moduleIds }) => moduleIds.some((id) => /adapters[\\/]authoring\.tsx$/.test(id)))
  const from = (first: string[], avoided?: string): Set<string> =>
    findReachable(first, (name) => {
      const file = bundle[name]
      if (file?.type !== 'chunk') return []
      const next = [...file.imports, ...file.dynamicImports, ...(file.viteMetadata?.importedCss ?? [])]
      return next.filter((other) => other !== avoided)
    })
  const entries = chunks.filter(({ isEntry, name }) => isEntry || name === FIRST_SCRIPT).map(({ fileName }) => fileName)
  const ofLearners = from(entries, gate?.fileName)
  return new Set([...from(entries)].filter((name) => !ofLearners.has(name)))
}

export function offline(): Plugin {
  return {
    name: 'faultline:offline',
    apply: (config, { command }) => command === 'build' && config.mode !== 'test',
    enforce: 'post',
    generateBundle: {
      order: 'post',
      async handler(_options, bundle) {
        const ofAuthors = onlyForAuthors(bundle)
        const own = Object.values(bundle)
          .flatMap((file) => {
            const content = file.type === 'chunk' ? file.code : file.source
            return /^(assets\/|lessons\/|index\.html$|[^/]+\.txt$)/.test(file.fileName)
              ? [
                  {
                    name: file.fileName,
                    hash: sha256(content),
                    isLarge: Buffer.byteLength(content) > MAX_PRECACHE_BYTES,
                  },
                ]
              : []
          })
          .sort((a, b) => (a.name < b.name ? -1 : 1))
        const html = bundle['index.html']?.type === 'asset' ? String(bundle['index.html'].source) : ''
        const entry = Object.values(bundle).find(
          (file) => file.type === 'chunk' && file.name === FIRST_SCRIPT && html.includes(file.fileName),
        )
        if (!entry) this.error('the build has no script that index.html begins with')
        const namesOf = (isLarge: boolean) =>
          own.filter((file) => file.isLarge === isLarge && !ofAuthors.has(file.name)).map(({ name }) => name)
        const version = sha256(own.map(({ name, hash }) => `${name} ${hash}`).join('\n')).slice(0, 12)
        const page = {
          version,
          entry: entry.fileName,
          files: [...namesOf(false), ...FROM_PUBLIC],
          later: namesOf(true),
        }
        this.emitFile({
          type: 'asset',
          fileName: 'service-worker.js',
          source: `self.page=${JSON.stringify(page)};\n${await bundleWorker(ENTRY)}`,
        })
      },
    },
  }
}
