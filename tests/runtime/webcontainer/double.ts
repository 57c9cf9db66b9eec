import { spawn as spawnChild, type ChildProcess } from 'node:child_process'
import { watch } from 'node:fs'
import { mkdir, mkdtemp, readdir, readFile, realpath, rename, rm, symlink, writeFile } from 'node:fs/promises'
import { createServer, type AddressInfo, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import type {
  BootOptions,
  FileSystemAPI,
  FileSystemTree,
  LoadFilesOptions,
  SpawnOptions,
  WebContainerProcess,
} from '@webcontainer/api'
import type { Container, ContainerApi } from '../../../src/runtime/webcontainer/api.ts'
import { preloadOf, withFault, type Fault } from './double-fault.ts'
import { cookedTerminal, ON_PTY, realTerminal } from './terminal.ts'

/**
 * Implements `@webcontainer/api` on this machine, with a real folder, real Node processes and npm itself. It offers a
 * subset of the package's API (checked by double.test.ts), and its processes see the same environment as in a
 * WebContainer.
 */
const HOOK = fileURLToPath(new URL('./inside.mjs', import.meta.url))

export interface DoubleOptions {
  /** How it fails. */
  fault?: Fault
  /** A folder to put at the front of its processes' PATH. */
  bin?: string
  /** Whether processes get a pseudoterminal of the operating system, instead of the simulated one. */
  hasRealTerminal?: boolean
  /** Sees each chunk of a process's output, and returns what the page gets. */
  onOutput?(chunk: string): string
}

type Events = {
  'server-ready': [number, string]
  port: [number, 'open' | 'close', string]
  error: [{ message: string }]
}
type Listener = (...args: never[]) => void

export function createDouble(options: DoubleOptions = {}): {
  api: ContainerApi
  booted: BootOptions[]
  keys: string[]
  raise(message: string): void
  /** Resolves when a call hangs, as the fault demands. */
  hung: Promise<void>
  isBooted(): boolean
} {
  let current: DoubleContainer | null = null
  let tearingDown: Promise<void> = Promise.resolve()
  const booted: BootOptions[] = []
  const keys: string[] = []

  const WebContainer = {
    async boot(this: void, bootOptions: BootOptions = {}): Promise<Container> {
      await tearingDown
      if (current) throw new Error('Only a single WebContainer instance can be booted')
      booted.push(bootOptions)
      const container = await DoubleContainer.open(bootOptions.workdirName ?? 'work', options, (ending) => {
        current = null
        tearingDown = ending
      })
      current = container
      return container as unknown as Container
    },
  }
  const configureAPIKey = (key: string): void => {
    if (booted.length > 0) throw new Error('`configureAPIKey` should always be called before `WebContainer.boot`')
    keys.push(key)
  }
  const raise = (message: string): void => {
    if (current) DoubleContainer.fail(current, message)
  }
  const { promise: hung, resolve: onHang } = Promise.withResolvers<void>()
  const boot = options.fault ? withFault(WebContainer.boot, options.fault, { raise, onHang }) : WebContainer.boot
  return {
    api: { WebContainer: { boot }, configureAPIKey, auth: null as never },
    booted,
    keys,
    raise,
    hung,
    isBooted: () => current !== null,
  }
}

export class DoubleContainer {
  readonly fs: FileSystemAPI
  readonly path: string
  readonly workdir: string
  /** Private, like the package's own, so it is not part of the API. */
  #listeners = new Map<keyof Events, Set<Listener>>()
  #processes = new Set<ChildProcess>()
  #reports: Server
  #root: string
  #options: DoubleOptions
  #onTeardown: (ending: Promise<void>) => void
  #tornDown = false

  static async open(
    name: string,
    options: DoubleOptions,
    onTeardown: (ending: Promise<void>) => void,
  ): Promise<DoubleContainer> {
    const root = await realpath(await mkdtemp(path.join(tmpdir(), 'double-')))
    await mkdir(path.join(root, name))
    const reports = createServer().listen(0, '127.0.0.1')
    await new Promise((resolve) => {
      reports.once('listening', resolve)
    })
    return new DoubleContainer(root, path.join(root, name), reports, options, onTeardown)
  }

  private constructor(
    root: string,
    workdir: string,
    reports: Server,
    options: DoubleOptions,
    onTeardown: (ending: Promise<void>) => void,
  ) {
    this.#root = root
    this.#options = options
    this.workdir = workdir
    this.#reports = reports
    this.#onTeardown = onTeardown
    this.path = [options.bin, path.dirname(process.execPath), process.env['PATH']].filter(Boolean).join(path.delimiter)
    this.fs = filesIn(workdir)
    reports.on('connection', (socket) => {
      /** The container's ports that this process uses, with the real ports on this machine. */
      const ports = new Map<number, number>()
      createInterface({ input: socket }).on('line', (line) => {
        const { port, at, open } = JSON.parse(line) as { port: number; at: number; open: boolean }
        if (open) this.#opened(ports, port, at)
        else this.#closed(ports, port)
      })
      socket.on('error', () => {})
      socket.on('close', () => {
        for (const port of [...ports.keys()]) this.#closed(ports, port)
      })
    })
  }

  async mount(tree: FileSystemTree | Uint8Array | ArrayBuffer, options: LoadFilesOptions = {}): Promise<void> {
    if (tree instanceof Uint8Array || tree instanceof ArrayBuffer) throw new Error('the double mounts trees only')
    await put(path.join(this.workdir, options.mountPoint ?? ''), tree)
  }

  async spawn(
    command: string,
    argsOrOptions: string[] | SpawnOptions = [],
    more: SpawnOptions = {},
  ): Promise<WebContainerProcess> {
    const [args, { cwd = '.', env = {} }] = Array.isArray(argsOrOptions) ? [argsOrOptions, more] : [[], argsOrOptions]
    const { hasRealTerminal, onOutput = (chunk: string) => chunk } = this.#options
    const argv = [...(hasRealTerminal ? ON_PTY : []), command, ...args]
    const child = spawnChild(argv[0]!, argv.slice(1), {
      cwd: path.join(this.workdir, cwd),
      detached: true,
      stdio: 'pipe',
      env: {
        PATH: this.path,
        HOME: this.#root,
        npm_config_cache: path.join(this.#root, '.npm'),
        npm_config_offline: 'true',
        npm_config_update_notifier: 'false',
        NODE_OPTIONS: `--import=${new URL(`file://${HOOK}`).href}${preloadOf(this.#options.fault)}`,
        DOUBLE_REPORTS: String((this.#reports.address() as AddressInfo).port),
        ...Object.fromEntries(Object.entries(env).map(([name, value]) => [name, String(value)])),
      },
    })
    this.#processes.add(child)
    const exit = new Promise<number>((resolve) => {
      child.on('error', () => resolve(127))
      child.on('close', (code) => resolve(code ?? 143))
    }).finally(() => this.#processes.delete(child))
    // The package also ignores a write that fails.
    child.stdin.on('error', () => {})
    const { input, output } = (hasRealTerminal ? realTerminal : cookedTerminal)(child)
    const tap = new TransformStream<string, string>({ transform: (chunk, next) => next.enqueue(onOutput(chunk)) })
    return { exit, input, output: output.pipeThrough(tap), kill: () => killGroup(child), resize() {} }
  }

  on(event: keyof Events, listener: Listener): () => void {
    const listeners = this.#listeners.get(event) ?? new Set()
    this.#listeners.set(event, listeners.add(listener))
    return () => {
      listeners.delete(listener)
    }
  }

  teardown(): void {
    if (this.#tornDown) throw new Error('WebContainer already torn down')
    this.#tornDown = true
    this.#onTeardown(this.#end())
  }

  /** Simulates an error in a container. */
  static fail(container: DoubleContainer, message: string): void {
    container.#emit('error', { message })
  }

  #emit<K extends keyof Events>(event: K, ...args: Events[K]): void {
    for (const listener of [...(this.#listeners.get(event) ?? [])])
      (listener as unknown as (...args: Events[K]) => void)(...args)
  }

  #opened(ports: Map<number, number>, port: number, at: number): void {
    if (ports.has(port)) return
    ports.set(port, at)
    const url = `http://localhost:${at}`
    this.#emit('port', port, 'open', url)
    this.#emit('server-ready', port, url)
  }

  #closed(ports: Map<number, number>, port: number): void {
    const at = ports.get(port)
    if (ports.delete(port)) this.#emit('port', port, 'close', `http://localhost:${at}`)
  }

  async #end(): Promise<void> {
    const ended = [...this.#processes].map(
      (child) =>
        new Promise((resolve) => {
          child.once('close', resolve)
        }),
    )
    for (const child of this.#processes) killGroup(child)
    await Promise.all(ended)
    this.#reports.close()
    await rm(this.#root, { recursive: true, force: true })
  }
}

function killGroup(child: ChildProcess): void {
  try {
    process.kill(-child.pid!, 'SIGKILL')
  } catch {
    // The process has already ended.
  }
}

async function put(folder: string, tree: FileSystemTree): Promise<void> {
  await mkdir(folder, { recursive: true })
  for (const [name, node] of Object.entries(tree)) {
    const at = path.join(folder, name)
    if ('directory' in node) await put(at, node.directory)
    else if ('symlink' in node.file) await symlink(node.file.symlink, at)
    else await writeFile(at, node.file.contents)
  }
}

function filesIn(root: string): FileSystemAPI {
  const at = (name: string): string => path.join(root, name)
  const api = {
    readdir: (name: string, options?: object) => readdir(at(name), options as never),
    readFile: async (name: string, encoding?: BufferEncoding | null) =>
      encoding ? readFile(at(name), encoding) : new Uint8Array(await readFile(at(name))),
    writeFile: (name: string, data: string | Uint8Array) => writeFile(at(name), data),
    mkdir: (name: string, options?: object) => mkdir(at(name), options),
    rm: (name: string, options?: object) => rm(at(name), options),
    rename: (from: string, to: string) => rename(at(from), at(to)),
    watch: (name: string, options: never, listener: never) => watch(at(name), options, listener),
  }
  return api as unknown as FileSystemAPI
}
