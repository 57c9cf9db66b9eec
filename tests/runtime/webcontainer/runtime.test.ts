import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { RuntimeUnavailable } from '../../../src/contract/runtime-unavailable.ts'
import type { ImageManifest } from '../../../src/process/image.ts'
import { frameEncoder } from '../../../src/runtime/remote/framing.ts'
import { createWebSocketOpener } from '../../../src/runtime/remote/index.ts'
import { createNodeRuntime } from '../../../src/runtime/node/index.ts'
import { openAccount } from '../../../src/runtime/webcontainer/account.ts'
import type { Environment } from '../../../src/runtime/webcontainer/environment.ts'
import type { WebContainerOptions, WebContainerRuntime } from '../../../src/runtime/webcontainer/index.ts'
import { HOST_FOLDER, toFileSystemTree } from '../../../src/runtime/webcontainer/project.ts'
import { listFiles } from '../../../src/node/system/files.ts'
import { ROOT } from '../../../src/node/system/paths.ts'
import { conformance } from '../conformance.ts'
import { faultyPair, runRequest, SINGLE } from '../labs.ts'
import { hashesOfRuns } from '../hashes-of.ts'
import { fresh, Watched } from '../watched.ts'
import { createDouble } from './double.ts'
import { isolated, packHost, runtimeInDouble, type PackedHost } from './in-double.ts'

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
): WebContainerRuntime => runtimeInDouble(double, host, { project: template('fastapi-service'), ...more })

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
  const runtime = runtimeOn(createDouble(), { hostFiles: host.download })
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
  await expect(host.download()).rejects.toThrow('dist/main.js arrived incomplete or damaged')
})

it('[W3] the package imports nothing but Node and itself, and depends on nothing', () => {
  const programs = listFiles(path.join(host.folder, 'dist'))
  const imported = programs.flatMap((name) =>
    [
      ...readFileSync(path.join(host.folder, 'dist', name), 'utf8').matchAll(
        /(?:\bfrom\s*["']|\bimport\s*["']|\bimport\s*\(\s*["'`])([@.\w][@\w./:-]*)["'`]/g,
      ),
    ].map((match) => match[1]!),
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

describe('[W3] each template installs, starts and answers through npm', { timeout: 120_000 }, () => {
  const names = listFiles(TEMPLATES)
    .filter((name) => /^[^/]+\/compose\.yaml$/.test(name))
    .map((name) => path.dirname(name))
  it.each(names)('%s', async (name) => {
    const double = createDouble()
    const runtime = runtimeOn(double, { project: template(name) })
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

  it('[W10] by npm install and npm start, without a page; its control port wants only the token', async () => {
    const container = await createDouble().api.WebContainer.boot()
    await container.mount(toFileSystemTree(template('fastapi-redis')), { mountPoint: 'project' })
    for (const [name, content] of Object.entries(await host.files())) {
      await container.fs.mkdir(path.posix.join(HOST_FOLDER, path.posix.dirname(name)), { recursive: true })
      await container.fs.writeFile(path.posix.join(HOST_FOLDER, name), content)
    }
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

describe('[W2] every way it fails is told, with the way on', { timeout: 120_000 }, () => {
  const failure = async (
    environment: Partial<Environment>,
    more: Partial<WebContainerOptions> = {},
    double = createDouble(),
  ): Promise<RuntimeUnavailable> => {
    // None of these gets as far as the host.
    const hostFiles = async () => ({ 'package.json': '{"name": "faultline-host", "version": "0.0.0"}' })
    const runtime = runtimeOn(double, { environment: { ...isolated, ...environment }, hostFiles, ...more })
    const error: unknown = await runtime.warm().then(
      () => null,
      (reason: unknown) => reason,
    )
    runtime.dispose()
    expect(error).toBeInstanceOf(RuntimeUnavailable)
    return error as RuntimeUnavailable
  }

  it.each([
    [
      'no cross-origin isolation',
      { crossOriginIsolated: false },
      'not-isolated',
      'not cross-origin isolated',
      'isolated.html',
    ],
    ['a browser without shared memory', { hasSharedMemory: false }, 'unsupported', 'shared memory', 'Safari 16.4'],
    ['a browser without service workers', { hasServiceWorker: false }, 'unsupported', 'service workers', 'Chromium'],
    [
      'its host cannot be reached',
      { reach: () => Promise.reject(new TypeError('Failed to fetch')) },
      'unreachable',
      'stackblitz.com, which cannot be reached from here (Failed to fetch)',
      'firewall',
    ],
  ] as const)('%s', async (_, environment, reason, message, help) => {
    const error = await failure(environment)
    expect([error.reason, error.message, error.help]).toEqual([
      reason,
      expect.stringContaining(message),
      expect.stringContaining(help),
    ])
  })

  it('an install that fails, with what npm says', async () => {
    const { reason, message } = await failure(
      {},
      { project: { 'package.json': '{"dependencies": {"a-package-that-is-nowhere": "1.0.0"}}' } },
    )
    expect(reason).toBe('install-failed')
    expect(message).toMatch(/ended with code 1:[^]*a-package-that-is-nowhere/)
  })

  it('a start that ends at once, with what it says', async () => {
    const { reason, message } = await failure(
      {},
      {
        project: {
          'package.json': '{"scripts": {"start": "node -e \'console.error(\\"no such luck\\"); process.exit(3)\' --"}}',
        },
      },
    )
    expect(reason).toBe('ended')
    expect(message).toContain('no such luck')
  })

  it('no memory, and a second boot', async () => {
    expect(
      (await failure({}, {}, createDouble({ bootError: new RangeError('Array buffer allocation failed') }))).reason,
    ).toBe('out-of-memory')
    const double = createDouble()
    const other = await double.api.WebContainer.boot()
    expect((await failure({}, {}, double)).reason).toBe('second-boot')
    other.teardown()
  })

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
