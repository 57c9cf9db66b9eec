import { tabManifest } from '../../lib/site-download.ts'
import type { SiteFile } from '../../lib/site-file.ts'
import type { ImageManifest } from '../../process/image.ts'
import { download, get } from '../local/assets.ts'
import { downloadImage } from '../local/download-image.ts'
import type { HostFiles } from './project.ts'

/** The Node project for every WebContainer: it runs the host, which receives each lab from the page. */
export const PAGE_PROJECT = {
  'package.json': '{"name": "lab", "private": true, "scripts": {"start": "faultline-host ."}}',
}

/**
 * [W8] Downloads the host's package from the site at `base`: its programs from host/, and the sandbox image that the
 * page uses too. A host reads only its own disk, so it gets the optional files up front, unless the site lacks them.
 */
export async function downloadHostFiles(base: URL): Promise<HostFiles> {
  const [host, sandbox] = [new URL('host/', base).href, new URL('sandbox/', base).href]
  const programs = (await (await get(`${host}files.json`)).json()) as SiteFile[]
  const manifest = await tabManifest<ImageManifest>(sandbox, get)
  const optional = manifest.optional.filter(({ leftOut }) => leftOut === undefined)
  const [texts, image, more] = await Promise.all([
    Promise.all(programs.map(async (file) => [file.path, await (await download(host, file)).text()] as const)),
    downloadImage(sandbox, manifest),
    Promise.all(
      optional.map(
        async (file) => [file.path, new Uint8Array(await (await download(sandbox, file)).arrayBuffer())] as const,
      ),
    ),
  ])
  return {
    ...Object.fromEntries(texts),
    ...Object.fromEntries([...image, ...more].map(([path, bytes]) => [`sandbox/${path}`, bytes])),
    'sandbox/manifest.json': JSON.stringify(manifest),
  }
}
