import type { BootProgress } from '../../contract/runtime.ts'
import { decompressSiteFile } from '../../lib/decompress.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { isManifestOutdated, retryUnlessUpdated, tabManifest, verifyHash } from '../../lib/site-download.ts'
import { buildVersionedUrl, leftOutMessage } from '../../lib/site-file.ts'
import { MORE_FILE, type ImageFile, type ImageManifest, type PackedFiles } from '../../process/image.ts'
import { Download } from './download.ts'
import { FirstFiles, type Part } from './first-files.ts'
import { PieceDownloads } from './piece-downloads.ts'
import { loadCachedSnapshot } from './snapshot-cache.ts'
import { StoredFiles } from './stored-files.ts'

/** All files for the frame's worker. They are Blobs, so that sending them copies nothing on the page's thread. */
export interface SandboxAssets {
  worker: Promise<string>
  manifest: Promise<ImageManifest>
  first: Promise<FirstFiles>
  /** The memory image for programs that need more, such as pytest. It is fetched on the first call and kept. */
  more(): Promise<Part[]>
  pieces: Promise<PieceDownloads>
  /** A file that few labs need, by its path. A failed download is repeated on the next call. */
  rare(path: string): Promise<Part>
}

/** Downloads the sandbox image from `base`. */
export function downloadAssets(base: string, onProgress: (progress: BootProgress) => void): SandboxAssets {
  const worker = get(`${base}worker.js`, { cache: 'no-cache' }).then((response) => response.text())
  const manifest = tabManifest<ImageManifest>(base, get)
  const stored = new StoredFiles(base, manifest)
  const first = manifest.then((known) => {
    const packed = known.first
    return new FirstFiles(known, {
      stored,
      ownSnapshot: loadCachedSnapshot(known),
      download: (files) => fetchAll(base, files, onProgress),
      downloadPacked: packed && (() => downloadPacked(base, packed, onProgress)),
    })
  })
  /** [K50] `isUsual`: every lab or check needs the file, so it is hashed only to be stored. */
  const obtain = async (file: ImageFile, isUsual = false): Promise<Blob> => {
    const found = await stored.find(file)
    if (found) {
      // [K5] The page follows its resources to learn what labs need offline, and this one is not requested.
      performance.mark(base + buildVersionedUrl(file))
      return found
    }
    const content = await (isUsual ? fetchAll(base, [file], () => {})[0]!.blob : download(base, file))
    return (await stored.add(file, async () => (isUsual ? verifyHash(file, content) : content))) ?? content
  }
  const pieces = manifest.then((known) => new PieceDownloads(known, (piece) => obtain(piece, piece.isCommon)))
  // Errors are reported to those who await a part. Without this line, the failure of a part that nobody awaits would be
  // an unhandled rejection.
  for (const part of [worker, manifest, first, pieces]) part.catch(() => {})
  let more: Promise<Part[]> | null = null
  const rare = new Map<string, Promise<Part>>()
  return {
    worker,
    manifest,
    first,
    pieces,
    more: () =>
      (more ??= manifest.then(({ files }) =>
        files.filter(({ path }) => path === MORE_FILE).map((file) => ({ name: file.path, blob: obtain(file, true) })),
      )),
    rare(path) {
      const fetched =
        rare.get(path) ??
        manifest
          .then(async (known) => {
            const file = [...known.files, ...known.optional].find((file) => file.path === path)
            if (!file) throw new Error(`This site's sandbox has no ${path}.`)
            return { name: path, blob: Promise.resolve(await obtain(file)) }
          })
          .catch((error: unknown) => {
            rare.delete(path)
            throw error
          })
      rare.set(path, fetched)
      return fetched
    },
  }
}

function downloadPacked(base: string, packed: PackedFiles, onProgress: (progress: BootProgress) => void): Download {
  const { size } = packed
  let loaded = 0
  return new Download(
    get(base + buildVersionedUrl(packed)).then((response) => response.body!),
    (bytes) => {
      onProgress({ phase: 'download', loaded: Math.min((loaded += bytes), size), total: size })
    },
  )
}

/**
 * Downloads files that every start needs. Hashing their 150 MB would delay it, so the runtime confirms instead that the
 * site has not changed while they arrived.
 */
function fetchAll(base: string, files: ImageFile[], onProgress: (progress: BootProgress) => void): Part[] {
  const total = files.reduce((sum, file) => sum + (file.xz ?? file.gz ?? file.size), 0)
  let loaded = 0
  const report = (bytes: number): void => {
    loaded += bytes
    onProgress({ phase: 'download', loaded: Math.min(loaded, total), total })
  }
  return files.map((file) => {
    const blob = retryUnlessUpdated(
      (init) => fetchContent(base, file, report, init),
      () => isManifestOutdated(base),
    )
    blob.catch(() => {})
    return { name: file.name ?? file.path, blob }
  })
}

export async function get(url: string, init?: RequestInit): Promise<Response> {
  let response: Response
  try {
    response = await fetch(url, init)
  } catch (error) {
    throw new Error(
      `The lab needs a file that is not stored for offline use and could not be downloaded (${url.split('?')[0]}: ${getErrorMessage(error)}). Check the connection and try again.`,
    )
  }
  if (!response.ok) throw new Error(`The sandbox could not be downloaded: ${url} returned ${response.status}.`)
  return response
}

/** [K20] Downloads one file of the image, and verifies its hash. */
export async function download(base: string, file: ImageFile): Promise<Blob> {
  if (file.leftOut !== undefined) throw new Error(leftOutMessage(file.leftOut))
  return retryUnlessUpdated(
    async (init) => verifyHash(file, await fetchContent(base, file, () => {}, init)),
    () => isManifestOutdated(base),
  )
}

/** Fetches a file, and decompresses it if the build has compressed it. */
async function fetchContent(
  base: string,
  file: ImageFile,
  report: (bytes: number) => void,
  init: RequestInit | undefined,
): Promise<Blob> {
  const response = await get(base + buildVersionedUrl(file), init)
  if (file.gz === undefined && file.xz === undefined) {
    // The data goes directly from the network to the blob, without passing through this thread.
    const blob = await response.blob()
    report(file.size)
    return blob
  }
  const counted = response.body!.pipeThrough(
    new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>({
      transform(chunk, controller) {
        report(chunk.byteLength)
        controller.enqueue(chunk)
      },
    }),
  )
  return decompressSiteFile(file, counted)
}
