import type { StepResult } from '../stores/self-test.ts'
import { whyNotFile } from '../../offline/stores/file-response.ts'
import { failed } from './step.ts'

const WORKER = 'service-worker.js'
const MAX_NAMED_FILES = 8
const AT_ONCE = 32

export const head = (name: string, base: URL): Promise<Response> =>
  fetch(new URL(name, base), { method: 'HEAD', cache: 'no-store' })

/** False if a host, a platform or a development server has opened this page. */
export const isKeptOffline = (): boolean => import.meta.env.PROD && location.search === ''

/** Returns the service worker and the page's files, which its first line lists (tools/vite/offline.ts). */
export async function filesOfPage(base: URL): Promise<string[]> {
  const script = await (await fetch(new URL(WORKER, base), { cache: 'no-store' })).text()
  const [, list = '{}'] = /^self\.page=(.*);$/m.exec(script) ?? []
  const { files = [], later = [] } = JSON.parse(list) as { files?: string[]; later?: string[] }
  return [WORKER, ...files, ...later]
}

/** Returns a failure that names the files that the site lacks; null if it has them all. */
export async function failureIfMissing(names: readonly string[], base: URL): Promise<StepResult | null> {
  const missing: string[] = []
  const rest = names.values()
  const testRest = async (): Promise<void> => {
    for (const name of rest) {
      const reason = whyNotFile(name, await head(name, base))
      if (reason !== null) missing.push(`${name.split('?')[0]} (${reason})`)
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, testRest))
  if (missing.length === 0) return null
  const more = missing.length > MAX_NAMED_FILES ? ` and ${missing.length - MAX_NAMED_FILES} more` : ''
  return failed(
    `Missing: ${missing.sort().slice(0, MAX_NAMED_FILES).join(', ')}${more}.`,
    missing.every((name) => name.includes('/_'))
      ? 'GitHub Pages drops names that begin with an underscore. The site’s owner should put the build’s `.nojekyll` at the top of the published folder.'
      : 'The site’s owner should upload the whole build again.',
  )
}
