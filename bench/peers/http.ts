import http from 'node:http'
import { setTimeout as pause } from 'node:timers/promises'
import { now } from '../kit/clock.ts'
import { PATIENCE_MS } from '../kit/patience.ts'

export interface Answer {
  status: number
  text: string
}

/** A poll that gets no response within this time (ms) is repeated: a server that is reloading may never answer it. */
const POLL_TIMEOUT_MS = 5000

/** Sends one GET with Node's own client. */
function getOnce(url: string, agent?: http.Agent): Promise<Answer> {
  return new Promise((resolve, reject) => {
    http
      .get(url, { agent: agent ?? false, timeout: agent ? PATIENCE_MS : POLL_TIMEOUT_MS }, (response) => {
        let text = ''
        response.setEncoding('utf8').on('data', (chunk: string) => {
          text += chunk
        })
        response.on('error', reject)
        response.on('end', () => resolve({ status: response.statusCode ?? 0, text }))
      })
      .on('timeout', function timedOut(this: http.ClientRequest) {
        this.destroy(new Error(`${url} did not answer in time`))
      })
      .on('error', reject)
  })
}

const POLL_MS = 2

/** Repeats a request until the response fits, because a starting service refuses connections. */
export async function untilAnswer(
  url: string,
  fits: (answer: Answer) => boolean = (answer) => answer.status === 200,
): Promise<void> {
  const begun = now()
  while (now() - begun < PATIENCE_MS) {
    const answer = await getOnce(url).catch(() => null)
    if (answer !== null && fits(answer)) return
    await pause(POLL_MS)
  }
  throw new Error(`${url} did not answer as expected within ${PATIENCE_MS / 1000} s`)
}

export const keptAlive = (connections: number): http.Agent =>
  new http.Agent({ keepAlive: true, maxSockets: connections, maxFreeSockets: connections })

/** Uses a new connection for each request, like the lab's own client. */
export const eachAnew = (connections: number): http.Agent =>
  new http.Agent({ keepAlive: false, maxSockets: connections })

/** Sends `count` GETs over the agent's connections, `atOnce` at a time. Returns the seconds that it took. */
export async function load(url: string, count: number, atOnce: number, agent: http.Agent): Promise<number> {
  let sent = 0
  const begun = now()
  const worker = async (): Promise<void> => {
    while (sent++ < count) {
      const { status } = await getOnce(url, agent)
      if (status !== 200) throw new Error(`${url} answered ${status}`)
    }
  }
  await Promise.all(Array.from({ length: atOnce }, worker))
  return (now() - begun) / 1000
}
