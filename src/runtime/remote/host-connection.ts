import { RuntimeUnavailable } from '../../contract/runtime-unavailable.ts'

/** A connection to a host for text messages, such as a WebSocket. */
export interface HostConnection {
  send(text: string): void
  close(): void
}

interface LineHandlers {
  text(text: string): void
  /** Called once with the reason when the connection is lost, but not after `close`. */
  gone(reason: string): void
}

/** Resolves when the connection is open. Rejects with a message for the user. */
export type OpenHostConnection = (handlers: LineHandlers) => Promise<HostConnection>

/** A connection over this engine's own WebSocket, in a page or in Node. */
export const createWebSocketOpener =
  (address: string): OpenHostConnection =>
  (handlers) =>
    new Promise((resolve, reject) => {
      const socket = new WebSocket(address)
      let state: 'opening' | 'open' | 'over' = 'opening'
      socket.onmessage = (event) => {
        if (state === 'open') handlers.text(String(event.data))
      }
      socket.onopen = () => {
        state = 'open'
        resolve({
          send: (text) => {
            if (socket.readyState === socket.OPEN) socket.send(text)
          },
          close: () => {
            state = 'over'
            socket.close()
          },
        })
      }
      socket.onclose = () => {
        if (state === 'opening') void refusal(address).then(reject)
        else if (state === 'open') handlers.gone('the host has exited, or the connection to it was lost')
        state = 'over'
      }
    })

/**
 * Explains why a connection failed. A browser does not give the reason, but it can tell whether there is a server at
 * all.
 */
async function refusal(address: string): Promise<RuntimeUnavailable> {
  const { host } = new URL(address)
  const isThere = await fetch(`http://${host}/`, { mode: 'no-cors', cache: 'no-store' }).then(
    () => true,
    () => false,
  )
  return isThere
    ? new RuntimeUnavailable(
        'unreachable',
        `The host at ${host} does not recognise this page: it was restarted, or was started for another origin.`,
        'Open the address that it printed last.',
      )
    : new RuntimeUnavailable(
        'unreachable',
        `No host responds at ${host}: it was not started, or it has exited.`,
        'Start it with `npx faultline host FOLDER`, then try again.',
      )
}
