import fs from 'node:fs'
import path from 'node:path'
import { findPython } from '../../../src/node/bootstrap/python.mjs'
import { CACHE } from '../../../src/node/system/paths.ts'
import type { Driver, Running, Server } from './driver.ts'
import { answers, freePorts, outputOf, serve } from './processes.ts'

/**
 * Runs moto's server, which imitates AWS for tests. Nobody can run AWS itself. pip fetches it once, into a virtual
 * environment of its own, because it needs other versions of some packages than the sandbox has.
 */
const PACKAGE = 'moto[server]==5.2.7'
const FOLDER = path.join(CACHE, 'conformance', 'moto')
const BIN = path.join(FOLDER, process.platform === 'win32' ? 'Scripts' : 'bin')

export const moto: Driver = {
  fresh: true,
  prepare(say) {
    const program = path.join(BIN, 'moto_server')
    if (!fs.existsSync(program)) {
      say('Fetching moto, once ...')
      const [python = '', ...args] = findPython()
      if (
        outputOf(python, [...args, '-m', 'venv', FOLDER]) === null ||
        outputOf(path.join(BIN, 'python'), ['-m', 'pip', 'install', '--quiet', PACKAGE]) === null
      ) {
        fs.rmSync(FOLDER, { recursive: true, force: true })
        return { missing: `${PACKAGE} could not be installed (it needs Python 3.11 or later, and a network)` }
      }
    }
    return { version: PACKAGE.replace('[server]==', ' ') }
  },
  start: (servers, folder) => Promise.all(servers.map((server) => startOne(server, path.join(folder, server.name)))),
}

async function startOne({ name }: Server, folder: string): Promise<Running> {
  const [port = 0] = await freePorts(1)
  return serve({
    name,
    folder,
    port,
    command: path.join(BIN, 'moto_server'),
    args: ['-H', '127.0.0.1', '-p', String(port)],
    ready: answers(port, 'GET /moto-api/ HTTP/1.0\r\n\r\n', /^HTTP\/1.\d 200/),
  })
}
