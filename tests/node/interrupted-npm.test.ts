import { spawn } from 'node:child_process'
import { once } from 'node:events'
import net from 'node:net'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { tempFolder } from '../tools/temp.ts'

const PACKAGES = pathToFileURL(path.join(ROOT, 'src/node/bootstrap/packages.mjs')).href

it('Ctrl-C during an installation also ends npm, which ignores it', async () => {
  await using server = net.createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as net.AddressInfo
  const folder = tempFolder({
    'npm.cjs': `process.on('SIGINT', () => {}); require('net').connect(${port}, '127.0.0.1')`,
    'set-up.mjs': `import { askNpm } from '${PACKAGES}'; await askNpm(['ci'], '.')`,
  })
  const env = { ...process.env, npm_execpath: path.join(folder, 'npm.cjs') }
  const setUp = spawn(process.execPath, ['set-up.mjs'], { cwd: folder, env })
  const [npm] = (await once(server, 'connection')) as [net.Socket]
  const ends = Promise.all([once(setUp, 'exit'), once(npm.resume(), 'close')])
  setUp.kill('SIGINT')
  expect((await ends)[0]).toEqual([null, 'SIGINT'])
})
