import type { LabEvent } from '../../src/contract/events.ts'
import { extractCommands } from '../../src/contract/extract-commands.ts'
import type { TravelTarget } from '../../src/contract/runtime.ts'
import type { OutsideWorld } from '../../src/contract/outside-world.ts'
import { Log } from '../../src/kernel/log.ts'
import type { Case } from './conformance.ts'
import { get, PAIR, runRequest } from './labs.ts'
import { expect, fresh, replay, Watched } from './watched.ts'

/**
 * The requirements for a runtime that can go back in time. Run by vitest on Node threads and by Playwright in the page.
 */
export const returning: Case[] = [
  {
    name: '[C3] goes back to any event, and what was done then gives the same log again',
    async run(runtime) {
      const watched = await Watched.start(runtime, runRequest(PAIR, { runId: fresh(), seed: 7 }))
      await eventful(watched)
      const log = [...watched.events]
      for (const share of [0.9, 0.2, 0.6, 0, 0.61, 1]) {
        const seq = Math.floor(share * (log.length - 1))
        // This page has only the first half of the events up to that moment, so the engine must send the rest again.
        const known = seq >> 1
        const told = await go(watched, placeIn(log, seq, known))
        expect(told.events > seq, `its log has ${told.events} events, and is to have event ${seq}`)
        expect(told.events === log.length || log[told.events - 1]!.t === log[seq]!.t, 'it has gone on after the event')
        expect(
          JSON.stringify(told.again) === JSON.stringify(log.slice(known, told.events)),
          `another log on the way to event ${seq}`,
        )
      }
      // Continues from a moment in the middle with other commands. The engine's log must equal the events that it has
      // sent, without gaps.
      const { events } = await go(watched, placeIn(log, log.length >> 1, log.length))
      const from = watched.events.length
      watched.run.send(get('other', 'http://orders:8001/orders/9'))
      await watched.until(() => watched.answer('other') !== undefined)
      const summary = await watched.run.stop()
      const whole = new Log()
      for (const event of [...log.slice(0, events), ...watched.events.slice(from)]) whole.append(event)
      expect(
        whole.events.every((event, i) => event.seq === i),
        'seq has gaps',
      )
      expect(whole.hash() === summary.hash, 'the hash is that of another log')
      const again = await replay(runtime, runRequest(PAIR, { seed: 7 }), summary)
      expect(again === summary.hash, 'a replay from the beginning gives another hash')
    },
  },
  {
    name: '[C3] memory, files and connections are as they were then; the outside world says what it said',
    async run(runtime) {
      let asked = 0
      const world: OutsideWorld = async () => ({
        status: 200,
        statusText: 'OK',
        headers: [],
        body: new TextEncoder().encode(String(++asked)),
        delay: 10,
      })
      const watched = await Watched.start(runtime, runRequest(COUNTER, { runId: fresh() }), world)
      watched.run.pace({ mode: 'max' })
      await watched.until(() => watched.has('process.ready', 'web'))
      const count = async (id: string) => {
        watched.run.send(get(id, 'http://web:8000/'))
        await watched.until(() => watched.answer(id) !== undefined)
        return watched.answer(id)!.body.text
      }
      const said = [await count('a'), await count('b'), await count('c')]
      expect(said.join() === '"1 1 1","2 2 2","3 3 3"', `it counted ${said.join()}`)
      const log = [...watched.events]
      await go(watched, placeIn(log, watched.answer('a')!.seq, log.length))
      expect((await count('d')) === '"2 2 4"', 'memory or files are not as they were')
      const again = await go(watched, placeIn(log, watched.answer('c')!.seq, 0))
      expect(
        JSON.stringify(again.again) === JSON.stringify(log.slice(0, again.events)),
        'the outside world said something else',
      )
      await watched.run.stop()
    },
  },
  {
    name: '[C3] a service with a thread that waits has no checkpoint: the run is played again from its beginning',
    async run(runtime) {
      const files = {
        ...COUNTER,
        'main.py': `import threading, time\nthreading.Thread(target=time.sleep, args=(100000,), daemon=True).start()\n${COUNTER['main.py']!}`,
      }
      const watched = await Watched.start(runtime, runRequest(files, { runId: fresh() }))
      watched.run.pace({ mode: 'paced', speed: 10 })
      await watched.until(() => watched.has('process.ready', 'web') && (watched.clocks.at(-1)?.now ?? 0) > 2e9)
      const log = [...watched.events]
      const { events, again } = await go(watched, placeIn(log, log.length >> 1, log.length))
      expect(
        events > log.length >> 1 && events <= log.length && again.length === 0,
        `it has ${events} events of ${log.length}`,
      )
      await watched.run.stop()
    },
  },
  {
    name: '[C3] a connection from outside of the lab does not come along',
    async run(runtime) {
      const watched = await Watched.start(runtime, runRequest(COUNTER, { runId: fresh() }))
      watched.run.pace({ mode: 'max' })
      await watched.until(() => watched.has('process.ready', 'web'))
      watched.run.send({ type: 'socket', socket: 1, act: { kind: 'connect', host: 'web', port: 8000 } })
      await watched.until(() => watched.news.length > 0 && watched.has('net.established'))
      const log = [...watched.events]
      await go(watched, placeIn(log, log.length - 1, log.length))
      const isReset = ({ kind, ...event }: LabEvent) => kind === 'command' && JSON.stringify(event).includes('"reset"')
      await watched.until(() => watched.events.some(isReset))
      expect(watched.news.length === 1, 'the connection heard again what it had heard')
      await watched.run.stop()
    },
  },
]

const COUNTER = {
  'compose.yaml': 'services:\n  web:\n    build: .\n    command: uvicorn main:app --host 0.0.0.0 --port 8000\n',
  'main.py': `import httpx2
from fastapi import FastAPI

app = FastAPI()
asked = 0


@app.get('/')
async def count():
    global asked
    asked += 1
    with open('asked.txt', 'a') as file:
        file.write('x')
    async with httpx2.AsyncClient() as client:
        outside = (await client.get('http://counter.example.com/')).text
    return f'{asked} {len(open("asked.txt").read())} {outside}'
`,
}

/** Makes a fault, an edit and a crash happen, with requests between them. */
async function eventful(watched: Watched): Promise<void> {
  const { run } = watched
  run.pace({ mode: 'max' })
  await watched.until(() => watched.has('process.ready', 'orders'))
  const ask = async (id: string) => {
    run.send(get(id, `http://orders:8001/orders/${id.length}`))
    await watched.until(() => watched.answer(id) !== undefined)
  }
  await ask('a')
  run.send({ type: 'arm', id: 'slow', spec: { type: 'latency', latency: 300, jitter: 50 }, scope: { to: 'payments' } })
  await ask('bb')
  run.send({
    type: 'restart',
    process: 'payments',
    files: { 'payments/main.py': PAIR['payments/main.py']!.replace('0.05', '0.06') },
  })
  for (const id of ['ccc', 'dddd', 'eeeee', 'ffffff']) await ask(id)
  run.send({ type: 'crash', process: 'payments' })
  await ask('ggggggg')
}

/** Returns the place of an event in a log. */
export function placeIn(log: readonly LabEvent[], seq: number, known: number): TravelTarget {
  const commands = extractCommands(log.slice(0, seq + 1))
  return { t: log[seq]!.t, seq, commands: JSON.parse(JSON.stringify(commands)) as typeof commands, known }
}

/**
 * Goes back to a place while time is paused. Returns the length of the log there, and the events that were sent again.
 * Then lets time continue.
 */
export async function go(watched: Watched, place: TravelTarget): Promise<{ events: number; again: LabEvent[] }> {
  watched.run.pace({ mode: 'paused' })
  const returns = watched.returns.length
  watched.run.goTo!(place)
  await watched.until(() => watched.returns.length > returns)
  const { events, told } = watched.returns.at(-1)!
  const clocks = watched.clocks.length
  await watched.until(() => watched.clocks.length > clocks)
  const again = watched.events.slice(told)
  watched.run.pace({ mode: 'max' })
  return { events, again }
}
