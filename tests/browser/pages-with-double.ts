import fs from 'node:fs'
import path from 'node:path'
import { DIST } from '../../src/node/system/paths.ts'
import { serveDouble } from '../runtime/webcontainer/double-service.ts'
import type { DoubleOptions } from '../runtime/webcontainer/double.ts'
import { mockHost, upload } from './static-hosts/mock-host.ts'
import { GITHUB_PAGES } from './static-hosts/rules.ts'
import { test, type Page } from './test.ts'

/** Serves the built site by the rules of GitHub Pages, and gives the page the double in place of StackBlitz. */
export async function pagesWithDouble(page: Page, options?: DoubleOptions) {
  const service = await serveDouble(options)
  // As DEPLOY.md says, a site with containers under another name adds that name to the page's policy.
  const changed = test.info().outputPath('isolated.html')
  const html = fs.readFileSync(path.join(DIST, 'isolated.html'), 'utf8')
  fs.writeFileSync(changed, html.replaceAll('https://stackblitz.com ', 'http://localhost:* '))
  const site = await mockHost(GITHUB_PAGES, upload(GITHUB_PAGES, DIST).set('isolated.html', changed))
  await page.addInitScript((url) => Object.assign(globalThis, { WEBCONTAINER_API_IFRAME_URL: url }), service.url)
  let closing: Promise<void> | undefined
  const close = async (): Promise<void> => {
    service.close()
    await site.close()
  }
  return { service, url: site.url, close: () => (closing ??= close()) }
}
