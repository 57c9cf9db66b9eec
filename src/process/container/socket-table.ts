import type { ProcessInput, ProcessOutput } from '../../contract/process.ts'

/** A number that an owner has chosen for a connection or a look-up. */
interface Use {
  owner: string
  own: number
}

export interface SocketTableState {
  fds: Map<number, Use>
  lookUps: Map<number, Use>
  ports: Map<number, string>
  /** The container's numbers for the connections that owners have made, by owner and number. */
  numbers: Map<string, number>
  last: number
}

type NetworkOutput = Extract<ProcessOutput, { fd: number } | { kind: 'listen' | 'unlisten' | 'resolve' }>

export const isNetworkOutput = (output: ProcessOutput): output is NetworkOutput =>
  /^(listen|unlisten|resolve|connect|send|shutdown|close|abort|pause|resume|drain|timers)$/.test(output.kind)

/** To the kernel, a container is one process. This table shares its ports and connections among the real owners. */
export class SocketTable {
  state: SocketTableState = { fds: new Map(), lookUps: new Map(), ports: new Map(), numbers: new Map(), last: 0 }

  /** The output as the kernel has to see it; null if it concerns nothing that the owner still has. */
  outgoing(owner: string, output: NetworkOutput): ProcessOutput | null {
    const { fds, lookUps, ports, numbers } = this.state
    if (output.kind === 'listen' || output.kind === 'unlisten') {
      const other = ports.get(output.port) ?? owner
      if (other !== owner)
        return output.kind === 'unlisten' ? null : { kind: 'problem', code: 'port', message: taken(output.port) }
      if (output.kind === 'listen') ports.set(output.port, owner)
      else ports.delete(output.port)
      return output
    }
    if (output.kind === 'resolve') {
      lookUps.set(++this.state.last, { owner, own: output.id })
      return { ...output, id: this.state.last }
    }
    const key = `${owner} ${output.fd}`
    if (output.kind === 'connect') {
      const odd = 2 * this.state.last++ + 1
      numbers.set(key, odd)
      fds.set(odd, { owner, own: output.fd })
    }
    const fd = numbers.get(key) ?? output.fd
    if (fds.get(fd)?.owner !== owner || fds.get(fd)?.own !== output.fd) return null
    if (output.kind === 'close' || output.kind === 'abort') this.#forget(fd)
    return { ...output, fd }
  }

  /** The owner for whom an input is meant, and the input with the owner's own number. */
  incoming(input: Extract<ProcessInput, { fd: number } | { kind: 'resolved' }>): [string, ProcessInput] | null {
    const { fds, lookUps, ports } = this.state
    if (input.kind === 'resolved') {
      const use = lookUps.get(input.id)
      lookUps.delete(input.id)
      return use ? [use.owner, { ...input, id: use.own }] : null
    }
    if (input.kind === 'accepted' && ports.has(input.port))
      fds.set(input.fd, { owner: ports.get(input.port)!, own: input.fd })
    const use = fds.get(input.fd)
    if (input.kind === 'connect_failed' || input.kind === 'reset') this.#forget(input.fd)
    return use ? [use.owner, { ...input, fd: use.own }] : null
  }

  /** Closes all that an owner has left open. */
  release(owner: string): ProcessOutput[] {
    const { fds, ports } = this.state
    const open = [...fds].filter(([, use]) => use.owner === owner).map(([fd]) => fd)
    const listening = [...ports].filter(([, one]) => one === owner).map(([port]) => port)
    for (const fd of open) this.#forget(fd)
    for (const port of listening) ports.delete(port)
    return [
      ...listening.map((port) => ({ kind: 'unlisten', port }) as const),
      ...open.map((fd) => ({ kind: 'close', fd }) as const),
    ]
  }

  #forget(fd: number): void {
    const use = this.state.fds.get(fd)
    this.state.fds.delete(fd)
    if (use) this.state.numbers.delete(`${use.owner} ${use.own}`)
  }
}

const taken = (port: number): string =>
  `two programs of this service listen on port ${port}. In Docker the second would fail; here it gets no connections. Give it another port`
