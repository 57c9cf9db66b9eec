import { createBirpc } from 'birpc'
import { enterSandbox } from '../../node/sandbox/enter-sandbox.ts'
import { throttledHeartbeat } from './heartbeat.ts'
import type { CommandFunctions, SandboxFunctions } from './messages.ts'
import { Searcher } from './searcher.ts'

/**
 * The program of a searching sandbox. It runs, breaks and restores labs in its own process, isolated from the command.
 */
const command = createBirpc<CommandFunctions, SandboxFunctions>(
  { serve: async (call): Promise<unknown> => (await searcher).serve(call, command.progress) },
  {
    post: process.send!.bind(process),
    on: (receive) => void process.on('message', (message) => receive(message)),
    eventNames: ['progress', 'alive'],
  },
)
const searcher: Promise<Searcher> = enterSandbox(() => {}).then(
  (inside) => new Searcher({ ...inside, alive: throttledHeartbeat(inside.platform.realNow, command.alive) }),
)
