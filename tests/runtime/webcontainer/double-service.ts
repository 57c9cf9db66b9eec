import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import type { WebContainerProcess } from '@webcontainer/api'
import { WebSocketServer } from 'ws'
import type { Container } from '../../../src/runtime/webcontainer/api.ts'
import { openTerminal } from '../../../src/runtime/webcontainer/terminal.ts'
import { createDouble, type DoubleOptions } from './double.ts'

/**
 * Serves the double to a browser, in place of the service's /headless frame. The page then runs unchanged, with the
 * real `@webcontainer/api`. The frame offers the calls that the package's dist/index.js makes.
 */
const FRAME = `<!doctype html><script type="module">
import { Comlink } from '/comlink.js'
const { proxy } = Comlink
async function call(name, args, body) {
  const response = await fetch('/' + name + '?' + encodeURIComponent(JSON.stringify(args)), { method: 'POST', body })
  if (!response.ok) throw new Error(await response.text())
  return response.json()
}
const listeners = new Set()
const instance = {
  fs: () => proxy({
    mkdir: (path) => call('mkdir', [path]),
    writeFile: (path, data) => call('write', [path], new Blob([data])),
  }),
  previewScript() {},
  runtimeInfo: () => ({ path: '', cwd: '' }),
  async loadFiles(payload) {
    const put = async (node, path) => {
      if (node.f) return call('write', [path], node.f.c)
      await call('mkdir', [path])
      for (const [name, child] of Object.entries(node.d)) await put(child, path + '/' + name)
    }
    await put(JSON.parse(new TextDecoder().decode(payload)), '.')
  },
  async run({ command, args, env }, stdout, stderr, output) {
    const id = await call('spawn', [command, args, env ?? {}])
    const terminal = new WebSocket('/' + id)
    terminal.onmessage = ({ data }) => output(new TextEncoder().encode(data))
    await new Promise((resolve) => (terminal.onopen = resolve))
    return proxy({ onExit: call('exit', [id]), kill: () => call('kill', [id]), write: (text) => terminal.send(text) })
  },
  on(event, listener) {
    const entry = { event, listener }
    listeners.add(entry)
    return proxy(() => void listeners.delete(entry))
  },
  teardown: () => call('teardown', []),
}
async function follow() {
  for (;;) {
    const args = await call('ready', [])
    for (const { event, listener } of listeners) if (event === 'server-ready') listener(...args)
  }
}
const { port1, port2 } = new MessageChannel()
Comlink.expose({ build: () => call('boot', []).then(() => (follow().catch(() => {}), proxy(instance))) }, port1)
parent.postMessage({ type: 'init' }, '*', [port2])
</script>`

const COMLINK = new URL('../../../node_modules/@webcontainer/api/dist/vendor/index.js', import.meta.url)
const HEADERS = { 'cross-origin-embedder-policy': 'require-corp', 'cross-origin-resource-policy': 'cross-origin' }

export interface DoubleService {
  /** The value for WEBCONTAINER_API_IFRAME_URL. */
  url: string
  /** The addresses that browsers have requested. */
  requests: string[]
  /** The command lines of the processes that have been started. */
  commands: string[]
  close(): void
}

export async function serveDouble(options?: DoubleOptions): Promise<DoubleService> {
  const { api } = createDouble(options)
  let container: Container | null = null
  const processes: WebContainerProcess[] = []
  const commands: string[] = []
  let ready = Promise.withResolvers<unknown>()
  const teardown = (): void => {
    container?.teardown()
    container = null
  }
  const calls: Record<string, (request: IncomingMessage, ...args: never[]) => unknown> = {
    async boot() {
      container = await api.WebContainer.boot()
      container.on('server-ready', (...args) => ready.resolve(args))
    },
    ready: () => ready.promise.finally(() => (ready = Promise.withResolvers())),
    mkdir: (_, path: string) => container!.fs.mkdir(path, { recursive: true }),
    write: async (request, path: string) => container!.fs.writeFile(path, await buffer(request)),
    async spawn(_, command: string, args: string[], env: Record<string, string>) {
      commands.push([command, ...args].join(' '))
      return processes.push(await container!.spawn(command, args, { env })) - 1
    },
    exit: (_, id: number) => processes[id]!.exit,
    kill: (_, id: number) => processes[id]!.kill(),
    teardown,
  }
  const requests: string[] = []
  const server = createServer(async (request, response) => {
    requests.push(request.url!)
    const [name = '', query = ''] = request.url!.slice(1).split('?')
    const send = (status: number, type: string, body: string | Buffer) =>
      void response.writeHead(status, { ...HEADERS, 'content-type': type }).end(body)
    if (name === 'headless') return send(200, 'text/html', FRAME)
    if (name === 'comlink.js') return send(200, 'text/javascript', readFileSync(COMLINK))
    try {
      const result = await calls[name]!(request, ...(JSON.parse(decodeURIComponent(query)) as never[]))
      send(200, 'application/json', JSON.stringify(result ?? null))
    } catch (error) {
      send(500, 'text/plain', String(error))
    }
  }).listen(0, '127.0.0.1')
  // The double's processes are outside the browser, so the frame needs a connection to each terminal.
  const terminals = new WebSocketServer({ server }).on('connection', (socket, { url }) => {
    const write = openTerminal(processes[Number(url!.slice(1))]!, (chunk) => socket.send(chunk))
    socket.on('message', (text) => write(String(text)))
  })
  await once(server, 'listening')
  return {
    url: `http://localhost:${(server.address() as AddressInfo).port}`,
    requests,
    commands,
    close() {
      teardown()
      for (const socket of terminals.clients) socket.terminate()
      server.close()
      server.closeAllConnections()
    },
  }
}
