import type { FromHost } from '../../contract/remote-messages.ts'
import { FileRequests, type FetchFile, type FileMessage } from '../remote/file-requests.ts'
import { FrameDecoder, frameEncoder, READY } from '../remote/framing.ts'
import { serveHostConnection, type JoinableRuntime } from '../remote/serve.ts'
import { readText, toWire } from '../remote/wire.ts'

/** A raw terminal passes this key on, instead of sending SIGINT. */
const CTRL_C = '\x03'

/**
 * [W13] Serves the sandbox port on this process's input and output, until the input ends or `stopped` resolves.
 * Resolves to the reason if the input was damaged, and to null otherwise. The runtime is disposed of at the end.
 */
export async function serveStdio(
  openRuntime: (fetchFile: FetchFile) => JoinableRuntime,
  token: string,
  stopped: Promise<void>,
): Promise<string | null> {
  const { stdin, stdout } = process
  const encode = frameEncoder(token, 'host')
  const post = (message: FromHost | FileMessage): void => void stdout.write(encode(toWire(message)))
  const files = new FileRequests(post)
  const runtime = openRuntime(files.fetch)
  // Work that needs Python starts it again, and reports the error.
  runtime.warm().catch(() => {})
  const served = serveHostConnection(runtime, post)
  // This turns off the echo, which could otherwise land in the middle of a frame.
  if (stdin.isTTY) stdin.setRawMode(true)
  const damage = await new Promise<string | null>((resolve) => {
    const end = (): void => resolve(null)
    const decoder = new FrameDecoder(token, 'page', {
      message(text) {
        const message = readText(text)
        if (!files.take(message)) served.receive(message)
      },
      printed() {},
      damaged: resolve,
    })
    stdin.setEncoding('utf8').on('data', (chunk: string) => (chunk.includes(CTRL_C) ? end() : decoder.push(chunk)))
    stdin.on('end', end).on('error', end)
    stdout.on('error', end).write(encode(READY))
    void stopped.then(end)
  })
  served.gone()
  runtime.dispose()
  stdin.destroy()
  return damage
}
