import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'

const SOURCES = new URL('../../../src/', import.meta.url)
const SERVICE = 'https://service.invalid'

/**
 * Starts a container as the page does, with the real package, and prints the address that the page fetches and the one
 * that the package frames. Nothing is sent. The package can be configured only once, so each case needs a process.
 */
const program = (meta: object, coep: string): string => `
const storage = { getItem: () => null }
const globals = {
  WEBCONTAINER_API_IFRAME_URL: '${SERVICE}',
  window: globalThis,
  crossOriginIsolated: true,
  location: new URL('https://course.invalid/isolated.html'),
  navigator: { serviceWorker: {} },
  localStorage: storage,
  sessionStorage: storage,
  addEventListener() {},
  async fetch(address) {
    if (address !== location.href) console.log(address)
    return { headers: new Map([['cross-origin-embedder-policy', '${coep}']]) }
  },
  document: {
    querySelector: (selector) => ({ content: ${JSON.stringify(meta)}[/webcontainer-(.*)"/.exec(selector)[1]] }),
    createElement: () => ({ style: {}, setAttribute() {} }),
    body: { insertBefore: (frame) => process.stdout.write(frame.src, () => process.exit()) },
  },
}
for (const [name, value] of Object.entries(globals)) Object.defineProperty(globalThis, name, { value })
const { account, settings } = await import('${SOURCES.href}page/lab/adapters/web-container-account.ts')
const { pageEnvironment } = await import('${SOURCES.href}runtime/webcontainer/environment.ts')
const { bootContainer } = await import('${SOURCES.href}runtime/webcontainer/container.ts')
await account
await bootContainer({ api: await import('@webcontainer/api'), environment: pageEnvironment(settings) }, () => {})
`

it.each([
  ['no account', {}, 'credentialless'],
  ['an API key', { 'api-key': 'a key&more' }, 'require-corp'],
  ['an API key and an OAuth client', { 'api-key': 'a-key', 'client-id': 'a-client' }, 'credentialless'],
])("[W9] with %s, the first request has the address of the package's frame", { timeout: 60_000 }, (_, meta, coep) => {
  const printed = execFileSync(process.execPath, ['--input-type=module', '-e', program(meta, coep)])
  const [fetched, framed] = printed.toString().split('\n')
  expect(framed).toContain(`${SERVICE}/headless?`)
  expect(fetched).toBe(framed)
})
