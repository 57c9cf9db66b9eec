import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { CACHE, ROOT } from '../../src/node/system/paths.ts'
import { initialize } from '../../src/page/editor/python/initialize.ts'
import { buildPyrightConfig } from '../../src/page/editor/python/settings.ts'
import type { Python } from './python.ts'

const FOLDER = path.join(CACHE, 'bench', 'pyright')
/** Pyright's server for Node, as desktop editors run it. */
const SERVER = path.join(ROOT, 'node_modules', 'pyright', 'langserver.index.js')

export interface LanguageServer {
  ask(method: string, params: unknown): Promise<unknown>
  tell(method: string, params: unknown): void
  /** Resolves with the next notification of this kind. */
  heard(method: string): Promise<unknown>
  /** Returns the address of a file in the project. */
  address(file: string): string
  stop(): void
}

export async function startPyrightServer(files: Record<string, string>, python: Python): Promise<LanguageServer> {
  const project = path.join(FOLDER, 'project')
  const packages = path.join(project, 'env', 'lib', 'python3.14', 'site-packages')
  fs.rmSync(project, { recursive: true, force: true })
  fs.mkdirSync(path.dirname(packages), { recursive: true })
  fs.symlinkSync(python.env['PYTHONPATH']!, packages, 'junction')
  const { typeshedPath: _ours, ...config } = JSON.parse(buildPyrightConfig([{ root: '', extraPaths: [] }])) as Record<
    string,
    unknown
  >
  for (const [name, text] of Object.entries({
    ...files,
    'pyrightconfig.json': JSON.stringify({ ...config, venvPath: project }),
  }))
    fs.writeFileSync(path.join(project, name), text)
  const server = speak(project)
  const root = pathToFileURL(project).href
  await server.ask('initialize', {
    ...initialize.request,
    rootUri: root,
    workspaceFolders: [{ uri: root, name: 'lab' }],
  })
  server.tell('initialized', {})
  return server
}

interface Message {
  id?: number
  method?: string
  params?: unknown
  result?: unknown
}

/** Exchanges messages with the program over its standard input and output. Each message has a header. */
function speak(project: string): LanguageServer {
  const child = spawn(process.execPath, [SERVER, '--stdio'], { cwd: project, stdio: ['pipe', 'pipe', 'ignore'] })
  const answers = new Map<number, (result: unknown) => void>()
  const waiting = new Map<string, (params: unknown) => void>()
  const post = (message: Message) => {
    const body = Buffer.from(JSON.stringify({ jsonrpc: '2.0', ...message }))
    child.stdin.write(`Content-Length: ${body.length}\r\n\r\n`)
    child.stdin.write(body)
  }
  const take = ({ id, method, params, result }: Message) => {
    if (method === undefined) answers.get(id!)?.(result)
    else if (id === undefined) waiting.get(method)?.(params)
    else post({ id, result: initialize.answer(method, params) ?? null })
  }
  let rest = Buffer.alloc(0)
  child.stdout.on('data', (chunk: Buffer) => {
    rest = Buffer.concat([rest, chunk])
    for (let body = rest.indexOf('\r\n\r\n') + 4; body > 3; body = rest.indexOf('\r\n\r\n') + 4) {
      const end = body + Number(/Content-Length: (\d+)/i.exec(rest.subarray(0, body).toString())![1])
      if (rest.length < end) return
      const message = JSON.parse(rest.subarray(body, end).toString()) as Message
      rest = rest.subarray(end)
      take(message)
    }
  })
  let last = 0
  return {
    ask: (method, params) =>
      new Promise((resolve) => {
        answers.set(++last, resolve)
        post({ id: last, method, params })
      }),
    tell: (method, params) => post({ method, params }),
    heard: (method) => new Promise((resolve) => waiting.set(method, resolve)),
    address: (file) => pathToFileURL(path.join(project, file)).href,
    stop: () => void child.kill(),
  }
}
