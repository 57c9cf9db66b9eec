import type { ToHost } from '../../contract/remote-messages.ts'
import type { RuntimeUnavailable } from '../../contract/runtime-unavailable.ts'
import { toHex } from '../../lib/bytes.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { FrameDecoder, frameEncoder } from '../remote/framing.ts'
import { readText, toWire } from '../remote/wire.ts'
import type { Container } from './api.ts'
import { failures } from './failures.ts'
import { openTerminal, type OutputTail } from './terminal.ts'

interface HostProcess {
  /** Resolves when the host has responded to a ping. Every later message goes to `onMessage`. */
  connect(onMessage: (message: unknown) => void): Promise<void>
  post(message: ToHost): void
}

/** [W13] Starts the host, and resolves when it reads its input. Any failure from its start on goes to `onFailure`. */
export async function startHost(
  container: Container,
  output: OutputTail,
  onFailure: (failure: RuntimeUnavailable) => void,
): Promise<HostProcess> {
  const token = toHex(crypto.getRandomValues(new Uint8Array(16)))
  const process = await container.spawn('npm', ['start', '--no-progress', '--', '--stdio', '--any-port'], {
    env: { FAULTLINE_TOKEN: token },
  })
  let receive: (message: unknown) => void = () => {}
  const nextMessage = (): Promise<unknown> => new Promise((resolve) => (receive = resolve))
  const ready = nextMessage()
  const decoder = new FrameDecoder(token, 'host', {
    message: (text) => receive(readText(text)),
    printed: output.add,
    damaged: (reason) => onFailure(failures.damaged(reason)),
  })
  const write = openTerminal(process, (chunk) => decoder.push(chunk))
  const encode = frameEncoder(token, 'page')
  const post = (message: ToHost): void => write(encode(toWire(message)))
  const ended = (how: string): void => {
    decoder.end()
    onFailure(failures.ended(`${output.text()}\n${how}`.trim()))
  }
  void process.exit.then((code) => `Exit code ${code}.`, getErrorMessage).then(ended)
  await ready
  return {
    post,
    async connect(onMessage) {
      const pong = nextMessage()
      post({ type: 'ping', runId: '', nonce: 0 })
      await pong
      receive = onMessage
    },
  }
}
