import type { ToHost } from '../../contract/remote-messages.ts'
import type { RuntimeUnavailable } from '../../contract/runtime-unavailable.ts'
import { toHex } from '../../lib/bytes.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { serveFileRequest, type FetchFile, type FileMessage } from '../remote/file-requests.ts'
import { FrameDecoder, frameEncoder } from '../remote/framing.ts'
import { readText, toWire } from '../remote/wire.ts'
import type { Container } from './api.ts'
import { failures } from './failures.ts'
import { HOST_FOLDER } from './files.ts'
import { openTerminal, type OutputTail } from './terminal.ts'

export interface HostProcess {
  post(this: void, message: ToHost): void
  /** Passes every later message to this function, in place of the last one. */
  listen(onMessage: (message: unknown) => void): void
}

interface HostOptions {
  output: OutputTail
  fetchFile: FetchFile
  /** Called for any failure from the host's start on. */
  onFailure(this: void, failure: RuntimeUnavailable): void
  /** Ends the host. */
  signal: AbortSignal
}

/**
 * [W13] Starts the host, and resolves when it reads its input. Starting it with npm would need an installation, an
 * executable file, and a shell that passes raw input on.
 */
export async function startHost(
  container: Container,
  { output, fetchFile, onFailure, signal }: HostOptions,
): Promise<HostProcess> {
  const token = toHex(crypto.getRandomValues(new Uint8Array(16)))
  const process = await container.spawn('node', [`${HOST_FOLDER}/dist/main.js`, '--stdio', '--any-port'], {
    env: { FAULTLINE_TOKEN: token },
  })
  signal.addEventListener('abort', () => process.kill())
  let receive: (message: unknown) => void
  const ready = new Promise((resolve) => (receive = resolve))
  const decoder = new FrameDecoder(token, 'host', {
    message(text) {
      const message = readText(text)
      if (!signal.aborted && !serveFileRequest(message, fetchFile, post)) receive(message)
    },
    printed: output.add,
    damaged: (reason) => onFailure(failures.damaged(reason)),
  })
  const write = openTerminal(process, (chunk) => decoder.push(chunk))
  const encode = frameEncoder(token, 'page')
  const post = (message: ToHost | FileMessage): void => write(encode(toWire(message)))
  const ended = (how: string): void => {
    decoder.end()
    onFailure(failures.ended(`${output.text()}\n${how}`.trim()))
  }
  void process.exit.then((code) => `Exit code ${code}.`, getErrorMessage).then(ended)
  await ready
  return { post, listen: (onMessage) => void (receive = onMessage) }
}

/** Resolves when the host has responded to a message. */
export const ping = (host: HostProcess): Promise<unknown> =>
  new Promise((resolve) => {
    host.listen(resolve)
    host.post({ type: 'ping', runId: '', nonce: 0 })
  })
