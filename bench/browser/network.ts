import fs from 'node:fs'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { promisify } from 'node:util'
import zlib from 'node:zlib'
import { getMimeType } from 'hono/utils/mime'
import { sha256, writeAtomic } from '../../src/node/system/files.ts'
import { CACHE } from '../../src/node/system/paths.ts'
import { resolveStaticFile } from '../../src/publish/site/static-files.ts'

/** A visitor's connection. All responses share its speed, and each waits before its first byte. */
export interface Connection {
  megabitsPerSecond: number
  delayMs: number
  /** How hard the host compresses, from 0 to 11. */
  brotliLevel: number
}

/**
 * The page treats this name as another machine, and fetches the packed files. Chromium treats it as this machine, and
 * as secure as HTTPS, which it requires for Brotli.
 */
const HOST = 'far.localhost'

const PIECE = 16 * 1024

/**
 * Serves files like a static host behind a connection of this speed. The browser can reach nothing but this server, so
 * every request passes through it, whether from the page, a worker or the sandbox's frame.
 */
export async function serveOver(
  root: string,
  connection: Connection,
): Promise<{ url: string; sent(): number; close(): Promise<void> }> {
  const line = new Line(connection.megabitsPerSecond * 125)
  const server = createServer((request, response) => {
    setTimeout(() => {
      answer(root, connection, line, request, response).catch(() => response.destroy())
    }, connection.delayMs)
  })
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve)
  })
  return {
    url: `http://${HOST}:${(server.address() as AddressInfo).port}/`,
    sent: () => line.sent,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        server.closeAllConnections()
      }),
  }
}

/** Responds like a content delivery network: Brotli for text and WebAssembly, archives and wheels as they are. */
async function answer(
  root: string,
  { brotliLevel }: Connection,
  line: Line,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const file = resolveStaticFile(root, (request.url ?? '/').split('?')[0]!.slice(1))
  if (file === null) {
    response.writeHead(404).end()
    return
  }
  const packed = /\.(wasm|m?js|json|html)$/.test(file)
  const bytes = packed ? await brotli(fs.readFileSync(file), brotliLevel) : fs.readFileSync(file)
  response.writeHead(200, {
    'content-type': getMimeType(file) ?? 'application/octet-stream',
    'content-length': bytes.length,
    'cache-control': 'no-cache',
    ...(packed ? { 'content-encoding': 'br' } : {}),
  })
  line.send(response, bytes)
}

/** Caches the result, because Brotli's best level takes half a minute for an interpreter. */
async function brotli(bytes: Uint8Array, level: number): Promise<Uint8Array> {
  const kept = path.join(CACHE, 'bench', 'brotli', `${sha256(bytes)}.${level}`)
  const params = { [zlib.constants.BROTLI_PARAM_QUALITY]: level }
  if (!fs.existsSync(kept)) writeAtomic(kept, await promisify(zlib.brotliCompress)(bytes, { params }))
  return fs.readFileSync(kept)
}

/** Shares the line among the responses in progress, one piece of each in turn. */
class Line {
  sent = 0
  readonly #bytesPerMs: number
  readonly #waiting: { response: ServerResponse; bytes: Uint8Array }[] = []
  /** The time at which everything written so far has been sent. */
  #free = 0
  #timer: ReturnType<typeof setTimeout> | null = null

  constructor(bytesPerMs: number) {
    this.#bytesPerMs = bytesPerMs
  }

  send(response: ServerResponse, bytes: Uint8Array): void {
    this.#waiting.push({ response, bytes })
    if (this.#timer !== null) return
    this.#free = Math.max(this.#free, performance.now())
    this.#go()
  }

  #go(): void {
    this.#timer = null
    const now = performance.now()
    while (this.#free <= now) {
      const next = this.#waiting.shift()
      if (!next) return
      const piece = next.bytes.subarray(0, PIECE)
      const rest = next.bytes.subarray(PIECE)
      this.sent += piece.length
      this.#free += piece.length / this.#bytesPerMs
      if (next.response.destroyed) continue
      if (rest.length === 0) next.response.end(piece)
      else {
        next.response.write(piece)
        this.#waiting.push({ response: next.response, bytes: rest })
      }
    }
    this.#timer = setTimeout(() => this.#go(), this.#free - now)
  }
}
