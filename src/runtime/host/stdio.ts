import { FrameDecoder, frameEncoder, READY } from '../remote/framing.ts'
import { serveHostConnection, type JoinableRuntime } from '../remote/serve.ts'
import { readText, toWire } from '../remote/wire.ts'

/** A raw terminal passes this key on, instead of sending SIGINT. */
const CTRL_C = '\x03'

/**
 * [W13] Serves the sandbox port on this process's input and output, until the input ends or `stopped` resolves.
 * Resolves to the reason if the input was damaged, and to null otherwise.
 */
export async function serveStdio(
  runtime: JoinableRuntime,
  token: string,
  stopped: Promise<void>,
): Promise<string | null> {
  const { stdin, stdout } = process
  const encode = frameEncoder(token, 'host')
  const served = serveHostConnection(runtime, (message) => stdout.write(encode(toWire(message))))
  // This turns off the echo, which could otherwise land in the middle of a frame.
  if (stdin.isTTY) stdin.setRawMode(true)
  const damage = await new Promise<string | null>((resolve) => {
    const end = (): void => resolve(null)
    const decoder = new FrameDecoder(token, 'page', {
      message: (text) => served.receive(readText(text)),
      printed() {},
      damaged: resolve,
    })
    stdin.setEncoding('utf8').on('data', (chunk: string) => (chunk.includes(CTRL_C) ? end() : decoder.push(chunk)))
    stdin.on('end', end).on('error', end)
    stdout.on('error', end).write(encode(READY))
    void stopped.then(end)
  })
  served.gone()
  stdin.destroy()
  return damage
}
