import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import { expect, test } from '@playwright/test'
import { serve } from '../../src/publish/site/serve.ts'
import { inside, UNPACKED } from '../../tools/webkit/unpacked.ts'

/** WebKitGTK, driven by WebDriver. Playwright can drive only a WebKit of its own. */
interface WebKit {
  /** Sends a command of the session: https://www.w3.org/TR/webdriver2/#endpoints. */
  send(command: string, parameters: object): Promise<unknown>
  evaluate<T, A = undefined>(script: (argument: A) => T | Promise<T>, argument?: A): Promise<T>
}

const DRIVER = '/usr/bin/WebKitWebDriver'
const XVFB = '/usr/bin/xvfb-run'
/** The system's WebKit is tried first. */
const INSTALLATIONS = [
  { root: '', prefix: [] },
  { root: UNPACKED, prefix: ['bwrap', ...inside(UNPACKED)] },
]

/** Opens `url` in a WebKit with JSPI, or skips the test if there is none. `args` are for WebKit's MiniBrowser. */
export async function inWebKit(
  url: string,
  use: (webKit: WebKit) => Promise<void>,
  args: string[] = [],
): Promise<void> {
  test.skip(!fs.existsSync(XVFB), 'WebKit needs Linux with Xvfb (Debian: apt-get install xvfb xauth)')
  for (const { root, prefix } of INSTALLATIONS) {
    const [browser] = fs.globSync('{lib/*,libexec}/webkit*gtk-*/MiniBrowser', { cwd: `${root}/usr` })
    if (browser === undefined || !fs.existsSync(root + DRIVER)) continue
    const driver = await startDriver(prefix)
    try {
      const webKit = await openSession(driver.url, `/usr/${browser}`, args)
      if (!(await webKit.evaluate(() => 'Suspending' in WebAssembly))) continue
      await webKit.send('url', { url })
      return await use(webKit)
    } finally {
      await driver.stop()
    }
  }
  test.skip(true, 'no WebKitGTK with JSPI, 2.54 or later, on this machine (node tools/webkit/install.ts)')
}

async function startDriver(prefix: readonly string[]): Promise<{ url: string; stop(): Promise<unknown> }> {
  // The driver cannot choose a free port itself.
  const free = await serve({ root: [], port: 0 })
  await free.close()
  const url = `http://127.0.0.1:${free.port}`
  const log = test.info().outputPath('webkit.log')
  const output = fs.openSync(log, 'a')
  // The display, the driver and the browser form a process group, so that they end together.
  const child = spawn(XVFB, ['-a', '-s', '-screen 0 1440x900x24', ...prefix, DRIVER, `--port=${free.port}`], {
    detached: true,
    stdio: ['ignore', output, output],
    env: { ...process.env, GDK_BACKEND: 'x11', WEBKIT_DISABLE_COMPOSITING_MODE: '1' },
  })
  fs.closeSync(output)
  const ended = once(child, 'exit')
  const stop = () => {
    process.off('exit', stop)
    if (child.exitCode === null) process.kill(-child.pid!)
    return ended
  }
  // A test that fails here, or times out, ends its process.
  process.once('exit', stop)
  await expect(() => fetch(`${url}/status`), `WebKitWebDriver starts (see ${log})`).toPass({ timeout: 30_000 })
  return { url, stop }
}

async function openSession(driver: string, binary: string, args: readonly string[]): Promise<WebKit> {
  const alwaysMatch = {
    timeouts: { script: test.info().timeout },
    'webkitgtk:browserOptions': { binary, args: ['--automation', '--geometry=1440x900', ...args] },
  }
  const { sessionId } = await post<{ sessionId: string }>(`${driver}/session`, { capabilities: { alwaysMatch } })
  const session = `${driver}/session/${sessionId}`
  return {
    send: (command, parameters) => post(`${session}/${command}`, parameters),
    evaluate: (script, argument) =>
      post(`${session}/execute/sync`, { script: `return (${String(script)})(arguments[0])`, args: [argument] }),
  }
}

async function post<T>(url: string, parameters: object): Promise<T> {
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(parameters),
  })
  const { value } = (await response.json()) as { value: T }
  if (!response.ok) throw new Error(`WebKit: ${JSON.stringify(value)}`)
  return value
}
