import { tabManifest } from '../../lib/site-download.ts'
import type { SiteFile } from '../../lib/site-file.ts'
import { listPieces } from '../../process/archive-pieces.ts'
import { LAZY_ARCHIVES, MORE_FILE, type ImageFile, type ImageManifest } from '../../process/image.ts'
import { download, get } from '../local/assets.ts'
import { downloadImage } from '../local/download-image.ts'
import type { FileSource } from './files.ts'

const PACKAGES = 'site.zip'
/** Without a snapshot, Pyodide's loader reads this file from the disk, so a container gets it whole. */
const STDLIB = 'stdlib.zip'
const NOT_FOR_START: readonly string[] = [...LAZY_ARCHIVES, MORE_FILE]

/** [W14] Divides the sandbox's files into those that start Python, and those that wait until a lab needs them. */
function divideFiles({ files, optional }: ImageManifest): { first: ImageFile[]; later: ImageFile[] } {
  const pieces = listPieces(files.find(({ path }) => path === PACKAGES)!)
  const whole = files.filter(({ path }) => path !== PACKAGES)
  const isLater = ({ path }: ImageFile): boolean => NOT_FOR_START.includes(path)
  return {
    first: [...whole.filter((file) => !isLater(file)), ...pieces.filter(({ isCommon }) => isCommon)],
    later: [...whole.filter(isLater), ...pieces.filter(({ isCommon }) => !isCommon), ...optional],
  }
}

/** [W8] The host's package on the site at `base`: its programs in host/, and the sandbox image that the page uses too. */
export function siteFiles(base: URL): FileSource {
  const [host, sandbox] = [new URL('host/', base).href, new URL('sandbox/', base).href]
  const readManifest = () => tabManifest<ImageManifest>(sandbox, get)
  return {
    async hostFiles() {
      const programs = (await (await get(`${host}files.json`, { cache: 'no-cache' })).json()) as SiteFile[]
      const manifest = await readManifest()
      const [texts, image] = await Promise.all([
        Promise.all(programs.map(async (file) => [file.path, await (await download(host, file)).text()] as const)),
        downloadImage(sandbox, { ...manifest, files: divideFiles(manifest).first }),
      ])
      const files = manifest.files.map((file) => (file.path === STDLIB ? { ...file, pieces: undefined } : file))
      return {
        ...Object.fromEntries(texts),
        ...Object.fromEntries([...image].map(([path, bytes]) => [`sandbox/${path}`, bytes])),
        'sandbox/manifest.json': JSON.stringify({ ...manifest, files }),
      }
    },
    async sandboxFile(path) {
      const file = divideFiles(await readManifest()).later.find((one) => one.path === path)
      if (!file) throw new Error(`The WebContainer has lost ${path}, or a part of it.`)
      return new Uint8Array(await (await download(sandbox, file)).arrayBuffer())
    },
  }
}
