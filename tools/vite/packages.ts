import path from 'node:path'
import type { Plugin } from 'vite'
import { OFFLINE_NEEDS } from '../../src/contract/offline.ts'
import { INDEX_SETTING } from '../../src/contract/packages.ts'
import type { LessonOnDisk } from '../../src/course/lesson/load.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import type { PackageFiles } from '../../src/publish/site/package-files.ts'
import { readLessons, type LessonsApi } from './lessons.ts'
import { own } from './own.ts'

/**
 * Provides `virtual:packages`: the Python packages that lessons need in addition to the sandbox's. Each is a separate
 * file, which the page fetches only for a lab that uses it. The build also lists them for a download for offline use.
 */
const ID = 'virtual:packages'
/** The first page has only this list. */
const USERS = 'virtual:lessons-with-packages'
const FOLDER = 'packages'

/** The mode `quick` compresses them less. */
export function lessonPackages(root = ROOT): Plugin {
  let isQuick = false
  let lessons = (): Promise<LessonOnDisk[]> => readLessons(root)
  let loading: Promise<PackageFiles> | undefined
  const loaded = () => (loading ??= lessons().then((all) => packagesOf(all, isQuick)))
  return {
    name: 'faultline:packages',
    configResolved({ mode, plugins }) {
      lessons =
        (plugins.find(({ name }) => name === 'faultline:lessons')?.api as LessonsApi | undefined)?.loaded ?? lessons
      isQuick = mode === 'quick'
    },
    buildStart() {
      loading = undefined
    },
    resolveId: (id) => (id === ID || id === USERS ? `\0${id}` : null),
    async load(id) {
      if (id === `\0${USERS}`) return `export default ${JSON.stringify((await loaded()).lessons)}`
      return id === `\0${ID}` ? `export default ${JSON.stringify((await loaded()).list)}` : null
    },
    async generateBundle() {
      const { files, needs } = await loaded()
      for (const [fileName, source] of files) this.emitFile({ type: 'asset', fileName, source })
      this.emitFile({ type: 'asset', fileName: OFFLINE_NEEDS, source: JSON.stringify(needs) })
    },
    configureServer(server) {
      server.middlewares.use(`/${FOLDER}`, (request, response, next) => {
        loaded().then(({ files }) => {
          const content = files.get(`${FOLDER}/${path.posix.basename(request.url ?? '')}`)
          if (content) response.setHeader('content-type', 'application/octet-stream').end(content)
          else next()
        }, next)
      })
    },
  }
}

async function packagesOf(all: LessonOnDisk[], isQuick: boolean): Promise<PackageFiles> {
  const { packageFiles } = await own<typeof import('../../src/publish/site/package-files.ts')>(
    'src/publish/site/package-files.ts',
  )
  return packageFiles(all, { isQuick })
}

const EXTRAS = 'virtual:package-extras'

/**
 * Provides what projects need to install packages: `virtual:package-extras`, and in the development server the setting
 * that names the index. A build gets that setting afterwards, so that the distributed page names no index.
 */
export function projectPackages(): Plugin {
  return {
    name: 'faultline:project-packages',
    resolveId: (id) => (id === EXTRAS ? `\0${EXTRAS}` : null),
    async load(id) {
      if (id !== `\0${EXTRAS}`) return null
      const { preinstalledPackages } = await own<typeof import('../../src/node/packages/preinstalled.ts')>(
        'src/node/packages/preinstalled.ts',
      )
      const extras = [...(await preinstalledPackages()).values()].map(({ name, requires }) => [name, requires])
      return `export default ${JSON.stringify(Object.fromEntries(extras))}`
    },
    configureServer(server) {
      server.middlewares.use(`/${INDEX_SETTING}`, (_request, response, next) => {
        own<typeof import('../../src/node/packages/index-setting.ts')>('src/node/packages/index-setting.ts')
          .then(async ({ localIndexSetting }) => response.end(await localIndexSetting()))
          .catch(next)
      })
    },
  }
}
