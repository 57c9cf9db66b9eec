import { spawnSync } from 'node:child_process'
import { cpSync, readFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import path from 'node:path'
import { init, parse } from 'es-module-lexer'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { ImageManifest } from '../../../src/process/image.ts'
import { frameEncoder } from '../../../src/runtime/remote/framing.ts'
import { createWebSocketOpener } from '../../../src/runtime/remote/index.ts'
import { createNodeRuntime } from '../../../src/runtime/node/index.ts'
import { openAccount } from '../../../src/runtime/webcontainer/account.ts'
import type { WebContainerOptions, WebContainerRuntime } from '../../../src/runtime/webcontainer/index.ts'
import { HOST_FOLDER, toFileSystemTree } from '../../../src/runtime/webcontainer/files.ts'
import { listFiles } from '../../../src/node/system/files.ts'
import { ROOT } from '../../../src/node/system/paths.ts'
import { copyImage } from '../../../tools/host/package.ts'
import { conformance } from '../conformance.ts'
import { faultyPair, runRequest, SINGLE } from '../labs.ts'
import { hashesOfRuns } from '../hashes-of.ts'
import { fresh, Watched } from '../watched.ts'
import { createDouble } from './double.ts'
import { packHost, runtimeInDouble, type PackedHost } from './in-double.ts'

const TEMPLATES = path.join(ROOT, 'sandbox-templates')
const template = (name: string): Record<string, string> =>
  Object.fromEntries(
    listFiles(path.join(TEMPLATES, name)).map((file) => [file, readFileSync(path.join(TEMPLATES, name, file), 'utf8')]),
  )

let host: PackedHost
beforeAll(async () => {
  host = await packHost()
}, 120_000)
afterAll(() => host.remove())

const runtimeOn = (
  double: ReturnType<typeof createDouble>,
  more: Partial<WebContainerOptions> = {},
): WebContainerRuntime => runtimeInDouble(double, host, more)

describe('[W1] [W10] the sandbox port in a WebContainer, over a double of its API', { timeout: 120_000 }, () => {
  const double = createDouble()
  let runtime: WebContainerRuntime
  beforeAll(() => {
    runtime = runtimeOn(double)
  })
  afterAll(() => runtime.dispose())
  for (const { name, run } of conformance) it(name, () => run(runtime))

  it("booted with the page's own embedder policy", () => {
    expect(double.booted[0]).toMatchObject({ coep: 'credentialless' })
  })

  it("reports the container's Node.js", () => {
    expect(runtime.facts()).toMatchObject({ node: process.versions.node, hasJspi: true })
  })

  it('[L1] the same seed, files and commands have the same hash as on a thread of this program', async () => {
    const own = createNodeRuntime()
    const runs = [1, 2].map((seed) => faultyPair(seed))
    expect(await hashesOfRuns(runtime, runs)).toEqual(await hashesOfRuns(own, runs))
    own.dispose()
  })
})

it('[W8] a site without PostgreSQL says so', { timeout: 120_000 }, async () => {
  const real = fetch
  vi.stubGlobal('fetch', async (url: string, init?: RequestInit) => {
    if (url.includes('/optional/')) return new Response('', { status: 404 })
    if (!url.includes('manifest.json')) return real(url, init)
    const manifest = (await (await real(url, init)).json()) as ImageManifest
    return Response.json({
      ...manifest,
      optional: manifest.optional.map((file) => ({ ...file, leftOut: 'PostgreSQL' })),
    })
  })
  const runtime = runtimeOn(createDouble(), await host.inNewTab())
  onTestFinished(() => {
    vi.unstubAllGlobals()
    runtime.dispose()
  })
  const compose = 'services: {db: {image: "postgres:17", environment: {POSTGRES_PASSWORD: secret}}}'
  const watched = await Watched.start(runtime, runRequest({ 'compose.yaml': compose }, { virtualTime: 1e9 }))
  watched.run.pace({ mode: 'finish' })
  await watched.until(() => watched.summary !== null)
  expect(JSON.stringify([watched.events, watched.summary])).toContain('This site was built without PostgreSQL')
})

it('[W8] a program that is not the one in the list is refused', { timeout: 120_000 }, async () => {
  const real = fetch
  vi.stubGlobal('fetch', (url: string, init?: RequestInit) =>
    url.includes('/host/dist/main.js') ? Promise.resolve(new Response('// another version')) : real(url, init),
  )
  onTestFinished(() => void vi.unstubAllGlobals())
  await expect((await host.inNewTab()).hostFiles()).rejects.toThrow('dist/main.js arrived incomplete or damaged')
})

it('[W3] the package imports nothing but Node and itself, and depends on nothing', async () => {
  await init()
  const programs = listFiles(path.join(host.folder, 'dist'))
  const imported = programs.flatMap((name) =>
    parse(readFileSync(path.join(host.folder, 'dist', name), 'utf8'))[0].flatMap(
      (one) => ('specifier' in one && one.specifier) || [],
    ),
  )
  expect(programs).toEqual(expect.arrayContaining(['main.js', 'child.js', 'worker.js']))
  expect(imported.length).toBeGreaterThan(10)
  expect(imported.filter((name) => !isBuiltin(name) && !name.startsWith('./'))).toEqual([])
  expect(JSON.parse(readFileSync(path.join(host.folder, 'package.json'), 'utf8'))).not.toHaveProperty('dependencies')
})

describe.for([
  ['a terminal that cannot be made raw', false],
  ['a real pseudoterminal', true],
] as const)('[W13] on %s', { timeout: 120_000 }, ([, hasRealTerminal]) => {
  it('large messages pass both ways, printed frames stay text, and a damaged one ends the run', async ({ skip }) => {
    skip(hasRealTerminal && process.platform === 'win32', 'Python has no pty module on Windows; use WSL')
    let screen = ''
    let isDamaging = false
    const onOutput = (chunk: string): string => {
      screen += chunk
      return isDamaging ? chunk.replaceAll('\r', 'noise\r') : chunk
    }
    const runtime = runtimeOn(createDouble({ hasRealTerminal, onOutput }))
    onTestFinished(() => runtime.dispose())
    await runtime.warm()
    // There is no control port.
    expect([...runtime.previews]).toEqual([])

    // This learner even knows the token.
    const token = /([0-9a-f]{32}):host:/.exec(screen)![1]!
    const note = frameEncoder(token, 'host')('{"type":"exited"}') + 'Grüße 🌍 \x03\x04\n'.repeat(2000)
    const program = `import os, sys
assert 'FAULTLINE_TOKEN' not in os.environ
note = open('note.txt').read()
print(note, end='')
print(note, end='', file=sys.stderr)`
    const files = { 'note.txt': note, 'large.txt': 'x'.repeat(2_000_000) }
    const printed = { stdout: '', stderr: '' }
    const { code } = await runtime.exec(
      { argv: ['python', '-c', program], files, cwd: '/app', env: {}, seed: 1, epoch: 0 },
      (stream, text) => (printed[stream] += text),
    )
    expect([code, printed]).toEqual([0, { stdout: note, stderr: note }])
    expect(screen.includes(`${token}:page:`), 'the input is echoed').toBe(!hasRealTerminal)

    const watched = await Watched.start(runtime, runRequest(SINGLE, { runId: fresh() }))
    isDamaging = true
    watched.run.pace({ mode: 'max' })
    await watched.until(() => watched.summary !== null)
    expect(watched.summary!.detail).toMatch(/cannot be read: frame \d+ is damaged\. Reload/)
  })
})

const TOKEN = 'a'.repeat(32)
it.each([
  ['ends with its input', [], TOKEN, '', 0, `${TOKEN}:host:`],
  ['reports damaged input', [], TOKEN, `${TOKEN}:page:nonsense\n`, 2, 'frame 0 is damaged'],
  ['needs a token', [], '', '', 2, 'set FAULTLINE_TOKEN'],
  ['refuses an option that it would ignore', ['--seed', '2'], TOKEN, '', 2, 'cannot be used with'],
])('[W13] faultline-host --stdio %s', { timeout: 60_000 }, (_, args, token, input, code, message) => {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [path.join(host.folder, 'dist/main.js'), '--stdio', ...args],
    {
      input,
      env: { FAULTLINE_TOKEN: token },
      encoding: 'utf8',
      timeout: 50_000,
    },
  )
  expect([status, stdout + stderr]).toEqual([code, expect.stringContaining(message)])
})

const BROKERS = ['kafka', 'rabbitmq', 'redis']

/** Waits until a container has this many open ports. */
const previews = (runtime: WebContainerRuntime, count: number): Promise<void> =>
  new Promise((resolve) => {
    const look = (): void => {
      if (runtime.previews.size === count) resolve()
    }
    runtime.onPreviews(look)
    look()
  })

describe('[W3] each template starts and answers', { timeout: 120_000 }, () => {
  const names = listFiles(TEMPLATES)
    .filter((name) => /^[^/]+\/compose\.yaml$/.test(name))
    .map((name) => path.dirname(name))
  it.each(names)('%s', async (name) => {
    const double = createDouble()
    const runtime = runtimeOn(double)
    const watched = await Watched.start(runtime, runRequest(template(name), { runId: fresh() }))
    watched.run.pace({ mode: 'paced', speed: 1 })
    await watched.until(() => watched.has('process.ready', name === 'order-platform' ? 'shop' : 'orders'))
    const published = name === 'fastapi-pair' ? 2 : 1
    await previews(runtime, published)
    // Uses the port that the container publishes, like a preview frame.
    const answers = await Promise.all(
      [...runtime.previews.values()].map(async (url) => (await fetch(`${url}/health`)).json()),
    )
    expect(answers).toEqual(answers.map(() => ({ status: 'ok' })))
    await watched.until(
      () => watched.find('http.request', (event) => event.path === '/health' && event.from === 'client') !== undefined,
    )
    // The service has also connected to its broker, if it has one.
    const connected = new Set(
      watched.events.flatMap((event) =>
        event.kind === 'net.established' && event.from === 'orders' ? [event.to] : [],
      ),
    )
    expect([...connected]).toEqual(BROKERS.filter((broker) => name === `fastapi-${broker}`))
    await watched.run.stop()
    await previews(runtime, 0)
    const files = template(name)
    const checks = Object.fromEntries(Object.entries(files).filter(([file]) => file.startsWith('checks/')))
    const verdict = await runtime.check(
      { run: runRequest(files, { runId: fresh() }), checks, seeds: [1] },
      { result: () => {}, log: () => {} },
    )
    const expected = { 'fastapi-pair': 3, 'order-platform': 1 }[name] ?? 2
    expect(verdict.results.map(({ outcome, message }) => message || outcome)).toEqual(Array(expected).fill('passed'))
    runtime.dispose()
  })

  it.each(names)('%s has the package.json that npm starts below', (name) => {
    const read = (of: string) => ({ ...JSON.parse(template(of)['package.json']!), name: '', description: '' }) as object
    expect(read(name)).toEqual(read('fastapi-redis'))
  })

  it('[W10] by npm install and npm start, without a page; its control port wants only the token', async () => {
    const container = await createDouble().api.WebContainer.boot()
    await container.mount(toFileSystemTree(template('fastapi-redis')), { mountPoint: 'project' })
    cpSync(host.folder, path.join(container.workdir, HOST_FOLDER), { recursive: true })
    copyImage(path.join(container.workdir, HOST_FOLDER, 'sandbox'))
    const open = new Map<number, string>()
    container.on('server-ready', (port, url) => open.set(port, url))
    expect(await (await container.spawn('npm', ['install', `../${HOST_FOLDER}`], { cwd: 'project' })).exit).toBe(0)
    await container.spawn('npm', ['start', '--', '--any-port'], { cwd: 'project', env: { FAULTLINE_TOKEN: 'right' } })
    await vi.waitFor(
      async () => {
        const healthy = await Promise.all(
          [...open.values()].map((url) =>
            fetch(`${url}/health`).then(
              ({ ok }) => ok,
              () => false,
            ),
          ),
        )
        expect(healthy).toContain(true)
      },
      { timeout: 100_000, interval: 100 },
    )
    const control = open.get(4180)!
    const connect = (token: string) =>
      createWebSocketOpener(`${control.replace('http', 'ws')}/?token=${token}`)({ text() {}, gone() {} })
    ;(await connect('right')).close()
    await expect(connect('wrong')).rejects.toThrow('does not recognise')
    expect((await fetch(`${control}/bridge`)).status).toBe(200)
    container.teardown()
  })
})

describe('[W14] files on request', { timeout: 120_000 }, () => {
  const run = (runtime: WebContainerRuntime, program: string) =>
    runtime.exec({ argv: ['python', '-c', program], files: {}, cwd: '/app', env: {}, seed: 1, epoch: 0 }, () => {})

  it('a file is sent when a program first needs it, and again after a failed download', async () => {
    const sandboxFile = vi.fn(host.sandboxFile)
    const runtime = runtimeOn(createDouble(), { sandboxFile })
    onTestFinished(() => runtime.dispose())
    await runtime.warm()
    const first = Object.keys(await host.hostFiles())
    expect(first.filter((name) => /optional|more\.bin|(rare|cloud|grpc)\.zip/.test(name))).toEqual([])
    expect(sandboxFile).not.toHaveBeenCalled()

    sandboxFile.mockRejectedValueOnce(new Error('The network is down.'))
    await expect(run(runtime, 'import msgspec')).rejects.toThrow(
      'This is not caused by your code. The network is down.',
    )
    for (const _ of [1, 2]) expect(await run(runtime, 'import msgspec')).toMatchObject({ code: 0 })
    expect(sandboxFile.mock.calls.flat()).toEqual(['more.bin', 'more.bin', 'optional/packs/msgspec.zip'])
  })

  it('the page sends nothing that the manifest does not list', async () => {
    await expect(host.sandboxFile('../host/files.json')).rejects.toThrow('has lost')
  })
})

describe('[W2] after the start', { timeout: 120_000 }, () => {
  it('an error inside ends the run with its words; the next run has a new container, with the same key', async () => {
    const double = createDouble()
    openAccount(double.api, { apiKey: 'of-an-account' }, null as never, () => {})
    const runtime = runtimeOn(double)
    const watched = await Watched.start(runtime, faultyPair(1))
    double.raise('out of memory')
    await watched.until(() => watched.summary !== null)
    expect(watched.summary!.detail).toContain('no memory left')
    await conformance[0]!.run(runtime)
    expect([double.keys, double.booted.length]).toEqual([['of-an-account'], 2])
    runtime.dispose()
  })
})
