import type { LabEvent } from '../../contract/events.ts'
import type { RunRequest } from '../../contract/run.ts'
import { createLocalRuntime } from '../../runtime/local/index.ts'
import { Log } from '../../kernel/log.ts'

/** The script of the browser's page: the page's own sandbox, and a function that replays one run in it. */
export interface BrowserReplayRequest {
  request: RunRequest
  /** The virtual time (ns) at which the run pauses. */
  until: number
  /** The number of events to hash: as many as the other run had. */
  count: number
  /** The expected hash. */
  hash: string
}

/** `events` is null if the hash is the expected one. */
export interface BrowserReplayResult {
  hash: string
  events: LabEvent[] | null
}

const runtime = createLocalRuntime(new URL('sandbox/', document.baseURI).href)

async function play({ request, until, count, hash }: BrowserReplayRequest): Promise<BrowserReplayResult> {
  const log = new Log()
  await new Promise<void>((resolve, reject) => {
    const stands = Promise.withResolvers<void>()
    runtime
      .start(request, {
        events: (batch) => {
          for (const event of batch) if (log.events.length < count) log.append(event)
        },
        clock: ({ pace }) => {
          if (pace.mode === 'paused') stands.resolve()
        },
        // A run that was cut short cannot be compared.
        ended: ({ reason, detail }) =>
          reason === 'watchdog' || reason === 'failed' ? reject(new Error(detail)) : resolve(),
      })
      .then((run) => {
        run.pace({ mode: 'until', t: until })
        return stands.promise.then(() => run.stop())
      })
      .catch(reject)
  })
  const found = log.hash()
  return { hash: found, events: found === hash ? null : log.events }
}

/** Takes and returns text, because every browser's remote control can carry that. */
Object.assign(globalThis, {
  playAgain: async (text: string): Promise<string> =>
    JSON.stringify(await play(JSON.parse(text) as BrowserReplayRequest)),
})
