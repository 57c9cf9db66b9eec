import fs from 'node:fs'
import http, { type IncomingMessage, type ServerResponse } from 'node:http'
import { text } from 'node:stream/consumers'
import { serve } from '../../../src/publish/site/serve.ts'

/** A page of the site's origin without any of the site's scripts. */
export const BLANK_PAGE = 'blank-page'

/** Stands before a site or a school, and can take it off the network or update it. */
export interface Front {
  url: string
  isOffline: boolean
  /** Each version has other names for all its scripts and styles, and lacks those of the others. */
  version: number
  close(): Promise<void>
}

/** `assets`: the folder of the page's scripts and styles. */
export async function openFront(origin: string, assets: string): Promise<Front> {
  const names = new Set(fs.readdirSync(assets).filter((name) => /\.(js|css)$/.test(name)))
  // A school adds the scripts of its course.
  const isAsset = (name: string): boolean => names.has(name) || /-[\da-f]{12}\.js$/.test(name)
  const renamed = (name: string): string =>
    isAsset(name) && front.version > 0 ? name.replace(/\.\w+$/, `.version${front.version}$&`) : name
  const updated = (source: string): string =>
    source
      .replaceAll(/(?<=["'`/])[\w.-]+\.(js|css)\b/g, renamed)
      .replace(/^(self\.page ?= ?\{"version":")/, `$1v${front.version}`)

  function forward(request: IncomingMessage, response: ServerResponse): void {
    const path = request.url!.replace(/\.version\d+(?=\.\w+$)/, '')
    const name = path.split('/').at(-1)!
    if (isAsset(name) && !request.url!.endsWith(renamed(name))) return void response.writeHead(404).end()
    const isChanged = front.version > 0 && (isAsset(name) || ['', 'index.html', 'service-worker.js'].includes(name))
    const headers = { ...request.headers }
    if (isChanged) for (const key of ['accept-encoding', 'if-none-match', 'if-modified-since']) delete headers[key]
    // Without an agent, no request meets a connection that the server is just closing.
    const onward = http.request(new URL(path, origin), { method: request.method, headers, agent: false }, (answer) => {
      if (isChanged) for (const key of ['content-length', 'etag', 'last-modified']) delete answer.headers[key]
      response.writeHead(answer.statusCode!, answer.headers)
      if (isChanged) void text(answer).then((source) => response.end(updated(source)))
      else answer.pipe(response)
    })
    request.pipe(onward.on('error', () => response.destroy()))
  }

  const server = await serve({
    root: [],
    port: 0,
    before(request, response) {
      if (front.isOffline) response.destroy()
      else if (request.url === `/${BLANK_PAGE}`) response.setHeader('content-type', 'text/html').end()
      else forward(request, response)
      return true
    },
  })
  const front: Front = { url: server.url, isOffline: false, version: 0, close: () => server.close() }
  return front
}
