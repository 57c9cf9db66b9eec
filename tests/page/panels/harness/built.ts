import path from 'node:path'
import { hashFolder, sha256File } from '../../../../src/node/system/files.ts'
import { CACHE, ROOT } from '../../../../src/node/system/paths.ts'
import { serve } from '../../../../src/publish/site/serve.ts'
import { exclusively } from '../../../../tools/mutex.ts'
import { hashSources, runStep, type Step } from '../../../../tools/steps.ts'

const BUILT = path.join(CACHE, 'panels')

const harnessStep = (): Step => ({
  name: 'Harness for the panels',
  inputs: [
    hashFolder(import.meta.dirname),
    ...hashSources('tests/page/panels/harness/main.tsx'),
    // Style sheets import each other.
    hashFolder(path.join(ROOT, 'src/page/shell')),
    sha256File(path.join(ROOT, 'package-lock.json')),
  ],
  outputs: [path.join(BUILT, 'index.html')],
  async run() {
    const { build } = await import('vite')
    await build({
      configFile: path.join(import.meta.dirname, 'vite.config.ts'),
      logLevel: 'error',
      build: { outDir: BUILT, emptyOutDir: true, chunkSizeWarningLimit: 4000 },
    })
  },
})

/**
 * Serves the harness, and builds it first if its sources have changed. The development server would reload pages when it
 * finds a new package.
 */
export async function serveHarness(): Promise<{ base: string; close(): Promise<void> }> {
  await exclusively('harness', async () => {
    await runStep(harnessStep())
  })
  const { url, close } = await serve({ root: BUILT, port: 0 })
  return { base: url, close }
}
