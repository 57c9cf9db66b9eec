/** What a container reports about itself. */
export interface ContainerFacts {
  /** The version of its Node.js. */
  node: string
  hasJspi: boolean
}

export const PROBE_FILE = 'probe.cjs'
export const PROBE_PORT = 4179

/**
 * [W9] A server with a single page, which sends the container's facts to the window that frames it. If that works, the
 * browser lets the page reach the container, and the large download is worth making.
 */
export const PROBE = `
const facts = { faultline: 'probe', node: process.versions.node, hasJspi: 'Suspending' in WebAssembly }
const headers = {
  'content-type': 'text/html; charset=utf-8',
  'cache-control': 'no-store',
  'cross-origin-embedder-policy': 'require-corp',
  'cross-origin-resource-policy': 'cross-origin',
}
const page = '<!doctype html><script>parent.postMessage(' + JSON.stringify(facts) + ', "*")</script>'
require('node:http')
  .createServer((request, response) => {
    response.writeHead(200, headers)
    response.end(page)
  })
  .listen(${PROBE_PORT}, '127.0.0.1')
`
