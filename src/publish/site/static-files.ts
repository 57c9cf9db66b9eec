import fs from 'node:fs'
import type { IncomingMessage, RequestListener } from 'node:http'
import path from 'node:path'
import { getRequestListener, type HttpBindings } from '@hono/node-server'
import { serveStatic } from '@hono/node-server/serve-static'
import { Hono, type Context } from 'hono'
import { etag } from 'hono/etag'

/**
 * Larger files are sent uncompressed to a browser on this machine, because unpacking would take longer than copying.
 */
const WORTH_PACKING_FOR_NEAR = 4 * 1024 * 1024

/** A proxy on this machine speaks for browsers elsewhere. */
const isNear = (request: IncomingMessage): boolean =>
  !('x-forwarded-for' in request.headers) && /^(::1|(::ffff:)?127\.)/.test(request.socket.remoteAddress ?? '')

/** Returns a listener that responds with the file that a request names, from the first of `roots` that has it. */
export function staticFiles(roots: readonly string[], base = '/'): RequestListener {
  const app = new Hono<{ Bindings: HttpBindings }>()
    .get('*', etag(), async (c, next) => {
      const [pathname = '/'] = (c.env.incoming.url ?? '/').split('?')
      if (`${pathname}/` === base) return c.redirect(base, 301)
      const file = pathname.startsWith(base)
        ? roots.map((root) => resolveStaticFile(root, pathname.slice(base.length))).find((found) => found !== null)
        : undefined
      if (file === undefined) return c.text('There is no such file.\n', 404)
      const precompressed = !isNear(c.env.incoming) || fs.statSync(file).size <= WORTH_PACKING_FOR_NEAR
      return serveStatic({ path: file, precompressed, onFound: (sent) => addHeaders(c, file, sent) })(c, next)
    })
    .all('*', (c) => c.text('Only GET and HEAD are supported here.\n', 405, { allow: 'GET, HEAD' }))
  const listener = getRequestListener(app.fetch, { overrideGlobalObjects: false })
  return (request, response) => void listener(request, response.setHeader('x-content-type-options', 'nosniff'))
}

/** Returns the file for a path, or null. Paths cannot lead outside `root`. */
export function resolveStaticFile(root: string, relative: string): string | null {
  try {
    const name = decodeURIComponent(relative).replace(/(^|\/)$/, '$1index.html')
    if (/\\|(^|\/)\.\.?(\/|$)/.test(name)) return null
    const file = path.join(root, name)
    return fs.statSync(file).isFile() ? file : null
  } catch {
    // The file is missing, or its name is wrongly encoded or too long.
    return null
  }
}

/** `sent` is the file itself, or its compressed variant. */
function addHeaders(c: Context, file: string, sent: string): void {
  const { size, mtimeMs } = fs.statSync(sent)
  c.header('etag', `"${size.toString(36)}-${Math.round(mtimeMs).toString(36)}${sent.slice(file.length)}"`)
  c.header('vary', 'accept-encoding')
  // Files in assets/ have a hash of their content in their name. Those of the sandbox are requested with a hash as ?v=.
  const named = /[\\/]assets[\\/]/.test(file) || /\?v=[0-9a-f]{12}/.test(c.req.url)
  c.header('cache-control', named ? 'public, max-age=31536000, immutable' : 'no-cache')
  for (const [name, value] of isolationOf(file)) c.header(name, value)
}

/**
 * Returns the headers for cross-origin isolation for the files that need them: the page isolated.html, and the scripts
 * of its workers, which such a page accepts only with the same policy. Elsewhere, these headers would forbid things
 * that a site may need (docs/teaching/DEPLOY.md).
 */
function isolationOf(file: string): [string, string][] {
  const embedder: [string, string] = ['cross-origin-embedder-policy', 'credentialless']
  if (path.basename(file) === 'isolated.html') return [['cross-origin-opener-policy', 'same-origin'], embedder]
  return /[\\/]assets[\\/].*\.m?js$/.test(file) ? [embedder] : []
}
