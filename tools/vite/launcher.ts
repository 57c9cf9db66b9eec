import path from 'node:path'
import type { Plugin } from 'vite'
import { bundleWorker } from '../../src/cli/browser/sandbox-worker.ts'
import { LAUNCHER_SCRIPT } from '../../src/publish/lms/launcher.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { BundledLibraries } from '../notices/libraries.ts'
import { noticesText } from '../notices/notice.ts'

const ENTRY = path.join(ROOT, 'src/page/school/platform/adapters/hosted/launcher.ts')

/** Makes the script of the small packages that open a hosted site (`faultline build --hosted-at`). */
export function launcher(): Plugin {
  return {
    name: 'faultline:launcher',
    async generateBundle() {
      const libraries = new BundledLibraries()
      const code = await bundleWorker(ENTRY, [libraries.plugin()])
      // The script is all that such a package has of Faultline, so it carries its own notices.
      const notices = noticesText(libraries.notices()).trim().replace(/^/gm, '// ')
      this.emitFile({ type: 'asset', fileName: LAUNCHER_SCRIPT, source: `${code}\n${notices}\n` })
    },
  }
}
