// Makes a process of the double believe that it runs in a container, and reports the ports on which it listens.
import net from 'node:net'
import { isMainThread } from 'node:worker_threads'

Object.defineProperty(process, 'versions', { value: Object.freeze({ ...process.versions, webcontainer: 'double' }) })

const reports = process.env['DOUBLE_REPORTS']
/** @type {net.Socket | undefined} */
let line
const tell = (/** @type {object} */ what) => {
  line ??= net
    .connect(Number(reports), '127.0.0.1')
    .unref()
    .on('error', () => {})
  line.write(`${JSON.stringify(what)}\n`)
}

// A container has its own network. A server on one of its ports really uses a free port of this machine.
const { listen } = net.Server.prototype
net.Server.prototype.listen = function (/** @type {any} */ options, /** @type {any[]} */ ...rest) {
  const wanted = typeof options === 'object' ? options?.port : options
  if (reports)
    this.once('listening', () => {
      const at = /** @type {net.AddressInfo} */ (this.address())?.port
      const port = wanted || at
      if (at) {
        tell({ port, at, open: true })
        this.once('close', () => tell({ port, at, open: false }))
      }
    })
  const own =
    typeof options === 'object' && wanted ? { ...options, port: 0 } : typeof options === 'number' ? 0 : options
  return Reflect.apply(listen, this, [reports ? own : options, ...rest])
}

// A container's Node.js is JavaScript in the program's own realm. The double assumes the worst of it: its timers read
// the global clocks, and the global `crypto` cannot be replaced.
if (!isMainThread) {
  const { setTimeout: native } = globalThis
  const setTimeout = (/** @type {Function} */ action, ms = 0, /** @type {unknown[]} */ ...args) => {
    const [wall, monotonic] = [Date.now(), performance.now()]
    const timer = native(() => {
      if (Date.now() > wall && performance.now() > monotonic) action(...args)
      else timer.refresh()
    }, ms)
    return timer
  }
  Object.assign(globalThis, { setTimeout })
  Object.defineProperty(globalThis, 'crypto', { value: crypto, configurable: false })
}

// A container makes up the Host and Origin of each request, and they need not match.
const { emit } = net.Server.prototype
net.Server.prototype.emit = function (/** @type {string} */ event, /** @type {any[]} */ ...args) {
  if (event === 'upgrade') Object.assign(args[0].headers, { host: 'localhost', origin: 'https://container.example' })
  return Reflect.apply(emit, this, [event, ...args])
}
