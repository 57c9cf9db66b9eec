import { setImmediate as turn } from 'node:timers/promises'
import { controlPlane } from '../../servers/kubernetes/control-plane.ts'
import type { EngineMessage } from '../../contract/runtime.ts'
import { Engine } from '../../runtime/engine/engine.ts'
import { interruptibleSleep } from '../../runtime/engine/sleep.ts'
import { openGuests } from './guests.ts'
import { enterSandbox } from './enter-sandbox.ts'

/**
 * Runs the engine in a separate process. Its arguments: `apart`, if a learner's services need their own thread, and
 * EngineHost.frame.
 */
const send = process.send!.bind(process)

const hasGuests = process.argv.includes('apart')
const { pool, platform, compiled } = await enterSandbox(
  () => send({ type: 'progress', runId: '', phase: 'cold-boot', loaded: 0, total: 1 }),
  hasGuests,
)
const frame = Number(process.argv[2])
const host = {
  post(message: EngineMessage) {
    if (message.type === 'verdict' || message.type === 'ended')
      send({ type: 'memory', bytes: process.memoryUsage.rss() })
    send(message)
  },
  turn,
  sleep: interruptibleSleep,
  // It is imported at the start, because this process can no longer read the program.
  controlPlane: async () => controlPlane,
  ...(frame > 0 ? { frame } : {}),
}
const engine = new Engine(pool, platform, host, hasGuests ? () => openGuests(compiled) : null)
// Handle each message in its own event-loop turn, as a worker does. Otherwise, messages that arrive together would all
// be handled before the run that the first one starts exists for the second.
process.on('message', (message) => setImmediate(() => engine.receive(message)))
send({ type: 'progress', runId: '', phase: 'ready', loaded: 1, total: 1 })
