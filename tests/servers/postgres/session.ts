import { readFileSync } from 'node:fs'
import path from 'node:path'
import { unpack } from '../../../src/servers/postgres/archive.ts'
import type { Backend } from '../../../src/servers/postgres/backend.ts'
import { Disk } from '../../../src/servers/postgres/disk.ts'
import { parseErrorFields, queryMessage } from '../../../src/servers/postgres/frames.ts'
import { FILES, PROGRAM } from '../../../src/servers/postgres/image.ts'
import { compileProgram } from '../../../src/servers/postgres/program.ts'
import { DATA, PostgresServer } from '../../../src/servers/postgres/server.ts'

const OPTIONAL = path.join(import.meta.dirname, '../../../public/sandbox/optional')
const read = (name: string): Uint8Array<ArrayBuffer> => new Uint8Array(readFileSync(path.join(OPTIONAL, name)))
const program = compileProgram(new WebAssembly.Module(read(PROGRAM)))
const files = read(FILES)

/** A server whose time the test moves. */
export class TestServer {
  now = 0
  log = ''
  readonly disk = new Disk()
  readonly server = new PostgresServer(program, this.disk, {
    now: () => this.now,
    wall: () => Date.UTC(2026, 0, 1) + this.now,
    random: (into) => {
      into.fill(1)
    },
    print: (text) => {
      this.log += text
    },
  })

  static async start(
    settings: Record<string, string> = {},
    data?: Map<string, Uint8Array | null>,
  ): Promise<TestServer> {
    const made = new TestServer()
    unpack(files, made.disk)
    if (data) {
      made.disk.clear(DATA)
      for (const [name, bytes] of data) made.disk.put(`${DATA}/${name}`, bytes)
    }
    made.disk.put(`${DATA}/pg_hba.conf`, new TextEncoder().encode('host all all all trust\n'))
    await made.server.start(settings)
    return made
  }

  static async startNew(statements: string[]): Promise<TestServer> {
    const made = new TestServer()
    unpack(files, made.disk)
    await made.server.startNew({}, 'host all all all trust\n', statements)
    return made
  }

  async connect(user = 'postgres', database = 'postgres'): Promise<Session> {
    const output: Uint8Array[] = []
    const session = new Session(
      this,
      await this.server.connect({ host: '10.0.0.2', port: 40000 }, (bytes) => output.push(bytes)),
      output,
    )
    const body = new TextEncoder().encode(`\0\x03\0\0user\0${user}\0database\0${database}\0\0`),
      packet = new Uint8Array(body.length + 4)
    new DataView(packet.buffer).setInt32(0, packet.length)
    packet.set(body, 4)
    session.backend.take(packet)
    await this.server.settle()
    return session
  }

  /** Lets time pass, with everything that is due until then. */
  async pass(ms: number): Promise<void> {
    const end = this.now + ms
    while (this.server.due <= end) {
      this.now = Math.max(this.now, this.server.due)
      await this.server.settle()
    }
    this.now = end
  }
}

export class Session {
  readonly #server: TestServer
  readonly backend: Backend
  readonly #output: Uint8Array[]
  constructor(server: TestServer, backend: Backend, output: Uint8Array[]) {
    this.#server = server
    this.backend = backend
    this.#output = output
  }

  /** Sends statements, and returns what has come back by the time nobody has anything left to do. */
  async ask(text: string): Promise<string[]> {
    this.heard()
    this.backend.take(queryMessage(text))
    await this.#server.server.settle()
    return this.heard()
  }

  /** Rows, tags, notifications and errors that have arrived. */
  heard(): string[] {
    const bytes = Buffer.concat(this.#output.splice(0)),
      found: string[] = []
    for (let at = 0; at + 5 <= bytes.length;) {
      const size = bytes.readInt32BE(at + 1),
        body = bytes.subarray(at + 5, at + 1 + size)
      const text = describe(String.fromCharCode(bytes[at]!), body)
      if (text !== null) found.push(text)
      at += 1 + size
    }
    return found
  }
}

function describe(type: string, body: Buffer): string | null {
  if (type === 'C') return body.toString('utf8', 0, body.length - 1)
  if (type === 'A') return `notified: ${body.toString('utf8', 4).replaceAll('\0', ' ').trim()}`
  if (type === 'E') {
    const fields = parseErrorFields(body)
    return `${fields['C']} ${fields['M']}`
  }
  if (type !== 'D') return null
  const values: string[] = []
  for (let at = 2; at < body.length;) {
    const size = body.readInt32BE(at)
    values.push(size < 0 ? 'null' : body.toString('utf8', at + 4, at + 4 + size))
    at += 4 + Math.max(size, 0)
  }
  return values.join(' | ')
}
