import fs from 'node:fs'
import path from 'node:path'
import { ROOT, UNPACKED_DIST } from '../../src/node/system/paths.ts'
import { serve, type RunningServer } from '../../src/publish/site/serve.ts'
import { FIXTURE_ROOTS } from './fixture-site/paths.ts'
import { siteOf, type Site } from './sites.ts'

const SITES: Record<Site, { root: string[]; command: string }> = {
  real: { root: UNPACKED_DIST, command: 'npm run build -- --local' },
  fixture: { root: FIXTURE_ROOTS, command: 'node tools/fixture-site.ts' },
}

/** Serves each site once a spec needs it, so that the other one need not be built. */
export class SiteServers {
  readonly #running = new Map<Site, RunningServer>()

  /** Returns the address of a spec's site, if it has one. */
  async urlFor(file: string): Promise<string | undefined> {
    const spec = path.relative(ROOT, file).replaceAll(path.sep, '/')
    const site = siteOf(spec)
    if (site === null) return undefined
    const { root, command } = SITES[site]
    if (!root.some((folder) => fs.existsSync(path.join(folder, 'index.html'))))
      throw new Error(`${spec} needs the ${site} site, which is not built. Run: ${command}`)
    if (!this.#running.has(site)) this.#running.set(site, await serve({ root, port: 0 }))
    return this.#running.get(site)!.url
  }

  async close(): Promise<void> {
    await Promise.all([...this.#running.values()].map((server) => server.close()))
  }
}
