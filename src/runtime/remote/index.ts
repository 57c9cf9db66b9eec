import type { JoinedRun, RunListener, SandboxRuntime } from '../../contract/runtime.ts'
import type { OpenChannel } from '../client/channel.ts'
import { createRemoteRuntime } from '../client/remote-runtime.ts'
import { attachOver } from './attach.ts'
import type { OpenHostConnection } from './host-connection.ts'
import { readText, toWire } from './wire.ts'

export { createWebSocketOpener, type OpenHostConnection } from './host-connection.ts'

export interface HostRuntime extends SandboxRuntime {
  /** Joins the host's current run. The whole log so far arrives first. Resolves to null if nothing is running. */
  attach(listener: RunListener): Promise<JoinedRun | null>
}

/** The sandbox in another program that serves the port over a connection: a Node host or a WebContainer. */
export function createHostRuntime(openLine: OpenHostConnection): HostRuntime {
  const open: OpenChannel = async (handlers) => {
    const line = await openLine({ text: (text) => handlers.message(readText(text)), gone: handlers.failed })
    return { post: (message) => line.send(toWire(message)), close: () => line.close() }
  }
  return { ...createRemoteRuntime(open), attach: (listener) => attachOver(openLine, listener) }
}
