import { machineFailure } from '../../src/contract/machine-failure.ts'
import { ArchivePieces, type Archive } from '../../src/process/archive-pieces.ts'
import type { SandboxImage } from '../../src/process/image.ts'
import { splitArchive } from '../../src/publish/site/split-archive.ts'

/**
 * Gives an image its archives as a site does: the common pieces at once, and the others on request. Returns the list of
 * requests, which grows.
 */
export function withholdPieces(image: SandboxImage, { neverArrive = false, fails = false } = {}): string[] {
  const split = Object.entries({ 'site.zip': image.site, 'stdlib.zip': image.stdlib }).map(
    ([path, zip]) => [path, splitArchive(path, zip as Uint8Array)] as const,
  )
  const byPath = new Map(split.flatMap(([, all]) => all.map((one) => [one.piece.path, one] as const)))
  const files = image.manifest.files.map((file) => ({
    ...file,
    pieces: split.find(([path]) => path === file.path)?.[1].map(({ piece }) => piece),
  }))
  const arrivals = new Map<string, PromiseWithResolvers<Archive>>()
  const requested: string[] = []
  const pieces = new ArchivePieces(
    { files },
    {
      receive(path) {
        const { piece, bytes } = byPath.get(path)!
        if (piece.isCommon && !neverArrive) return Promise.resolve(bytes)
        arrivals.set(path, Promise.withResolvers())
        return arrivals.get(path)!.promise
      },
      request(path) {
        requested.push(path)
        if (neverArrive) return
        const { resolve, reject } = arrivals.get(path)!
        setImmediate(() => (fails ? reject(machineFailure('no connection')) : resolve(byPath.get(path)!.bytes)))
      },
    },
  )
  Object.assign(image, { pieces, site: pieces.open('site.zip'), stdlib: pieces.open('stdlib.zip') })
  return requested
}
