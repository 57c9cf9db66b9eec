import { spawn, type ChildProcess } from 'node:child_process'
import fs from 'node:fs'
import http from 'node:http'
import net, { type AddressInfo } from 'node:net'
import path from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { HOME } from '../../src/contract/container.ts'
import type { Files } from '../../src/contract/files.ts'
import type { ExportInput } from '../../src/lab/export/export-input.ts'
import { listProcessNames, type Lab, type LabService } from '../../src/contract/lab.ts'
import type { Running } from '../conformance/servers/driver.ts'
import type { CPython } from '../parity/cpython.ts'
import type { Addresses } from './addresses.ts'
import { contained } from './container.ts'
import { listeningOn, runInitScripts, unpackImage } from './image.ts'

/**
 * The services of a project as processes of this machine, with the control address at which its checks start and kill
 * them.
 */
export class Programs {
  readonly #lab: Lab
  readonly #files: Files
  readonly #python: CPython
  readonly #folder: string
  readonly #addresses: Addresses
  readonly #brokers: ReadonlyMap<string, Running>
  readonly #running = new Map<string, ChildProcess>()
  #lives = 0

  constructor(
    { lab, files }: ExportInput,
    python: CPython,
    folder: string,
    addresses: Addresses,
    brokers: ReadonlyMap<string, Running>,
  ) {
    this.#lab = lab
    this.#files = files
    this.#python = python
    this.#folder = folder
    this.#addresses = addresses
    this.#brokers = brokers
    process.once('exit', this.stopAll)
  }

  /** Listens for POST /OPERATION/PROCESS, and returns the address. */
  async control(): Promise<{ url: string; close(): void }> {
    const server = http.createServer((request, response) => {
      const [, operation = '', name = ''] = request.url!.split('/')
      this.#operation(operation, decodeURIComponent(name)).then(
        (answer) => {
          response.end(JSON.stringify(answer ?? null))
        },
        (error: unknown) => {
          response.writeHead(500).end(JSON.stringify(String(error)))
        },
      )
    })
    await new Promise<void>((resolve) => {
      server.listen(0, '127.0.0.1', resolve)
    })
    return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => server.close() }
  }

  /** What all programs have printed. */
  logs(): string {
    const names = this.#lab.services.flatMap(listProcessNames).filter((name) => fs.existsSync(this.#logOf(name)))
    return names.map((name) => `--- ${name}\n${fs.readFileSync(this.#logOf(name), 'utf8')}`).join('')
  }

  readonly stopAll = (): void => {
    process.off('exit', this.stopAll)
    for (const child of this.#running.values()) child.kill('SIGKILL')
  }

  async #operation(operation: string, name: string): Promise<unknown> {
    const broker = this.#brokers.get(name)
    switch (operation) {
      case 'fresh':
        return await this.#fresh()
      case 'crash':
        return broker ? await broker.crash() : await this.#end(name, 'SIGKILL')
      case 'stop':
        return broker ? await broker.stop() : await this.#end(name, 'SIGTERM')
      case 'restart':
        if (broker) return await broker.restart()
        await this.#end(name, 'SIGKILL')
        return this.#start(name)
      case 'running':
        return broker !== undefined || this.#running.has(name)
      case 'logs':
        return fs.existsSync(this.#logOf(name)) ? fs.readFileSync(this.#logOf(name), 'utf8') : ''
      default:
        throw new Error(`no operation ${operation}`)
    }
  }

  /** Restarts everything with empty disks. */
  async #fresh(): Promise<void> {
    this.#lives++
    const programs = this.#lab.services.filter(({ broker }) => broker === undefined).flatMap(listProcessNames)
    await Promise.all(programs.map((name) => this.#end(name, 'SIGKILL')))
    await Promise.all([...this.#brokers.values()].map((broker) => broker.fresh()))
    for (const service of this.#lab.services.filter(({ broker }) => broker === 'postgres'))
      runInitScripts(service, this.#files, this.#brokers.get(service.name)!.address)
    const started = new Map<string, Promise<void>>()
    const startInTurn = async (service: LabService): Promise<void> => {
      for (const { service: name, condition } of service.dependsOn) {
        const other = this.#lab.services.find((one) => one.name === name && one.broker === undefined)
        if (other) await start(other).then(() => this.#reached(other, condition))
      }
      for (const name of listProcessNames(service)) this.#start(name)
    }
    const start = (service: LabService): Promise<void> => {
      if (!started.has(service.name)) started.set(service.name, startInTurn(service))
      return started.get(service.name)!
    }
    await Promise.all(this.#lab.services.filter(({ broker }) => broker === undefined).map(start))
  }

  /** Waits for a condition of `depends_on`. A service that listens counts as healthy. */
  async #reached(service: LabService, condition: LabService['dependsOn'][number]['condition']): Promise<void> {
    if (condition === 'service_started') return
    const [port] = service.ports
    for (const name of listProcessNames(service))
      while (this.#running.has(name)) {
        if (condition === 'service_healthy' && (port === undefined || (await listens(this.#addresses.own(name), port))))
          break
        await setTimeout(50)
      }
  }

  #service(process: string): LabService {
    const found = this.#lab.services.find((service) => listProcessNames(service).includes(process))
    if (!found) throw new Error(`there is no process ${process}`)
    return found
  }

  #start(name: string): void {
    const service = this.#service(name)
    const { command, environment, volumes = [], cwd = HOME } = service
    const folder = path.join(this.#folder, '.containers', name)
    const log = fs.openSync(this.#logOf(name), 'a')
    const bin = path.dirname(this.#python.command)
    const [program = '', ...args] = bound(command, this.#addresses.own(name))
    for (const [file, content] of Object.entries(this.#files))
      if (file.endsWith('.py') && volumes.some((volume) => `./${file}`.startsWith(`${volume.name}/`)))
        fs.writeFileSync(path.join(this.#folder, file), listeningOn(this.#addresses.own(name), file, content))
    const started = contained(
      {
        folder,
        cwd,
        hosts: this.#addresses.hosts(name),
        mounts: {
          ...unpackImage(service, this.#files, path.join(folder, 'image'), {
            python: this.#python,
            host: this.#addresses.own(name),
          }),
          ...Object.fromEntries(volumes.map((volume) => [volume.target, this.#disk(volume.name)])),
        },
      },
      [path.join(bin, program), ...args],
    )
    const child = spawn(started.command, started.args, {
      stdio: ['ignore', log, log],
      env: {
        PATH: `${bin}:${process.env['PATH'] ?? ''}:/usr/sbin`,
        PYTHONUNBUFFERED: '1',
        PYTHONDONTWRITEBYTECODE: '1',
        TZ: 'UTC',
        ...environment,
      },
    })
    fs.closeSync(log)
    this.#running.set(name, child)
    child.once('exit', () => {
      if (this.#running.get(name) === child) this.#running.delete(name)
    })
  }

  /** Returns the folder of a volume in the present world. */
  #disk(volume: string): string {
    if (volume.startsWith('./')) return path.join(this.#folder, volume)
    const folder = path.join(this.#folder, `.disk-${this.#lives}`, volume)
    fs.mkdirSync(folder, { recursive: true })
    return folder
  }

  async #end(name: string, signal: NodeJS.Signals): Promise<void> {
    const child = this.#running.get(name)
    if (!child) return
    const ended = new Promise((resolve) => {
      child.once('exit', resolve)
    })
    child.kill(signal)
    await ended
  }

  #logOf(name: string): string {
    return path.join(this.#folder, `.${name}.log`)
  }
}

const listens = (host: string, port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = net.connect(port, host, () => {
      socket.destroy()
      resolve(true)
    })
    socket.once('error', () => resolve(false))
  })

/**
 * Makes a server listen on the program's own address instead of all addresses, because other programs use the same
 * port.
 */
function bound(args: string[], host: string): string[] {
  if (args.includes('http.server')) return [...args, '--bind', host]
  const at = args.indexOf('--host')
  return at >= 0
    ? [...args.slice(0, at + 1), host, ...args.slice(at + 2)]
    : args.includes('--port')
      ? [...args, '--host', host]
      : args
}
