import { toBase64 } from '../../../../lib/base64.ts'
import type { SocketAct, SocketNews } from '../../../../contract/sockets.ts'
import type { WorldCommand } from '../../../shared/stores/contract.ts'

/** A connection from the page into the lab (SPEC H1). */
interface LabSocket {
  send(bytes: Uint8Array): void
  /** Closes the sending side. */
  end(): void
  close(): void
}

export type Dial = (host: string, port: number, heard: (news: SocketNews) => void) => LabSocket | null

export interface Sockets {
  dial: Dial
  /** Passes news from the lab on to the connection. */
  heard(socket: number, news: SocketNews): void
  /** The run is over: forgets all connections. */
  forget(): void
  /**
   * Closes all connections because the run has gone to another moment, at which they do not exist. Their numbers are
   * not used again.
   */
  cut(): void
}

/** The page's own connections into a run. `send` returns false if no run can take the command. */
export function openSockets(send: (command: WorldCommand) => boolean): Sockets {
  const listeners = new Map<number, (news: SocketNews) => void>()
  let numbers = 0
  const reset = (errno: string) => {
    for (const [socket, listener] of [...listeners]) {
      listeners.delete(socket)
      listener({ kind: 'reset', errno })
    }
  }
  return {
    dial(host, port, heard) {
      const socket = ++numbers
      const act = (one: SocketAct) => send({ type: 'socket', socket, act: one })
      if (!act({ kind: 'connect', host, port })) return null
      listeners.set(socket, heard)
      const isOpen = () => listeners.has(socket)
      return {
        send: (bytes) => {
          if (isOpen()) act({ kind: 'send', bytes: toBase64(bytes) })
        },
        end: () => {
          if (isOpen()) act({ kind: 'end' })
        },
        close() {
          if (!isOpen()) return
          listeners.delete(socket)
          act({ kind: 'close' })
        },
      }
    },
    heard(socket, news) {
      const listener = listeners.get(socket)
      if (news.kind === 'failed' || news.kind === 'reset') listeners.delete(socket)
      listener?.(news)
    },
    forget() {
      numbers = 0
      reset('the run has ended')
    },
    cut: () => reset('the run has moved to another moment'),
  }
}
