import { getErrorMessage } from '../../lib/error-message.ts'
import { enterSandbox } from '../../node/sandbox/enter-sandbox.ts'
import type { Call } from './messages.ts'
import { Searcher } from './searcher.ts'
import { throttledHeartbeat } from './heartbeat.ts'

/**
 * The program of a searching sandbox. It runs, breaks and restores labs in its own process, isolated from the command.
 */
const send = process.send!.bind(process)
const inside = await enterSandbox(() => {})
const searcher = new Searcher({
  ...inside,
  alive: throttledHeartbeat(inside.platform.realNow, () => send({ alive: true })),
})

async function answer(id: number, call: Call): Promise<void> {
  try {
    send({ id, result: await searcher.serve(call, (progress) => send({ id, progress })) })
  } catch (error) {
    send({ id, error: getErrorMessage(error) })
  }
}

let last: Promise<void> = Promise.resolve()
process.on('message', (message) => {
  const { id, call } = message as { id: number; call: Call }
  last = last.then(() => answer(id, call))
})
send({ ready: true })
