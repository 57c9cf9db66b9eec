import type { OpenHostConnection } from '../../../src/runtime/remote/index.ts'

/** A client of `faultline-host --bridge`. It connects through a frame of the host's origin, which relays messages. */
export const bridgeLine =
  (url: string, token: string): OpenHostConnection =>
  (handlers) =>
    new Promise((resolve, reject) => {
      const { origin } = new URL(url)
      const frame = document.createElement('iframe')
      const { port1: port, port2: theirs } = new MessageChannel()
      let state: 'opening' | 'open' | 'over' = 'opening'
      const end = (): void => {
        state = 'over'
        removeEventListener('message', onHello)
        port.close()
        frame.remove()
      }
      const fail = (): void => {
        const was = state
        end()
        if (was === 'opening') reject(new Error(`the host at ${origin} does not answer through its frame`))
        else if (was === 'open') handlers.gone('the host has exited, or the connection to it was lost')
      }
      const onHello = (event: MessageEvent<{ faultline?: string } | null>): void => {
        if (event.source !== frame.contentWindow || event.origin !== origin || event.data?.faultline !== 'bridge')
          return
        removeEventListener('message', onHello)
        frame.contentWindow!.postMessage({ faultline: 'open', token }, origin, [theirs])
      }
      port.onmessage = (event: MessageEvent<{ open?: boolean; closed?: boolean; text?: string }>) => {
        const { open, closed, text } = event.data
        if (closed) fail()
        else if (text !== undefined && state === 'open') handlers.text(text)
        else if (open && state === 'opening') {
          state = 'open'
          resolve({
            send: (one) => port.postMessage({ text: one }),
            close: () => {
              port.postMessage({ close: true })
              end()
            },
          })
        }
      }
      addEventListener('message', onHello)
      frame.src = new URL('bridge', url).href
      document.body.append(frame)
    })
