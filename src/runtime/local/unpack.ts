import { XzReadableStream } from 'xz-decompress'
import { releaseDecoder } from '../../lib/decompress.ts'
import type { ImageManifest } from '../../process/image.ts'
import { lengthBeforePages, SNAPSHOT_HEADER_BYTES } from '../../process/memory-image.ts'
import { swapNearPointers } from '../../process/pointer-compression.ts'

type Take = (name: string, bytes: Uint8Array<ArrayBuffer>) => void

/**
 * Unpacks an image's packed files while they arrive, and passes on each one as soon as it is complete. `begin`: called
 * with the snapshot as soon as only its pages are missing.
 */
export async function unpack(
  packed: ReadableStream<Uint8Array>,
  manifest: ImageManifest,
  take: Take,
  begin: Take = () => {},
): Promise<void> {
  const files = [...manifest.files, ...manifest.libs, ...(manifest.snapshot ? [manifest.snapshot] : [])]
  const sizes = new Map(files.map((file) => [file.name ?? file.path, file.size]))
  const reader = new XzReadableStream(packed).getReader()
  let chunk = new Uint8Array()
  for (const name of manifest.first!.parts) {
    const bytes = new Uint8Array(sizes.get(name)!)
    const isSnapshot = name === manifest.snapshot?.name
    for (let at = 0; at < bytes.length;) {
      if (chunk.length === 0) {
        const { value, done } = await reader.read()
        if (done) throw new Error('The sandbox download was incomplete. Reload the page to fetch it again.')
        chunk = value as Uint8Array<ArrayBuffer>
      }
      const part = chunk.subarray(0, bytes.length - at)
      bytes.set(part, at)
      if (isSnapshot && hasBegun(bytes, at + part.length)) {
        if (!hasBegun(bytes, at)) begin(name, bytes)
        // Done while the rest arrives, so that nobody waits for it afterwards.
        swapNearPointers(bytes, at, at + part.length)
      }
      at += part.length
      chunk = chunk.subarray(part.length)
    }
    take(name, bytes)
  }
  while (!(await reader.read()).done) {
    /* the end of the packed stream */
  }
  releaseDecoder(XzReadableStream)
}

/** Whether the first `length` bytes of a snapshot contain everything but its pages. */
const hasBegun = (snapshot: Uint8Array, length: number): boolean =>
  length >= SNAPSHOT_HEADER_BYTES && length >= lengthBeforePages(snapshot)
