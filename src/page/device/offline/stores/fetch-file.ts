import { decompressSiteFile } from '../../../../lib/decompress.ts'
import { verifyHash } from '../../../../lib/site-download.ts'
import { DOWNLOAD_MARKER } from './cache-format.ts'
import { whyNotFile } from './file-response.ts'
import type { NeededFile } from './needed-files.ts'

/** After this many milliseconds without a byte, the connection counts as lost. */
const STALLED_AFTER = 60_000

/** The host has responded, but not with the file. */
export class WrongFile extends Error {}

/**
 * Fetches a file past all caches, and verifies it: static hosts ignore the hash in an address. `report` gets the number
 * of bytes that have arrived.
 */
export async function fetchFile(
  url: string,
  { address, listed }: NeededFile,
  cancelled: AbortSignal,
  report: (bytes: number) => void,
): Promise<Response> {
  const name = address.split('?')[0]!
  const stalled = new AbortController()
  const wait = () => setTimeout(() => stalled.abort(), STALLED_AFTER)
  let timer = wait()
  try {
    const signal = AbortSignal.any([cancelled, stalled.signal])
    const response = await fetch(`${url}${url.includes('?') ? '&' : '?'}${DOWNLOAD_MARKER}`, {
      cache: 'no-store',
      signal,
    })
    const reason = whyNotFile(name, response)
    if (reason !== null) throw new WrongFile(`${name} is missing from the site (${reason})`)
    const chunks: Uint8Array<ArrayBuffer>[] = []
    const reader = response.body!.getReader()
    for (let read = await reader.read(), bytes = 0; !read.done; read = await reader.read()) {
      chunks.push(read.value)
      report((bytes += read.value.length))
      clearTimeout(timer)
      timer = wait()
    }
    const body = new Blob(chunks)
    if (listed && !(await isIntact(listed, body))) throw new WrongFile(`${name} arrived damaged`)
    return new Response(body, { headers: { 'content-type': response.headers.get('content-type') ?? '' } })
  } finally {
    clearTimeout(timer)
  }
}

async function isIntact(file: NonNullable<NeededFile['listed']>, body: Blob): Promise<boolean> {
  try {
    await verifyHash(file, await decompressSiteFile(file, body.stream()))
    return true
  } catch {
    return false
  }
}
