import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import http from 'node:http'
import https from 'node:https'
import type { AddressInfo } from 'node:net'
import type { Duplex } from 'node:stream'
import { MockGitHub } from '../page/playground/import/mock-github.ts'
import { test as base } from './test.ts'

const HOSTS = ['api.github.com:443', 'raw.githubusercontent.com:443']
const pem = (name: string) => readFileSync(new URL(`../process/certificates/${name}`, import.meta.url))

/**
 * Puts a mock in GitHub's place, behind a proxy that leads nowhere else. The browser sends real requests to the real
 * names, so it enforces CORS and the page's content security policy. Playwright's `route` would add CORS headers itself.
 */
export const test = base.extend<{ github: MockGitHub }>({
  // Playwright reads a fixture's dependencies from this pattern.
  // oxlint-disable-next-line no-empty-pattern
  github: ({}, use) => use(new MockGitHub()),
  ignoreHTTPSErrors: true,
  proxy: async ({ github }, use) => {
    const server = https.createServer({ key: pem('web.key'), cert: pem('web.pem') }, async (request, response) => {
      const { method = 'GET', url, headers } = request
      const made = await github.respond(
        new Request(`https://${headers.host}${url}`, { method, headers: { accept: headers.accept ?? '' } }),
      )
      response.writeHead(made.status, Object.fromEntries(made.headers)).end(Buffer.from(await made.arrayBuffer()))
    })
    const sockets = new Set<Duplex>()
    const proxy = http.createServer((_request, response) => response.writeHead(502).end())
    proxy.on('connect', ({ url = '' }, socket) => {
      sockets.add(socket.on('error', () => {}))
      if (!HOSTS.includes(url)) return void socket.end('HTTP/1.1 502 Bad Gateway\r\n\r\n')
      socket.write('HTTP/1.1 200 OK\r\n\r\n')
      server.emit('connection', socket)
    })
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    await use({ server: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`, bypass: 'localhost' })
    for (const socket of sockets) socket.destroy()
    proxy.close().closeAllConnections()
  },
})
