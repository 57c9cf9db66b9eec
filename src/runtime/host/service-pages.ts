import fs from 'node:fs'
import http, { type IncomingMessage, type OutgoingHttpHeaders, type ServerResponse } from 'node:http'
import type { Address } from './ports.ts'

/**
 * Local copies of the files that FastAPI's documentation pages fetch from a CDN: paths on this machine, by file name.
 */
export type LocalCdnFiles = Readonly<Record<string, string>>

/** The addresses in FastAPI's pages: https://fastapi.tiangolo.com/how-to/custom-docs-ui-assets/ */
const AT_CDN = /https:\/\/cdn\.jsdelivr\.net\/npm\/(?:swagger-ui-dist@[\w.-]+|redoc@[\w.-]+\/bundles)\/([\w.-]+)/g
const OWN = '/.faultline/'
const TYPES: Record<string, string> = { js: 'text/javascript; charset=utf-8', css: 'text/css; charset=utf-8' }
/** Headers that apply to one connection only (RFC 9110, 7.6.1), or that are wrong once the page has been changed. */
const DROPPED = ['connection', 'keep-alive', 'transfer-encoding']

/**
 * Serves each service under its own name on the control port, such as http://orders.localhost:4180. Responses pass
 * through unchanged, except for FastAPI's documentation pages: their scripts and styles come from here instead of a
 * CDN, so that they work offline. The lab's own ports are not affected. Returns true if the request was for a service.
 */
export function servicePages(addresses: () => readonly Address[], kept: LocalCdnFiles) {
  return (request: IncomingMessage, response: ServerResponse): boolean => {
    const name = /^([\w.-]+)\.localhost:\d+$/.exec(request.headers.host ?? '')?.[1]
    if (name === undefined) return false
    const file = request.url?.startsWith(OWN) ? placeOf(kept, request.url.slice(OWN.length)) : undefined
    const address = addresses().find(({ service }) => service === name)
    if (file !== undefined) sendFile(response, file)
    else if (address) passOn(request, response, address, kept)
    else
      say(
        response,
        404,
        `No service ${name} publishes a port; there are ${
          addresses()
            .map(({ service }) => service)
            .join(', ') || 'none'
        }.`,
      )
    return true
  }
}

const placeOf = (kept: LocalCdnFiles, name: string): string | undefined =>
  Object.hasOwn(kept, name) && fs.existsSync(kept[name]!) ? kept[name] : undefined

function passOn(
  request: IncomingMessage,
  response: ServerResponse,
  { service, port }: Address,
  kept: LocalCdnFiles,
): void {
  const { host, origin } = request.headers
  const there = {
    ...request.headers,
    host: `localhost:${port}`,
    'accept-encoding': 'identity',
    ...(origin === `http://${host}` ? { origin: `http://localhost:${port}` } : {}),
  }
  const asked = http.request(
    { host: '127.0.0.1', port, method: request.method, path: request.url, headers: there, agent: false },
    (answer) => {
      const headers: OutgoingHttpHeaders = { ...answer.headers }
      for (const header of DROPPED) delete headers[header]
      if (!/^text\/html\b/.test(answer.headers['content-type'] ?? ''))
        answer.pipe(response.writeHead(answer.statusCode!, headers))
      else void sendPage(answer, response, headers, kept).catch(() => response.destroy())
    },
  )
  asked.on('error', ({ message }) =>
    response.headersSent ? response.destroy() : say(response, 502, `${service} does not respond: ${message}`),
  )
  response.on('close', () => asked.destroy())
  request.pipe(asked)
}

async function sendPage(
  answer: IncomingMessage,
  response: ServerResponse,
  headers: OutgoingHttpHeaders,
  kept: LocalCdnFiles,
): Promise<void> {
  const page = Buffer.concat((await answer.toArray()) as Buffer[]).toString('latin1')
  const own = page.replaceAll(AT_CDN, (there, name: string) => (placeOf(kept, name) === undefined ? there : OWN + name))
  // A response to HEAD has no body, so its length stays as it is.
  if (page !== '') headers['content-length'] = own.length
  response.writeHead(answer.statusCode!, headers).end(own, 'latin1')
}

function sendFile(response: ServerResponse, file: string): void {
  response.writeHead(200, {
    'content-type': TYPES[file.split('.').at(-1)!]!,
    'x-content-type-options': 'nosniff',
    'cache-control': 'max-age=3600',
  })
  fs.createReadStream(file)
    .on('error', () => response.destroy())
    .pipe(response)
}

function say(response: ServerResponse, status: number, words: string): void {
  response
    .writeHead(status, {
      'content-type': 'text/plain; charset=utf-8',
      'x-content-type-options': 'nosniff',
      'cache-control': 'no-store',
    })
    .end(`${words}\n`)
}
