import fs from 'node:fs'
import path from 'node:path'
import { CACHE, DIST, PYODIDE, WHEELS } from '../../src/node/system/paths.ts'
import { serve, type RunningServer } from '../../src/publish/site/serve.ts'
import { bundleWorker } from '../../src/cli/browser/sandbox-worker.ts'
import { PEER_PY } from '../peers/apps.ts'
import { neededWheels } from '../peers/wheels.ts'

/**
 * A site with two bare pages: ours with the built sandbox, and the peer's with Pyodide's npm package. Both have the
 * same server, origin and headers. Files in assets/ are cached for ever, like those of dist/.
 */
const SITE = path.join(CACHE, 'bench', 'site')

export const serveSite = async (): Promise<RunningServer> => serve({ root: await makeSite(), port: 0 })

/** Makes the site, and returns its folder. */
export async function makeSite(): Promise<string> {
  if (!fs.existsSync(path.join(DIST, 'sandbox', 'worker.js')))
    throw new Error('dist/ has no sandbox: run npm run build')
  fs.rmSync(SITE, { recursive: true, force: true })
  fs.mkdirSync(path.join(SITE, 'assets'), { recursive: true })
  link(path.join(DIST, 'sandbox'), path.join(SITE, 'sandbox'))
  link(PYODIDE, path.join(SITE, 'assets', 'pyodide'))
  link(WHEELS, path.join(SITE, 'assets', 'wheels'))
  fs.writeFileSync(path.join(SITE, 'assets', 'ours.js'), await bundleWorker('bench/browser/entry.ts'))
  fs.writeFileSync(path.join(SITE, 'ours.html'), page('<script src="assets/ours.js"></script>'))
  fs.writeFileSync(path.join(SITE, 'peer.html'), page(`<script type="module">${peer()}</script>`))
  return SITE
}

function link(target: string, name: string): void {
  fs.symlinkSync(target, name, process.platform === 'win32' ? 'junction' : 'dir')
}

const page = (body: string): string =>
  `<!doctype html><meta charset="utf-8"><title>bench</title><link rel="icon" href="data:,">${body}`

/** Plain Pyodide as documented. Its wheels are fetched while it loads, which is faster than one after another. */
const peer = (): string => `
globalThis.peer = {
  async firstAnswer() {
    const begun = performance.now()
    const names = ${JSON.stringify(neededWheels())}
    const wheels = Promise.all(names.map(async (name) => (await fetch('assets/wheels/' + name)).arrayBuffer()))
    const { loadPyodide } = await import('./assets/pyodide/pyodide.mjs')
    const py = await loadPyodide()
    for (const wheel of await wheels) py.unpackArchive(wheel, 'wheel')
    const status = await py.runPythonAsync(${JSON.stringify(PEER_PY)})
    if (status !== 200) throw new Error('plain Pyodide answered ' + status)
    return performance.now() - begun
  },
}`
