import packages from 'virtual:packages'
import type { Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import type { PackUse } from '../../contract/packs.ts'
import { withSitePackages, type Site } from '../../lab/packages/site.ts'
import type { ImageManifest } from '../../process/image.ts'

/** The packages of this site. Each is fetched for the first lab that uses it. */
const fetched = new Map<string, Promise<Uint8Array>>()
let here: Promise<Site['here']> | null = null

async function get(path: string): Promise<Response> {
  const response = await fetch(new URL(path, document.baseURI))
  if (!response.ok) throw new Error(`${path} answered ${response.status}`)
  return response
}

function archive(key: string): Promise<Uint8Array> {
  const known =
    fetched.get(key) ??
    get(`packages/${key}.zip`).then(async (response) => new Uint8Array(await response.arrayBuffer()))
  fetched.set(key, known)
  known.catch(() => fetched.delete(key))
  return known
}

/** The packages that the page has for a lesson or for a project. */
export async function siteFor(use: PackUse): Promise<Site> {
  here ??= get('sandbox/manifest.json').then(async (response) => ((await response.json()) as ImageManifest).packages)
  here.catch(() => {
    here = null
  })
  if (use === 'lesson') return { here: await here, packages, get: archive }
  const [builtIn, { default: extras }, { downloadedArchive, listDownloaded }] = await Promise.all([
    here,
    import('virtual:package-extras'),
    import('./downloaded-packages.ts'),
  ])
  return {
    here: builtIn.map((one) => ({ ...one, requires: extras[one.name] ?? [] })),
    packages,
    downloaded: await listDownloaded(),
    get: (key) => (packages.some((one) => one.key === key) ? archive(key) : downloadedArchive(key)),
  }
}

export const withPackages = async (files: Files, lab: Lab, use: PackUse): Promise<Lab> =>
  withSitePackages(files, lab, await siteFor(use), use)
