import nodeCrypto from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { pathToFileURL } from 'node:url'
import { pack } from '../../src/servers/postgres/archive.ts'
import { Disk } from '../../src/servers/postgres/disk.ts'
import { FILES, PROGRAM } from '../../src/servers/postgres/image.ts'
import { compileProgram } from '../../src/servers/postgres/program.ts'
import { DATA, PostgresServer } from '../../src/servers/postgres/server.ts'
import { sha256, writeAtomic } from '../../src/node/system/files.ts'
import { readNpmArchive, readNpmPackage, listTarEntries } from '../../src/node/system/npm-package.ts'
import { CACHE } from '../../src/node/system/paths.ts'
import type { Progress } from '../../src/node/system/step-progress.ts'
import { OPTIONAL } from './manifest.ts'
import { changeProgram } from './postgres-program.ts'
import { PGLITE, PGVECTOR } from './npm-archives.ts'

/** Small extensions that projects use. Each is an archive of the package. */
const EXTENSIONS = [
  'btree_gin',
  'btree_gist',
  'citext',
  'cube',
  'earthdistance',
  'fuzzystrmatch',
  'hstore',
  'intarray',
  'ltree',
  'pg_trgm',
  'pgcrypto',
  'tablefunc',
  'unaccent',
  'uuid-ossp',
]
/** Files that only PGlite's own build, initdb or replication need. */
const UNUSED =
  /\/(pgxs|bin\/(initdb|pg_dump))\b|\.sample$|\/(postgres\.bki|snowball_create\.sql|system_\w+\.sql|information_schema\.sql|sql_features\.txt|errcodes\.txt|LICENSE)$|libpqwalreceiver|pgoutput|pgrepack/
const INITDB = [
  '--wal-segsize=1',
  '--no-sync',
  '--encoding=UTF8',
  '--locale=en_US.UTF-8',
  '--locale-provider=icu',
  '--icu-locale=und',
]
/** The wall clock while the data directory is made, so that its files are the same each time. */
const MADE_AT = Date.UTC(2026, 0, 1)

interface PGlite {
  create(options: object): Promise<{ dumpDataDir(compression: 'none'): Promise<Blob>; close(): Promise<void> }>
}

/** Writes PostgreSQL's program, and its files with a data directory that is ready to start. */
export async function makePostgres(progress: Progress): Promise<void> {
  const folder = path.join(CACHE, 'pglite')
  fs.rmSync(folder, { recursive: true, force: true })
  for (const [name, bytes] of listTarEntries(readNpmArchive(PGLITE)))
    if (bytes) writeAtomic(path.join(folder, name), bytes)
  const dist = path.join(folder, 'package', 'dist'),
    read = (name: string): Uint8Array<ArrayBuffer> => new Uint8Array(fs.readFileSync(path.join(dist, name)))
  const program = changeProgram(read('pglite.wasm')),
    disk = new Disk()
  putProgramFiles(disk, fs.readFileSync(path.join(dist, 'pglite.js'), 'utf8'), read('pglite.data'))
  const vector = readNpmPackage(PGVECTOR)('package/dist/vector.tar.gz')
  for (const archive of [...EXTENSIONS.map((name) => read(`${name}.tar.gz`)), vector])
    for (const [file, bytes] of listTarEntries(gunzipSync(archive))) disk.put(`/pglite/${file}`, bytes)
  progress.note('initdb')
  const { PGlite } = (await import(pathToFileURL(path.join(dist, 'index.js')).href)) as { PGlite: PGlite }
  await reproducibly(async () => {
    const made = await PGlite.create({ initDbStartParams: INITDB })
    for (const [file, bytes] of listTarEntries(Buffer.from(await (await made.dumpDataDir('none')).arrayBuffer())))
      disk.put(`${DATA}/${file}`, bytes)
    await made.close()
  })
  await startOnce(disk, program)
  writeAtomic(path.join(OPTIONAL, PROGRAM), program)
  writeAtomic(path.join(OPTIONAL, FILES), pack(disk.list('/'), sha256))
  fs.rmSync(folder, { recursive: true, force: true })
}

/** Fixes the clock and the entropy, which initdb writes into the control file and the write-ahead log. */
async function reproducibly(work: () => Promise<void>): Promise<void> {
  const { now } = Date
  const { randomFillSync } = nodeCrypto
  const fill = (bytes: Uint8Array): Uint8Array => bytes.fill(7)
  Date.now = () => MADE_AT
  Object.assign(nodeCrypto, { randomFillSync: fill })
  Object.defineProperty(crypto, 'getRandomValues', { configurable: true, value: fill })
  await work().finally(() => {
    Date.now = now
    Object.assign(nodeCrypto, { randomFillSync })
    Reflect.deleteProperty(crypto, 'getRandomValues')
  })
}

/** The files that Emscripten has packed into one. Its JavaScript lists them. */
function putProgramFiles(disk: Disk, script: string, packed: Uint8Array): void {
  for (const [, name, start, end] of script.matchAll(/\{filename:"([^"]+)",start:(\d+),end:(\d+)/g)) {
    if (!UNUSED.test(name!)) disk.put(name!, packed.slice(Number(start), Number(end)))
  }
  for (const folder of ['/tmp', '/dev/shm', '/home/postgres']) disk.put(folder, null)
}

/**
 * Starts and stops the server once. Each later one finds a directory that needs no recovery, with the caches that the
 * first session writes.
 */
async function startOnce(disk: Disk, program: Uint8Array<ArrayBuffer>): Promise<void> {
  let output = ''
  const server = new PostgresServer(compileProgram(new WebAssembly.Module(program)), disk, {
    now: () => 0,
    wall: () => MADE_AT,
    random: (into) => {
      into.fill(7)
    },
    print: (text) => {
      output += text
    },
  })
  await server.start({})
  server.leaveOwnNumbers()
  await server.stop()
  if (!output.includes('checkpoint complete: shutdown')) throw new Error(`PostgreSQL did not start:\n${output}`)
  // Segments of the write-ahead log for later use have the address of an earlier one in their first page.
  const segment = 1024 * 1024
  for (const [name, bytes] of disk.list(`${DATA}/pg_wal`)) {
    if (bytes === null || !/^[0-9A-F]{24}$/.test(name)) continue
    const address = new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(8, true)
    const own = BigInt(`0x${name.slice(8, 16)}`) * 0x1_0000_0000n + BigInt(`0x${name.slice(16)}`) * BigInt(segment)
    if (address !== own) disk.remove(`${DATA}/pg_wal/${name}`, 'file')
  }
}
