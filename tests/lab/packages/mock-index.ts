import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { unzipSync } from 'fflate'
import { normalisePackageName } from '../../../src/lab/packages/requirement.ts'
import { escapeHtml } from '../../../src/lib/escape-html.ts'

/** A file on the index, as `wheel` of tests/cli/wheels.ts returns it, and what the index says about it. */
export type Upload = readonly [filename: string, bytes: Uint8Array, listing?: Listing]

interface Listing {
  requiresPython?: string
  yanked?: string
  /** Replaces the true hash; '' for none. */
  sha256?: string
  size?: number
}

export interface MockIndex {
  /** The address of the Simple API. */
  url: string
  host: string
  uploads: Upload[]
  /** `html`: an index that knows only PEP 503. Otherwise, the Accept header decides. */
  format: 'json' | 'html'
  cors: boolean
  /** Whether METADATA is served beside each wheel (PEP 658). `announced`: listed, but missing. */
  metadata: boolean | 'announced'
  /** Error responses, one for each of the next requests. */
  errors: { status: number; retryAfter?: string }[]
  /** Each request so far, such as `GET /simple/greeter/`. */
  requests: string[]
  /** The requests that carried cookies, credentials or a referrer. */
  identified: string[]
  close(): Promise<void>
}

export const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')

const JSON_TYPE = 'application/vnd.pypi.simple.v1+json'

/**
 * Serves a package index on this machine. Tests may change its fields at any time. Source:
 * https://packaging.python.org/en/latest/specifications/simple-repository-api/
 */
export async function startIndex(uploads: readonly Upload[]): Promise<MockIndex> {
  const server = createServer((request, response) => respond(index, request, response)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`
  const index: MockIndex = {
    url: `http://${host}/simple/`,
    host,
    uploads: [...uploads],
    format: 'json',
    cors: true,
    metadata: true,
    errors: [],
    requests: [],
    identified: [],
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        server.closeAllConnections()
      }),
  }
  return index
}

function respond(index: MockIndex, { method, url = '', headers }: IncomingMessage, response: ServerResponse): void {
  index.requests.push(`${method} ${url}`)
  if (headers.cookie ?? headers.authorization ?? headers.referer) index.identified.push(url)
  const send = (status: number, type = 'text/plain', body: string | Uint8Array = '', more = {}): void => {
    const cors = { 'access-control-allow-origin': '*', 'access-control-expose-headers': 'Retry-After' }
    response.writeHead(status, { 'content-type': type, 'cache-control': 'no-store', ...(index.cors && cors), ...more })
    response.end(body)
  }
  if (method === 'OPTIONS') return send(405)
  const error = index.errors.shift()
  if (error) return send(error.status, 'text/plain', '', error.retryAfter ? { 'retry-after': error.retryAfter } : {})

  const project = /^\/simple\/([^/]+)\/$/.exec(url)?.[1]
  const files = index.uploads.filter(([filename]) => normalisePackageName(filename.replace(/-\d.*/, '')) === project)
  if (files.length > 0) {
    const listed = files.map((upload) => listingOf(upload, index))
    if (index.format === 'json' && headers.accept?.includes(JSON_TYPE))
      return send(200, JSON_TYPE, JSON.stringify({ meta: { 'api-version': '1.1' }, name: project, files: listed }))
    return send(
      200,
      'text/html; charset=utf-8',
      `<!DOCTYPE html><html><body>${listed.map(linkOf).join('<br>\n')}</body></html>`,
    )
  }
  const [, filename, beside] = /^\/files\/(.+?)(\.metadata)?$/.exec(url) ?? []
  const upload = index.uploads.find(([name]) => name === filename)
  const body = upload && (beside === undefined ? upload[1] : index.metadata === true && metadataOf(upload))
  if (body) send(200, 'application/octet-stream', body)
  else send(404)
}

const metadataOf = ([filename, bytes]: Upload): Uint8Array | undefined =>
  filename.endsWith('.whl') && bytes[0] === 0x50
    ? Object.values(unzipSync(bytes, { filter: ({ name }) => name.endsWith('.dist-info/METADATA') }))[0]
    : undefined

function listingOf(upload: Upload, index: MockIndex) {
  const [filename, bytes, listing = {}] = upload
  const hash = listing.sha256 ?? sha256(bytes)
  const metadata = index.metadata !== false && metadataOf(upload)
  return {
    filename,
    url: `../../files/${filename}`,
    hashes: hash === '' ? {} : { sha256: hash },
    size: listing.size ?? bytes.length,
    'requires-python': listing.requiresPython ?? null,
    yanked: listing.yanked ?? (false as const),
    'core-metadata': metadata ? { sha256: sha256(metadata) } : (false as const),
  }
}

function linkOf(file: ReturnType<typeof listingOf>): string {
  const attributes = Object.entries({
    href: `${file.url}${file.hashes.sha256 ? `#sha256=${file.hashes.sha256}` : ''}`,
    'data-requires-python': file['requires-python'],
    'data-yanked': file.yanked,
    'data-core-metadata': file['core-metadata'] && `sha256=${file['core-metadata'].sha256}`,
  }).flatMap(([name, value]) => (typeof value === 'string' ? [`${name}="${escapeHtml(value)}"`] : []))
  return `<a ${attributes.join(' ')}>${file.filename}</a>`
}
