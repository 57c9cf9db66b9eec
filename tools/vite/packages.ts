import path from 'node:path'
import type { Plugin } from 'vite'
import type { Packages } from '../../src/contract/lab.ts'
import type { SitePackage } from '../../src/lab/packages/site.ts'
import { ROOT } from '../../src/cli/system/paths.ts'
import { readLessons } from './lessons.ts'
import { own } from './own.ts'

/**
 * Provides `virtual:packages`: the Python packages that lessons need in addition to the sandbox's. Each is a separate
 * file, which the page fetches only for a lab that uses it.
 */
const ID = 'virtual:packages'
const FOLDER = 'packages'

export function lessonPackages(root = ROOT): Plugin {
  let loading: Promise<{ list: SitePackage[]; packages: Packages }> | undefined
  const loaded = () => (loading ??= packagesOf(root))
  return {
    name: 'faultline:packages',
    buildStart() {
      loading = undefined
    },
    resolveId: (id) => (id === ID ? `\0${ID}` : null),
    async load(id) {
      return id === `\0${ID}` ? `export default ${JSON.stringify((await loaded()).list)}` : null
    },
    async generateBundle() {
      for (const [name, source] of Object.entries((await loaded()).packages))
        this.emitFile({ type: 'asset', fileName: `${FOLDER}/${name}.zip`, source })
    },
    configureServer(server) {
      server.middlewares.use(`/${FOLDER}`, (request, response, next) => {
        loaded().then(({ packages }) => {
          const archive = packages[path.posix.basename(request.url ?? '', '.zip')]
          if (archive) response.setHeader('content-type', 'application/zip').end(archive)
          else next()
        }, next)
      })
    },
  }
}

async function packagesOf(root: string): Promise<{ list: SitePackage[]; packages: Packages }> {
  const { packagesOfCourse } = await own<typeof import('../../src/cli/packages/course-packages.ts')>(
    'cli/packages/course-packages.ts',
  )
  return packagesOfCourse(await readLessons(root))
}
