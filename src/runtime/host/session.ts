import type { LabEvent } from '../../contract/events.ts'
import type { CheckRequest } from '../../contract/grade.ts'
import type { CheckListener, ClockState, Run, RunListener, RunSummary, SandboxRuntime } from '../../contract/runtime.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import type { JoinableRuntime, SharedRun } from '../remote/serve.ts'
import { ClusterPorts, type ClusterPortOptions } from './cluster-ports.ts'
import { openPorts, type Address, type OpenPorts } from './ports.ts'
import { Relays } from './relays.ts'

interface SessionOptions extends ClusterPortOptions {
  /** Called once the lab's ports are open. */
  onOpen?(addresses: Address[], request: RunRequest): void
}

/** A run's messages so far, and its listeners. */
interface Live {
  request: RunRequest
  run: Run | null
  ports: OpenPorts
  clusterPorts: ClusterPorts
  events: LabEvent[]
  clock: ClockState | null
  listeners: Set<RunListener>
}

/**
 * A sandbox whose labs have real ports: during a run, its published ports listen on this machine's loopback. There is
 * one lab at a time, shared by the command line and all connected pages.
 */
export class Session implements JoinableRuntime {
  readonly #runtime: SandboxRuntime
  readonly #options: SessionOptions
  #live: Live | null = null
  #sockets = 0
  /** Labs start one after another: the ports of one are closed before the next opens its own. */
  #last: Promise<unknown> = Promise.resolve()

  constructor(runtime: SandboxRuntime, options: SessionOptions = {}) {
    this.#runtime = runtime
    this.#options = options
  }

  start(request: RunRequest, listener: RunListener, world?: OutsideWorld): Promise<Run> {
    const starting = this.#last.then(() => this.#start(request, listener, world))
    this.#last = starting.catch(() => {})
    return starting
  }

  current(): SharedRun | null {
    const live = this.#live
    if (!live?.run) return null
    return {
      request: live.request,
      run: live.run,
      watch: (listener) => {
        if (live.events.length > 0) listener.events(live.events.slice())
        if (live.clock) listener.clock(live.clock)
        live.listeners.add(listener)
        return () => {
          live.listeners.delete(listener)
        }
      },
    }
  }

  /** Even numbers; real clients use the odd ones (relays.ts). */
  newSocket(): number {
    return (this.#sockets += 2)
  }

  warm(...args: Parameters<SandboxRuntime['warm']>): Promise<void> {
    return this.#runtime.warm(...args)
  }
  check(request: CheckRequest, listener: CheckListener, world?: OutsideWorld) {
    return this.#runtime.check(request, listener, world)
  }
  bisect(...args: Parameters<SandboxRuntime['bisect']>) {
    return this.#runtime.bisect(...args)
  }
  swarm(...args: Parameters<NonNullable<SandboxRuntime['swarm']>>) {
    return this.#runtime.swarm!(...args)
  }
  pytest(...args: Parameters<NonNullable<SandboxRuntime['pytest']>>) {
    return this.#runtime.pytest!(...args)
  }
  exec(...args: Parameters<SandboxRuntime['exec']>) {
    return this.#runtime.exec(...args)
  }

  dispose(): void {
    this.#live?.ports.close()
    this.#live?.clusterPorts.close()
    this.#live = null
    this.#runtime.dispose()
  }

  async #start(request: RunRequest, listener: RunListener, world: OutsideWorld | undefined): Promise<Run> {
    const before = this.#live
    let run: Run | null = null
    const relays = new Relays((socket, act) => run?.send({ type: 'socket', socket, act }))
    // The present lab is stopped only if the new one can get its ports.
    const openRest = await openPorts(
      request,
      relays,
      this.#options,
      new Set(before?.ports.addresses.map(({ port }) => port)),
    )
    if (before?.run) await before.run.stop()
    const ports = await openRest()
    const clusterPorts = new ClusterPorts(request.lab, relays, ports.addresses, this.#options)
    const live: Live = {
      request,
      run: null,
      ports,
      clusterPorts,
      events: [],
      clock: null,
      listeners: new Set([listener]),
    }
    this.#live = live
    try {
      run = await this.#runtime.start(
        request,
        listenerOf(live, relays, () => {
          if (this.#live === live) this.#live = null
        }),
        world,
      )
    } catch (error) {
      ports.close()
      clusterPorts.close()
      this.#live = null
      throw error
    }
    live.run = run
    relays.open()
    this.#options.onOpen?.(ports.addresses, request)
    return run
  }
}

function listenerOf(live: Live, relays: Relays, over: () => void): RunListener {
  const each = (tell: (listener: RunListener) => void): void => {
    for (const listener of [...live.listeners]) tell(listener)
  }
  return {
    events(events) {
      for (const event of events) {
        live.events.push(event)
        if (event.kind === 'cluster.services') live.clusterPorts.follow(event)
      }
      each((listener) => listener.events(events))
    },
    starting: (starting) => each((listener) => listener.starting?.(starting)),
    clock(clock) {
      live.clock = clock
      each((listener) => listener.clock(clock))
    },
    socket(socket, news) {
      if (!relays.hear(socket, news)) each((listener) => listener.socket?.(socket, news))
    },
    ended(summary: RunSummary) {
      live.ports.close()
      live.clusterPorts.close()
      over()
      each((listener) => listener.ended(summary))
    },
  }
}
