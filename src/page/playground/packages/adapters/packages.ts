import ofBuild from 'virtual:packages'
import type { Files } from '../../../../contract/files.ts'
import type { Lab } from '../../../../contract/lab.ts'
import type { PackUse } from '../../../../contract/packs.ts'
import { withSitePackages, type Site } from '../../../../lab/packages/site.ts'
import { decompressSiteFile } from '../../../../lib/decompress.ts'
import { fetchOk, retryUnlessUpdated, tabManifest, verifyHash } from '../../../../lib/site-download.ts'
import { nameInSite } from '../../../../lib/site-file.ts'
import type { ImageManifest } from '../../../../process/image.ts'
import { isPageOutdated } from '../../../shared/page-version.ts'

let packages = ofBuild

/** The site of `faultline author` gains packages while the page is open. */
export const replaceSitePackages = (list: typeof ofBuild): void => void (packages = list)

/** The packages of this site. Each is fetched for the first lab that uses it. */
const fetched = new Map<string, Promise<Uint8Array>>()

/** [K20] The page's own code lists these files, so they can only differ if the page is outdated. */
async function download(key: string): Promise<Uint8Array> {
  const { archiveSha256, compressed } = packages.find((one) => one.key === key)!
  const file = { path: `packages/${key}.zip`, sha256: archiveSha256, ...compressed }
  const address = new URL(nameInSite(file), document.baseURI).href
  const content = await retryUnlessUpdated(async (init) => {
    const response = await fetchOk(address, init)
    return verifyHash(
      file,
      await (compressed ? decompressSiteFile({ ...file, ...compressed }, response.body!) : response.blob()),
    )
  }, isPageOutdated)
  return new Uint8Array(await content.arrayBuffer())
}

function archive(key: string): Promise<Uint8Array> {
  const known = fetched.get(key) ?? download(key)
  fetched.set(key, known)
  known.catch(() => fetched.delete(key))
  return known
}

/** The packages that the page has for a lesson or for a project. */
export async function loadSitePackages(use: PackUse): Promise<Site> {
  const [image, { default: extras }, downloads] = await Promise.all([
    tabManifest<ImageManifest>(new URL('sandbox/', document.baseURI).href),
    import('virtual:package-extras'),
    use === 'project' ? import('./downloaded-packages.ts') : null,
  ])
  const here = image.packages.map((one) => ({ ...one, requires: extras[one.name] ?? [] }))
  if (downloads === null) return { here, packages, get: archive }
  return {
    here,
    packages,
    downloaded: await downloads.listDownloaded(),
    get: (key) => (packages.some((one) => one.key === key) ? archive(key) : downloads.downloadedArchive(key)),
  }
}

export const withPackages = async (files: Files, lab: Lab, use: PackUse): Promise<Lab> =>
  withSitePackages(files, lab, await loadSitePackages(use), use)
