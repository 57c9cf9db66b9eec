import { createServer, type Server } from 'node:net'
import { getFileText } from '../../contract/files.ts'
import type { RunRequest } from '../../contract/run.ts'
import { speaksHttp, type ServerSystem } from '../../contract/servers.ts'
import { findComposeFile } from '../../lab/compose/compose-files.ts'
import { publishedLine } from '../../lab/compose/published-port-line.ts'
import { listenOnLoopback, type Refusal } from './listen.ts'
import type { Relays } from './relays.ts'

export interface PortOptions {
  /** If a published port is taken, use any free one instead. */
  anyPort?: boolean
}

/** A published port and where it listens: `port` differs from `published` if that one was taken. */
export interface Address {
  service: string
  published: number
  port: number
  /** Set if the service speaks a protocol of its own instead of HTTP. */
  broker?: ServerSystem
}
export interface OpenPorts {
  addresses: Address[]
  close(): void
}

/** A port of the lab cannot be opened on this machine. The message says which and why, and what to do. */
export class PortRefused extends Error {
  readonly code: 'port-taken' | 'port-forbidden'
  constructor(port: number, service: string, { file, source }: { file: string; source: string }, why: Refusal) {
    const at = publishedLine(source, service, port)
    const where = at === null ? `${service} publishes it` : `${service} publishes it (${file}:${at.line}: ${at.text})`
    const reason = why === 'taken' ? 'is in use by another program' : 'cannot be opened by this user'
    super(`Port ${port} on this computer ${reason}, but ${where}. ${wayOut(port, why, file)}`)
    this.code = why === 'taken' ? 'port-taken' : 'port-forbidden'
  }
}

function wayOut(port: number, why: Refusal, file: string): string {
  // The ports of a SAM template are chosen by the lab.
  if (file === '') return 'Start the host with --any-port, which picks a free port and prints it.'
  const other = port + 10_000 > 65_535 ? port - 10_000 : port + 10_000
  const first = why === 'taken' ? 'Stop that program, write' : 'Write'
  return `${first} a different host port, such as "${other}:...", or start the host with --any-port, which picks a free port and prints it.`
}

function composeIn(files: RunRequest['files']): { file: string; source: string } {
  const file = findComposeFile(files) ?? ''
  return { file, source: getFileText(files, file) ?? '' }
}

/** Its `port` is 0 until it is open. */
export const createPortAddress = (service: string, broker: ServerSystem | undefined, published: number): Address => ({
  service,
  published,
  port: 0,
  ...(speaksHttp(broker) ? {} : { broker: broker! }),
})

export const relayServer = (relays: Relays, published: number): Server =>
  createServer({ allowHalfOpen: true, pauseOnConnect: true }, (socket) => relays.take(socket, published))

/**
 * Opens all ports that the lab publishes, or none, and hands their connections to the relays. The previous lab may
 * still hold some of them: call the returned function to open these once that lab has ended.
 */
export async function openPorts(
  { lab, files }: RunRequest,
  relays: Relays,
  options: PortOptions,
  held: ReadonlySet<number>,
): Promise<() => Promise<OpenPorts>> {
  const servers: Server[] = []
  const published = lab.services.flatMap(({ name, broker, published: ports, workload }) =>
    workload ? [] : ports.map(({ host }) => createPortAddress(name, broker, host)),
  )
  const close = (): void => {
    for (const server of servers) server.close()
    relays.close()
  }
  const open = async (addresses: Address[]): Promise<void> => {
    for (const address of addresses) {
      const { service, published: host } = address
      const make = (): Server => relayServer(relays, host)
      let found = await listenOnLoopback(host, make)
      // A proxy mostly wants port 80, which few users may open, and the other services run without it.
      const mayMove = options.anyPort || lab.services.some((one) => one.name === service && one.broker === 'nginx')
      if (typeof found !== 'object' && mayMove) found = await listenOnLoopback(0, make)
      if (typeof found !== 'object') {
        close()
        throw new PortRefused(host, service, composeIn(files), found)
      }
      servers.push(...found.servers)
      address.port = found.port
    }
  }
  await open(published.filter((address) => !held.has(address.published)))
  return async () => {
    await open(published.filter((address) => held.has(address.published)))
    return { addresses: published, close }
  }
}
