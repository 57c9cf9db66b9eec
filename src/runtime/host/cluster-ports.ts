import type { Server } from 'node:net'
import type { EventOf } from '../../contract/events.ts'
import type { Lab } from '../../contract/lab.ts'
import { listenOnLoopback, type Refusal } from './listen.ts'
import { createPortAddress, relayServer, type Address, type PortOptions } from './ports.ts'
import type { Relays } from './relays.ts'

export interface ClusterPortOptions extends PortOptions {
  /** Called when Services have got ports. Each of `refusals` says why one could not be opened, and what to do. */
  onPublish?(opened: Address[], refusals: string[]): void
}

/**
 * [KU7] The real ports of a cluster's LoadBalancer and NodePort Services. They come and go with the Services, so one
 * that cannot be opened does not stop the lab.
 */
export class ClusterPorts {
  readonly #lab: Lab
  readonly #relays: Relays
  /** The session's list, which this keeps up to date. */
  readonly #addresses: Address[]
  readonly #options: ClusterPortOptions
  /** By the published port. One that was refused has no servers. */
  readonly #servers = new Map<number, Server[]>()
  #last: Promise<void> = Promise.resolve()
  #isClosed = false

  constructor(lab: Lab, relays: Relays, addresses: Address[], options: ClusterPortOptions) {
    this.#lab = lab
    this.#relays = relays
    this.#addresses = addresses
    this.#options = options
  }

  follow({ services }: EventOf<'cluster.services'>): void {
    const wanted = services.flatMap(({ name, published }) => {
      const broker = this.#lab.services.find((service) => service.name === name)?.broker
      return published.map((port) => createPortAddress(name, broker, port))
    })
    this.#last = this.#last.then(() => this.#open(wanted))
  }

  close(): void {
    this.#isClosed = true
    this.#keepOnly([])
  }

  async #open(wanted: Address[]): Promise<void> {
    this.#keepOnly(wanted)
    const opened: Address[] = []
    const refusals: string[] = []
    for (const address of wanted) {
      if (this.#isClosed || this.#servers.has(address.published)) continue
      const make = (): Server => relayServer(this.#relays, address.published)
      let found = await listenOnLoopback(address.published, make)
      if (typeof found !== 'object' && this.#options.anyPort) found = await listenOnLoopback(0, make)
      this.#servers.set(address.published, typeof found === 'object' ? found.servers : [])
      if (typeof found === 'object') opened.push({ ...address, port: found.port })
      else refusals.push(refusalOf(address, found))
    }
    if (this.#isClosed) return this.#keepOnly([])
    this.#addresses.push(...opened)
    if (opened.length + refusals.length > 0) this.#options.onPublish?.(opened, refusals)
  }

  #keepOnly(wanted: Address[]): void {
    for (const [port, servers] of this.#servers) {
      if (wanted.some(({ published }) => published === port)) continue
      for (const server of servers) server.close()
      this.#servers.delete(port)
      const at = this.#addresses.findIndex(({ published }) => published === port)
      if (at >= 0) this.#addresses.splice(at, 1)
    }
  }
}

function refusalOf({ service, published }: Address, why: Refusal): string {
  const reason = why === 'taken' ? 'is in use by another program' : 'cannot be opened by this user'
  return `Port ${published} on this computer ${reason}, so the Service ${service} cannot be reached there. Give the Service another port, or start the host with --any-port.`
}
