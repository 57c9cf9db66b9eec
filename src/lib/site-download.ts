import { sha256 } from '@noble/hashes/sha2.js'
import { toHex } from './bytes.ts'
import { damagedError } from './decompress.ts'
import type { SiteFile } from './site-file.ts'
import { fetchUncachedText, reportUpdate } from './site-update.ts'

/** The manifest of each folder, as this tab first saw it. */
const manifests = new Map<string, Promise<unknown>>()

export async function fetchOk(address: string, init?: RequestInit): Promise<Response> {
  // oxlint-disable-next-line no-restricted-globals -- only the page calls this, never a world
  const response = await fetch(address, init)
  if (!response.ok) throw new Error(`${address} answered ${response.status}`)
  return response
}

/** [K20] Returns the manifest in a folder of the site. A tab fetches it once, and keeps to that version. */
export function tabManifest<Manifest>(folder: string, get = fetchOk): Promise<Manifest> {
  let manifest = manifests.get(folder)
  if (manifest === undefined) {
    // On a host that lets browsers cache it, a reload would otherwise get the old version again.
    manifest = get(`${folder}manifest.json`, { cache: 'no-cache' }).then((response) => response.json())
    manifests.set(folder, manifest)
    manifest.catch(() => manifests.delete(folder))
  }
  return manifest as Promise<Manifest>
}

/** Whether the site now has another manifest in this folder than the tab. False if that cannot be told. */
export async function isManifestOutdated(folder: string): Promise<boolean> {
  try {
    const own = await manifests.get(folder)
    const current = own === undefined ? null : await fetchUncachedText(`${folder}manifest.json`)
    return current !== null && JSON.stringify(JSON.parse(current)) !== JSON.stringify(own)
  } catch {
    return false
  }
}

/**
 * Runs a download. If it fails because the site was updated, the page asks for a reload. Otherwise it is retried once,
 * bypassing the caches, which may have stored the wrong bytes during a deployment.
 */
export async function retryUnlessUpdated<T>(
  download: (init?: RequestInit) => Promise<T>,
  isOutdated: () => Promise<boolean>,
): Promise<T> {
  try {
    return await download()
  } catch {
    if (await isOutdated()) throw reportUpdate()
    return download({ cache: 'reload' })
  }
}

/** Returns the content if it has the file's hash. Static hosts ignore the hash in an address, so only this can tell. */
export async function verifyHash(file: Pick<SiteFile, 'path' | 'sha256'>, content: Blob): Promise<Blob> {
  if (toHex(await sha256Of(content)) !== file.sha256) throw damagedError(file)
  return content
}

/** How many bytes are hashed at a time in JavaScript. That takes about ten milliseconds. */
const SLICE = 1024 * 1024

async function sha256Of(content: Blob): Promise<Uint8Array> {
  // A page that is served over plain HTTP has no crypto.subtle.
  if (crypto.subtle !== undefined) {
    const bytes = await content.arrayBuffer()
    const digest = crypto.subtle.digest('SHA-256', bytes)
    // `digest` has its own copy. This frees ours at once, and not at the next garbage collection.
    bytes.transfer?.(0)
    return new Uint8Array(await digest)
  }
  const hash = sha256.create()
  for (let at = 0; at < content.size; at += SLICE)
    hash.update(new Uint8Array(await content.slice(at, at + SLICE).arrayBuffer()))
  return hash.digest()
}
