import { paceStream } from '../../lib/decompress.ts'
import type { ImageFile, ImageManifest } from '../../process/image.ts'
import { download } from './assets.ts'
import { unpack } from './unpack.ts'

/** Downloads a site's sandbox image without its optional files, for a host elsewhere. Returns the files by path. */
export async function downloadImage(base: string, manifest: ImageManifest): Promise<Map<string, Uint8Array>> {
  const { first, files, libs, snapshot } = manifest
  const byName = new Map([...files, ...libs, ...(snapshot ? [snapshot] : [])].map((one) => [one.name ?? one.path, one]))
  const image = new Map<string, Uint8Array>()
  const single = [...byName]
    .filter(([name]) => !first?.parts.includes(name))
    .map(async ([, file]) => image.set(file.path, await downloadWhole(base, file)))
  // The hash of the packed file covers all its parts.
  const packed =
    first &&
    download(base, first).then((blob) =>
      unpack(paceStream(blob.stream()), manifest, (name, bytes) => image.set(byName.get(name)!.path, bytes)),
    )
  await Promise.all([...single, packed])
  return image
}

/** Puts a file together if the site has it in pieces. */
async function downloadWhole(base: string, file: ImageFile): Promise<Uint8Array> {
  const read = async (one: ImageFile): Promise<Uint8Array> =>
    new Uint8Array(await (await download(base, one)).arrayBuffer())
  if (!file.pieces) return read(file)
  const whole = new Uint8Array(file.size)
  await Promise.all(
    file.pieces.map(async (piece) => {
      const bytes = await read(piece)
      let at = 0
      for (const [from, to] of piece.ranges) whole.set(bytes.subarray(at, (at += to - from)), from)
    }),
  )
  return whole
}
