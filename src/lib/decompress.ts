import { nextTask } from './next-task.ts'
import type { SiteFile } from './site-file.ts'

type Bytes = Uint8Array<ArrayBuffer>

const GZIP_MAGIC = [0x1f, 0x8b]
/** How many bytes of xz are decoded at a time. That takes a few milliseconds. */
const SLICE = 32 * 1024

/** Returns the content of a site's file, given the body of its response. It is decompressed while it arrives. */
export async function decompressSiteFile(file: SiteFile, body: ReadableStream<Bytes>): Promise<Blob> {
  const decode = file.xz !== undefined ? unxz : file.gz !== undefined ? gunzipBody : collected
  const content = await decode(body).catch(() => null)
  if (content?.size === file.size) return content
  throw damagedError(file)
}

export const damagedError = ({ path }: Pick<SiteFile, 'path'>): Error =>
  new Error(`${path} arrived incomplete or damaged. Check your connection, and reload the page.`)

const collected = (stream: ReadableStream<Bytes>): Promise<Blob> => new Response(stream).blob()

/** Some hosts send a .gz with Content-Encoding, and then the browser has decompressed it. Its first bytes tell. */
export async function gunzipBody(body: ReadableStream<Bytes>): Promise<Blob> {
  const [probe, whole] = body.tee()
  const reader = probe.getReader()
  const head: number[] = []
  while (head.length < GZIP_MAGIC.length) {
    const { value } = await reader.read()
    if (value === undefined) break
    head.push(...value.subarray(0, GZIP_MAGIC.length))
  }
  reader.cancel().catch(() => {})
  const isGzip = GZIP_MAGIC.every((byte, i) => head[i] === byte)
  return collected(isGzip ? whole.pipeThrough(new DecompressionStream('gzip')) : whole)
}

async function unxz(body: ReadableStream<Bytes>): Promise<Blob> {
  const { XzReadableStream } = await import('xz-decompress')
  return collected(new XzReadableStream(paceStream(body)) as ReadableStream<Bytes>).finally(() =>
    releaseDecoder(XzReadableStream),
  )
}

/** Releases the xz decoder, which would otherwise keep its dictionary of up to 64 MB. A later stream makes a new one. */
export function releaseDecoder(XzReadableStream: object): void {
  Object.assign(XzReadableStream, { _moduleInstance: undefined, _moduleInstancePromise: undefined })
}

/** Passes a stream on in slices, each in a task of its own, so that decoding it does not freeze the page. */
export function paceStream(stream: ReadableStream<Bytes>): ReadableStream<Bytes> {
  const reader = stream.getReader()
  let rest = new Uint8Array()
  return new ReadableStream({
    async pull(controller) {
      await nextTask()
      while (rest.length === 0) {
        const { value, done } = await reader.read()
        if (done) return controller.close()
        rest = value
      }
      controller.enqueue(rest.subarray(0, SLICE))
      rest = rest.subarray(SLICE)
    },
    cancel: (reason) => reader.cancel(reason),
  })
}
