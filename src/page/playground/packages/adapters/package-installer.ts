import { hasProgram, servicesAndImages } from '../../../../contract/lab.ts'
import { INDEX_SETTING, type PackageInstaller, type PackageVersion } from '../../../../contract/packages.ts'
import { indexAddress } from '../../../../lab/packages/index-address.ts'
import type { Network } from '../../../../lab/packages/install/index-client.ts'
import { buildPackageReport } from '../../../../lab/packages/report.ts'
import { indexBuiltInPackages } from '../../../../lab/packages/site.ts'
import { readLab } from '../../../../lab/read-lab.ts'
import { isRecord } from '../../../../lib/is-record.ts'
import { keepDownloaded } from './downloaded-packages.ts'
import { loadSitePackages } from './packages.ts'

const NO_LAB = 'Fix the problems in the Compose file first.'
/** How long (ms) one request may take, including its body. */
const TIMEOUT_MS = 180_000

let setting: string | null | undefined

/** Resolves to the address of the site's package index; null if it has none, undefined if the site is unreachable. */
async function indexOfSite(): Promise<string | null | undefined> {
  if (setting !== undefined) return setting
  const response = await fetch(new URL(INDEX_SETTING, document.baseURI)).catch(() => null)
  if (response === null) return undefined
  const read: unknown = response.ok ? await response.json().catch(() => null) : null
  return (setting =
    isRecord(read) && typeof read['url'] === 'string' ? indexAddress(read['url'], document.baseURI) : null)
}

const networkUntil = (signal: AbortSignal): Network => ({
  fetch: (url, init) => fetch(url, { ...init, signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]) }),
  wait: (ms) =>
    new Promise((resolve, reject) => {
      setTimeout(resolve, ms)
      signal.addEventListener('abort', () => reject(signal.reason as Error), { once: true })
    }),
  now: () => Date.now(),
  isOnline: () => navigator.onLine,
})

const byName = (packages: Iterable<PackageVersion>): PackageVersion[] =>
  [...packages].map(({ name, version }) => ({ name, version })).sort((a, b) => a.name.localeCompare(b.name))

export const packageInstaller: PackageInstaller = {
  async inspect(files) {
    const { lab } = readLab(files)
    if (lab === null) return null
    const [site, index] = await Promise.all([loadSitePackages('project'), indexOfSite()])
    return buildPackageReport(
      files,
      lab,
      site,
      index === undefined ? 'the package index' : index && new URL(index).host,
    )
  },

  async install(files, onProgress, signal) {
    const [{ install }, { IndexClient }, site, url] = await Promise.all([
      import('../../../../lab/packages/install/install.ts'),
      import('../../../../lab/packages/install/index-client.ts'),
      loadSitePackages('project'),
      indexOfSite(),
    ])
    const { lab } = readLab(files)
    if (lab === null) throw new Error(NO_LAB)
    if (url === undefined) throw new Error('You seem to be offline.')
    if (url === null) throw new Error('This site has no package index.')
    const index = new IndexClient(url, networkUntil(signal), onProgress)
    return install(files, lab, { site, index, keep: keepDownloaded, onProgress })
  },

  async add(files, name, requirements) {
    const { addRequirements } = await import('../../../../lab/scaffold/add-package.ts')
    const builtIn = indexBuiltInPackages(await loadSitePackages('project'))
    const { lab } = readLab(files)
    const service = lab ? servicesAndImages(lab).find((one) => one.name === name && hasProgram(one)) : undefined
    if (service === undefined) throw new Error(NO_LAB)
    return addRequirements(files, service, requirements, new Set(builtIn.keys()))
  },

  async available() {
    const site = await loadSitePackages('project')
    const builtIn = new Map([...indexBuiltInPackages(site), ...site.packages.map((one) => [one.name, one] as const)])
    return { builtIn: byName(builtIn.values()), downloaded: byName(site.downloaded ?? []) }
  },
}
