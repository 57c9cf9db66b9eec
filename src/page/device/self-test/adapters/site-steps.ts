import { tabManifest } from '../../../../lib/site-download.ts'
import type { ImageManifest } from '../../../../process/image.ts'
import { get } from '../../../../runtime/local/assets.ts'
import { checkPrerequisites, pageEnvironment } from '../../../../runtime/webcontainer/environment.ts'
import type { StepResult } from '../stores/self-test.ts'
import { listManifestAddresses } from '../../offline/adapters/addresses.ts'
import { isIsolatedPage } from '../../offline/adapters/isolated-address.ts'
import { ADDED_BY_WORKER, hasIsolationHeaders } from '../../offline/adapters/isolation-headers.ts'
import { failureIfMissing, filesOfPage, head, isKeptOffline } from './missing-files.ts'
import { failed, passed, skipped, type Step } from './step.ts'

const DEPLOY = 'docs/teaching/DEPLOY.md'
/** A file that may be cached for longer than this many seconds hides an update of the site. */
const MAX_CACHE_SECONDS = 3600

export const siteManifest = (base: URL): Promise<ImageManifest> => tabManifest(new URL('sandbox/', base).href, get)

export const siteSteps = (base: URL): Step[] => [
  {
    id: 'files',
    title: 'The site’s files',
    limit: 60,
    help: 'Check your connection. If you are online, tell the site’s owner.',
    run: () => testFiles(base),
  },
  {
    id: 'headers',
    title: 'The site’s headers',
    needs: 'files',
    limit: 60,
    help: 'Check your connection.',
    run: () => testCaching(base),
  },
]

async function testFiles(base: URL): Promise<StepResult> {
  const manifest = await siteManifest(base)
  const names = [
    'editor/manifest.json',
    ...['worker.js', ...listManifestAddresses(manifest)].map((name) => `sandbox/${name}`),
  ]
  if (isKeptOffline()) names.push(...(await filesOfPage(base)))
  const failure = await failureIfMissing(names, base)
  if (failure) return failure
  const leftOut = new Set([...manifest.files, ...manifest.optional].flatMap((file) => file.leftOut ?? []))
  const without = leftOut.size > 0 ? ` The site was built without ${[...leftOut].join('; ')}.` : ''
  return passed(`All ${names.length} files are there, for Python ${manifest.python}.${without}`)
}

async function testCaching(base: URL): Promise<StepResult> {
  const stale: string[] = []
  for (const name of ['index.html', 'sandbox/manifest.json', 'sandbox/worker.js']) {
    const policy = (await head(name, base)).headers.get('cache-control') ?? ''
    const seconds = Number(/\bmax-age=(\d+)/i.exec(policy)?.[1] ?? 0)
    if (seconds > MAX_CACHE_SECONDS && !/no-cache|no-store/i.test(policy)) stale.push(`${name} (${policy})`)
  }
  return stale.length === 0
    ? passed('No header keeps an old version of the site in the cache for long.')
    : failed(
        `Browsers may keep an old version of ${stale.join(', ')}.`,
        `The site’s owner should serve everything outside assets/ with \`Cache-Control: no-cache\` (${DEPLOY}).`,
      )
}

/** `found`: told where a container can be tested. */
export const isolationStep = (base: URL, found: (page: 'here' | 'isolated') => void): Step => ({
  id: 'isolation',
  title: 'Cross-origin isolation',
  limit: 60,
  help: 'Check your connection.',
  async run() {
    const ONLY = 'Only WebContainers need this.'
    const { status, headers } = await head('isolated.html', base)
    if (status === 404) return skipped(`This site has no isolated.html, as in a learning platform. ${ONLY}`)
    const [opener, embedder, referrer] = ['cross-origin-opener', 'cross-origin-embedder', 'referrer'].map(
      (name) => headers.get(`${name}-policy`)?.toLowerCase() ?? 'none',
    ) as [string, string, string]
    const source = headers.has(ADDED_BY_WORKER) ? 'service worker' : 'host'
    const policies = `opener policy: ${opener}; embedder policy: ${embedder}; from the ${source}`
    const isHere = isIsolatedPage(location)
    if (!hasIsolationHeaders(headers)) {
      // After a forced reload, and at first on a first visit, the worker does not serve this page.
      if (isHere || !(await navigator.serviceWorker?.getRegistration().catch(() => {}))?.active)
        return failed(
          `isolated.html lacks the headers for isolation (${policies}).`,
          `${ONLY} The service worker adds them, so reload once it is active. The site’s owner can also add them (${DEPLOY}).`,
        )
      found('isolated')
      return passed('The service worker will add the headers to isolated.html.')
    }
    if (!isSecureContext) return failed('This page is served over plain HTTP.', `${ONLY} Open the site over HTTPS.`)
    const advice = /(no-referrer|same-origin)$/.test(referrer)
      ? `\`Referrer-Policy: ${referrer}\` hides this site’s name from StackBlitz, which may then reject its API key.`
      : ''
    // The other page may be isolated too, but only this one allows the container's frames.
    if (!isHere) {
      found('isolated')
      return passed(`isolated.html has the headers (${policies}).`, advice)
    }
    if (!crossOriginIsolated)
      return failed(
        `The page has the headers (${policies}), but this browser has not isolated it.`,
        `${ONLY} Open the page in a tab of its own, and reload it. Safari and other WebKit browsers need \`require-corp\` (${DEPLOY}).`,
      )
    const lacking = checkPrerequisites(pageEnvironment())
    if (lacking) return failed(lacking.message, `${ONLY} ${lacking.help}`)
    found('here')
    return passed(`This page is isolated (${policies}).`, advice)
  },
})
