import path from 'node:path'
import { parseArgs } from 'node:util'
import { announcement } from './announce.ts'
import { run } from '../src/node/bootstrap/run.mjs'
import { UNPACKED_DIST } from '../src/node/system/paths.ts'
import { serve } from '../src/publish/site/serve.ts'
import { orExplain } from './setup.ts'

/** `npm start`: sets up, builds and serves the app. `npm start -- --port 8080` chooses the port to try first. */
const DEFAULT_PORT = 4173

await orExplain('The start', async () => {
  const { values } = parseArgs({ options: { port: { type: 'string' } } })
  const port = Number(values.port ?? DEFAULT_PORT)
  if (!Number.isInteger(port) || port < 1 || port > 65535)
    throw new Error(`--port ${values.port}: a port is a number from 1 to 65535`)
  // A build takes over a gigabyte, which only the end of its process gives back. It explains its own failures.
  process.exitCode = await run(process.execPath, [path.join(import.meta.dirname, 'build.ts'), '--local'])
  if (process.exitCode !== 0) return
  const server = await serve({ root: UNPACKED_DIST, port })
  console.log(announcement(server, port))
})
