import type { ProcessInput, ProcessSpec } from '../../src/contract/process.ts'
import { withPostgres } from '../../src/servers/postgres/process.ts'
import { readImage } from '../../src/process/read-image.ts'
import { IMAGE } from '../../src/node/system/paths.ts'

/**
 * Prints the memory (MB) of the lab's PostgreSQL server, and of each of ten connections that have asked something. Runs
 * in a separate process with --expose-gc.
 */
const CONNECTIONS = 10
const rss = (): number => {
  globalThis.gc!()
  return process.memoryUsage().rss / 1e6
}

const image = await readImage(IMAGE)
const factory = withPostgres(
  {
    create: () => {
      throw new Error('only a server is measured')
    },
  },
  image.optional.bytes,
)
const spec: ProcessSpec = {
  name: 'db',
  ip: '10.0.0.2',
  argv: ['postgres'],
  env: { POSTGRES_HOST_AUTH_METHOD: 'trust' },
  cwd: '/',
  files: {},
  entropy: [1, 2, 3, 4],
  epoch: 1_700_000_000_000,
  hostname: 'db',
  server: 'postgres',
}

const message = (kind: string, body: string): Uint8Array => {
  const text = new TextEncoder().encode(body)
  const bytes = new Uint8Array([...new TextEncoder().encode(kind), 0, 0, 0, 0, ...text])
  new DataView(bytes.buffer).setInt32(kind.length, text.length + 4)
  return bytes
}

const before = rss()
const server = await factory.create(spec)
let now = 0
const step = async (...inputs: ProcessInput[]): Promise<string> => {
  const { outputs } = await server.step((now += 1e6), inputs)
  return outputs
    .map((output) => (output.kind === 'send' ? new TextDecoder().decode(output.bytes) : output.kind))
    .join('')
}
if (!(await step({ kind: 'start' })).includes('listen')) throw new Error('the server does not start')
const started = rss()
for (let fd = 2; fd <= 2 * CONNECTIONS; fd += 2) {
  await step({
    kind: 'accepted',
    fd,
    port: 5432,
    local: { host: spec.ip, port: 5432 },
    peer: { host: '10.0.0.3', port: 40_000 + fd },
  })
  await step({ kind: 'data', fd, bytes: message('', '\0\x03\0\0user\0postgres\0\0') })
  const answer = await step({ kind: 'data', fd, bytes: message('Q', 'select count(*) from pg_class\0') })
  if (!answer.includes('SELECT 1')) throw new Error(`connection ${fd / 2} got no answer: ${answer}`)
}
console.log(JSON.stringify({ server: started - before, connection: (rss() - started) / CONNECTIONS }))
process.exit(0)
