import { once } from 'node:events'
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { createServer, request, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { readFolder } from '../../src/node/read-folder.ts'
import { serveFolder, type FolderServer } from '../../src/cli/open/served-folder.ts'
import { hostToken, ensureFolderToken } from '../../src/cli/open/token.ts'
import { CHOSEN_BY_OPTION, CLUSTER_FILE } from '../../src/contract/cluster-files.ts'
import type { FileContent } from '../../src/contract/files.ts'
import { LIMITS } from '../../src/contract/limits.ts'
import { openInBrowser } from '../../src/cli/open/browser.ts'
import { faultline, folder } from './faultline.ts'

const TOKEN = 'the-token'
const MODEL = { base64: '//4A' }
const FILES = {
  'compose.yaml': 'services: {}\n',
  'orders/main.py': 'first\n',
  'model.bin': Uint8Array.of(0xff, 0xfe, 0),
  'node_modules/x.js': '',
  '.git/HEAD': 'ref',
}

let dir = ''
let remove = (): void => {}
let served: FolderServer
let server: Server
let port = 0

beforeEach(async () => {
  ;({ dir, remove } = folder(FILES))
  served = serveFolder(dir, () => TOKEN)
  server = createServer((asked, response) => {
    if (!served.answer(asked, response)) response.writeHead(404).end()
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  port = (server.address() as AddressInfo).port
})
afterEach(() => {
  served.close()
  server.close()
  server.closeAllConnections()
  remove()
})

interface Asked {
  method?: string
  headers?: Record<string, string>
  body?: string
}

function ask(way: string, { method = 'GET', headers = {}, body }: Asked = {}): Promise<{ status: number; json: any }> {
  return new Promise((resolve, reject) => {
    const asked = request(
      {
        host: '127.0.0.1',
        port,
        path: way,
        method,
        headers: { host: `localhost:${port}`, authorization: `Bearer ${TOKEN}`, ...headers },
      },
      (response) => {
        let text = ''
        response.on('data', (chunk: Buffer) => {
          text += chunk.toString()
        })
        response.on('end', () => resolve({ status: response.statusCode!, json: text === '' ? null : JSON.parse(text) }))
      },
    )
    asked.on('error', reject)
    asked.end(body)
  })
}

const write = (name: string, text: FileContent | null, before: FileContent | null) =>
  ask('/folder/file', {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ path: name, text, before }),
  })
const onDisk = (name: string): string => readFileSync(path.join(dir, name), 'utf8')

describe('a folder over HTTP', () => {
  it('[O4] is its files; caches and environments stay out', async () => {
    const { status, json } = await ask('/folder/files')
    expect(status).toBe(200)
    expect(json).toMatchObject({
      name: path.basename(dir),
      files: { 'compose.yaml': 'services: {}\n', 'orders/main.py': 'first\n', 'model.bin': MODEL },
      left: [],
    })
    expect(Object.keys(json.files)).toHaveLength(3)
  })

  it('[KU11] has the file that --cluster adds, marked as one that is not on disk', async () => {
    served.close()
    served = serveFolder(dir, () => TOKEN, { cluster: true })
    const choice = async () => (await ask('/folder/files')).json.files[CLUSTER_FILE]
    expect(await choice()).toBe(CHOSEN_BY_OPTION)
    expect(existsSync(path.join(dir, CLUSTER_FILE))).toBe(false)
    writeFileSync(path.join(dir, CLUSTER_FILE), 'k8s\n')
    expect(await choice()).toBe('k8s\n')
  })

  it('[O2] is written to where it is as the page has seen it', async () => {
    expect(await write('orders/main.py', 'second\n', 'first\n')).toEqual({ status: 200, json: { written: true } })
    expect(onDisk('orders/main.py')).toBe('second\n')
    expect((await write('orders/main.py', 'third\n', 'first\n')).json).toEqual({ written: false })
    expect(onDisk('orders/main.py')).toBe('second\n')
    expect((await write('new/deep/file.py', 'x', null)).json).toEqual({ written: true })
    expect((await write('new/deep/file.py', null, 'x')).json).toEqual({ written: true })
    expect(existsSync(path.join(dir, 'new'))).toBe(false)
    expect((await write('gone.py', null, null)).json).toEqual({ written: true })
  })

  it('[PG16] includes its lock, unless that is a symbolic link', async () => {
    expect((await write('faultline.lock', '# pins\n', null)).json).toEqual({ written: true })
    expect((await ask('/folder/files')).json.files['faultline.lock']).toBe('# pins\n')
    rmSync(path.join(dir, 'faultline.lock'))
    symlinkSync('compose.yaml', path.join(dir, 'faultline.lock'))
    expect(Object.keys((await ask('/folder/files')).json.files)).not.toContain('faultline.lock')
  })

  it('[O4] keeps a file’s mode, and leaves nothing behind', async () => {
    chmodSync(path.join(dir, 'orders/main.py'), 0o755)
    await write('orders/main.py', 'second\n', 'first\n')
    if (process.platform !== 'win32') expect(statSync(path.join(dir, 'orders/main.py')).mode & 0o777).toBe(0o755)
    expect(readdirSync(path.join(dir, 'orders'))).toEqual(['main.py'])
  })

  it.each([
    ['../outside.py'],
    ['/etc/passwd'],
    ['orders/../../outside.py'],
    ['.git/HEAD'],
    ['node_modules/x.js'],
    ['a//b'],
    ['a\\b'],
    ['C:/x'],
    [''],
    ['a\0b'],
  ])('[O4] has no name %j', async (name) => {
    const { status, json } = await write(name, 'x', null)
    expect(status).toBe(409)
    expect(json.error).toContain('not a file name that the page may write')
  })

  it('[O4] is not left by a symbolic link', async () => {
    const elsewhere = folder({ 'secret.txt': 'secret' })
    try {
      symlinkSync(elsewhere.dir, path.join(dir, 'link'))
      symlinkSync(path.join(elsewhere.dir, 'secret.txt'), path.join(dir, 'file-link'))
      expect((await ask('/folder/files')).json.files).not.toHaveProperty('link/secret.txt')
      expect((await write('link/new.py', 'x', null)).json.error).toContain('link is a symbolic link')
      expect((await write('file-link', 'x', 'secret')).json.error).toContain('file-link is a symbolic link')
      expect(readFileSync(path.join(elsewhere.dir, 'secret.txt'), 'utf8')).toBe('secret')
    } finally {
      elsewhere.remove()
    }
  })

  it('[O4] follows links that stay inside, to read and to write', async () => {
    symlinkSync('../orders', path.join(dir, 'new'))
    rmSync(path.join(dir, 'new'))
    symlinkSync('orders', path.join(dir, 'new'))
    symlinkSync('..', path.join(dir, 'orders/circle'))
    const { json } = await ask('/folder/files')
    expect(json.files).toMatchObject({ 'new/main.py': 'first\n' })
    expect(json.left).toEqual([
      { path: 'new/circle', why: 'it is a link to a folder that contains it' },
      { path: 'orders/circle', why: 'it is a link to a folder that contains it' },
    ])
    expect((await write('new/main.py', 'second\n', 'first\n')).json).toEqual({ written: true })
    expect(onDisk('orders/main.py')).toBe('second\n')
  })

  it('[O4] takes bytes as they are, where the page has seen them', async () => {
    expect((await write('model.bin', { base64: '/w==' }, { base64: 'AAAA' })).json).toEqual({ written: false })
    expect((await write('model.bin', { base64: '/w==' }, MODEL)).json).toEqual({ written: true })
    expect(readFileSync(path.join(dir, 'model.bin'))).toEqual(Buffer.of(255))
  })

  it('[O4] writes over neither bytes that the page has not seen nor folders', async () => {
    expect((await write('model.bin', 'x', null)).json.error).toContain(
      'model.bin already exists and is not a text file',
    )
    expect((await write('orders', 'x', null)).json.error).toContain('orders is a folder')
    expect((await write('compose.yaml/x', 'x', null)).json.error).toContain('compose.yaml is a file')
    expect(readFileSync(path.join(dir, 'model.bin'))).toEqual(Buffer.from(FILES['model.bin']))
  })

  it.each([
    ['without the token', { headers: { authorization: 'Bearer another' } }, 'access token is missing or wrong'],
    ['by another name', { headers: { host: 'faultline.example:80' } }, 'only accepts requests to localhost'],
    ['for a page of another origin', { headers: { origin: 'http://localhost:1' } }, 'Other sites'],
  ])('[O5] is refused %s', async (_, asked, why) => {
    for (const way of ['/folder/files', '/folder/changes']) {
      const { status, json } = await ask(way, asked)
      expect(status).toBe(403)
      expect(json.error).toContain(why)
    }
    const { status } = await ask('/folder/file', {
      method: 'PUT',
      body: '{"path":"x","text":"x","before":null}',
      ...asked,
    })
    expect(status).toBe(403)
    expect(existsSync(path.join(dir, 'x'))).toBe(false)
  })

  it('answers what is no write with why', async () => {
    expect(await ask('/folder/file', { method: 'PUT', body: '{"path": 1}' })).toEqual({
      status: 400,
      json: { error: 'A write is {"path", "text", "before"}.' },
    })
    expect((await ask('/folder/file', { method: 'PUT', body: 'no JSON' })).status).toBe(409)
    expect((await ask('/folder/file')).status).toBe(405)
  })

  it('[O1] tells pages of what another program writes', async () => {
    mkdirSync(path.join(dir, 'deep/er'), { recursive: true })
    const asked = request({
      host: '127.0.0.1',
      port,
      path: `/folder/changes?token=${TOKEN}`,
      headers: { host: `localhost:${port}` },
    })
    asked.end()
    const [response] = (await once(asked, 'response')) as [NodeJS.ReadableStream]
    let heard = ''
    response.on('data', (chunk: Buffer) => {
      heard += chunk.toString()
    })
    await expect.poll(() => heard).toContain(': watching')
    writeFileSync(path.join(dir, 'orders/main.py'), 'by another')
    await expect.poll(() => heard, { timeout: 10_000 }).toContain('event: change\ndata: \n\n')
    asked.destroy()
  })

  it('[O1] [O3] goes on with a folder that is made anew in the place of one that has gone', async () => {
    const asked = request({
      host: '127.0.0.1',
      port,
      path: `/folder/changes?token=${TOKEN}`,
      headers: { host: `localhost:${port}` },
    })
    asked.end()
    const [response] = (await once(asked, 'response')) as [NodeJS.ReadableStream]
    let heard = 0
    response.on('data', () => {
      heard++
    })
    renameSync(dir, `${dir}-away`)
    await expect.poll(() => ask('/folder/files').then(({ json }) => json.error)).toContain('no longer exists')
    await expect.poll(() => heard, { timeout: 10_000 }).toBeGreaterThan(1)
    let before = heard
    cpSync(`${dir}-away`, dir, { recursive: true })
    rmSync(`${dir}-away`, { recursive: true })
    await expect.poll(() => heard, { timeout: 10_000 }).toBeGreaterThan(before)
    before = heard
    writeFileSync(path.join(dir, 'orders/main.py'), 'in the new one')
    await expect.poll(() => heard, { timeout: 10_000 }).toBeGreaterThan(before)
    asked.destroy()
  })
})

describe('what a folder is', () => {
  it('[O4] names what it leaves out, and why', async () => {
    writeFileSync(path.join(dir, 'big.bin'), Buffer.alloc(LIMITS.folderBytes + 1, 0xff))
    writeFileSync(Buffer.concat([Buffer.from(`${dir}/bad`), Buffer.of(0xff), Buffer.from('.txt')]), 'x')
    expect(await readFolder(dir)).toEqual({
      files: { 'compose.yaml': 'services: {}\n', 'model.bin': MODEL, 'orders/main.py': 'first\n' },
      left: [
        { path: 'bad\uFFFD.txt', why: 'its name is not UTF-8' },
        { path: 'big.bin', why: 'it is 65 MB, and a lab accepts 64 MB of files in total' },
      ],
    })
  })

  it('[O4] leaves out the largest of the files that are no text where there is too much', async () => {
    writeFileSync(path.join(dir, 'a.bin'), Buffer.alloc(LIMITS.folderBytes * 0.6, 0xff))
    writeFileSync(path.join(dir, 'b.bin'), Buffer.alloc(LIMITS.folderBytes * 0.5, 0xff))
    const { files, left } = await readFolder(dir)
    expect(Object.keys(files)).toEqual(['b.bin', 'compose.yaml', 'model.bin', 'orders/main.py'])
    expect(left.map((one) => one.path)).toEqual(['a.bin'])
  })

  it('[O4] has a limit for its texts', async () => {
    writeFileSync(path.join(dir, 'big.txt'), '\u00e9'.repeat(LIMITS.folderBytes / 2))
    await expect(readFolder(dir)).rejects.toThrow('more than 64 MB of text (reached at')
  })

  it.runIf(process.platform === 'linux')('[O4] has a limit for their number, and reads none beyond it', async () => {
    mkdirSync(path.join(dir, 'many'))
    for (let i = 0; i < 201; i++) writeFileSync(path.join(dir, 'many', `${i}.txt`), '')
    for (let i = 0; i < LIMITS.folderFiles / 200; i++) symlinkSync('many', path.join(dir, `again-${i}`))
    await expect(readFolder(dir)).rejects.toThrow('contains more than 20,000 files')
  })

  it.runIf(process.platform === 'linux')('[O4] says in words what may not be written', async () => {
    const { json } = await write('orders/main.py', 'x'.repeat(10), 'first\n')
    expect(json).toEqual({ written: true })
    // A folder blocks the path of the temporary file, so that not even root can write there.
    mkdirSync(path.join(dir, 'orders/.main.py.faultline-tmp/x'), { recursive: true })
    expect((await write('orders/main.py', 'y', 'x'.repeat(10))).json.error).toMatch(
      /^orders\/main.py could not be written: /,
    )
    expect(onDisk('orders/main.py')).toBe('x'.repeat(10))
  })

  it('[O5] keeps its token from start to start, and for this user alone', () => {
    const token = ensureFolderToken('a', path.join(dir, 'tokens'))
    expect(token).toMatch(/^[0-9a-f]{32}$/)
    expect(ensureFolderToken('a', path.join(dir, 'tokens'))).toBe(token)
    expect(ensureFolderToken('b', path.join(dir, 'tokens'))).not.toBe(token)
    const ofHost = hostToken(dir, path.join(dir, 'tokens'))
    expect(ofHost).toMatch(/^[0-9a-f]{32}$/)
    expect([
      hostToken(path.join(dir, '.'), path.join(dir, 'tokens')),
      hostToken(path.join(dir, 'gone'), path.join(dir, 'tokens')),
    ]).toEqual([ofHost, undefined])
    if (process.platform !== 'win32') expect(statSync(path.join(dir, 'tokens/a')).mode & 0o777).toBe(0o600)
    writeFileSync(path.join(dir, 'tokens/a'), 'guessable')
    expect(ensureFolderToken('a', path.join(dir, 'tokens'))).not.toBe('guessable')
  })
})

describe('faultline open', () => {
  it('tells what cannot be opened', async () => {
    expect(await faultline(dir, 'open', 'nowhere')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('nowhere: there is no such folder'),
    })
    writeFileSync(path.join(dir, 'lesson.md'), '')
    expect(await faultline(dir, 'open', '.')).toMatchObject({ code: 2, stderr: expect.stringContaining('is a lesson') })
  })

  it('goes on where no browser can be opened', () => {
    expect(() => openInBrowser('http://localhost/', 'plan9')).not.toThrow()
  })
})
