import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { OWN_FILES } from '../../src/node/output/own-files.ts'
import { hashLog } from '../../src/page/workbench/share/adapters/run-links.ts'
import { runRequest } from '../../src/runtime/run-request.ts'
import type { LabEvent } from '../../src/contract/events.ts'
import { computeFilesDigest, readLink } from '../../src/contract/link-encoding.ts'
import type { RunLink } from '../../src/contract/link.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { applyEdits, selectTextFiles } from '../../src/contract/files.ts'
import { course, lesson, project } from './course.ts'
import { faultline } from './faultline.ts'
import { ownFolders } from './own-folders.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 120_000 })

const inFolder = ownFolders()

const COMPOSE = `services:
  orders:
    build: orders
    command: uvicorn main:app --host 0.0.0.0 --port 8001
    ports: ["8001:8001"]
  stock:
    build: stock
    command: uvicorn main:app --host 0.0.0.0 --port 8002
`
/** `orders` counts failures, and gives up for good after the first, so it never recovers. */
const GIVES_UP = `import httpx2
from fastapi import FastAPI, HTTPException

app = FastAPI()
client = httpx2.AsyncClient(base_url='http://stock:8002', timeout=1.0)
failures = 0

@app.get('/orders')
async def orders():
    global failures
    if failures > 0:
        raise HTTPException(503)
    try:
        return (await client.get('/stock')).json()
    except httpx2.HTTPError:
        failures += 1
        raise HTTPException(502)
`
const STOCK = `from fastapi import FastAPI
app = FastAPI()
@app.get('/stock')
async def stock():
    return {'left': 3}
`
const lab = (more: Record<string, string> = {}): Record<string, string> => ({
  'compose.yaml': COMPOSE,
  'orders/main.py': GIVES_UP,
  'stock/main.py': STOCK,
  ...more,
})
const CHECK = 'def test_orders(lab):\n    assert lab.get("http://orders:8001/orders").status == 200\n'

/** Replays a link's run up to its end on the command line's own runtime, and returns the log. */
async function playAgain(files: Record<string, string>, link: RunLink): Promise<LabEvent[]> {
  const runtime = createNodeRuntime()
  const events: LabEvent[] = []
  try {
    await new Promise<void>((resolve, reject) => {
      const request = { ...runRequest(files, readLab(files).lab!, link.seed), commands: link.commands }
      const ended = () => resolve()
      runtime
        .start(request, {
          events: (more) => {
            events.push(...more)
          },
          clock: ({ pace }) => {
            if (pace.mode === 'paused') resolve()
          },
          ended,
        })
        .then((run) => run.pace({ mode: 'until', t: link.until }), reject)
    })
  } finally {
    runtime.dispose()
  }
  return events
}

interface Report {
  seeds: number
  failures: number
  mismatches: number
  findings: { cause: string; seed: number; story: string }[]
  list: { seed: number; causes: string[]; schedule: unknown }[]
}

describe('faultline swarm', () => {
  it('[E1] [E2] [E3] finds what does not recover, driven by the checks, and writes schedules that play again', async () => {
    const dir = inFolder(lab({ 'checks/test_orders.py': CHECK }))
    const { code, stdout, stderr } = await faultline(dir, 'swarm', '.', '--seeds', '1..8', '--json', '--out', 'found')
    expect(stderr).toBe('')
    const report = JSON.parse(stdout) as Report
    expect(report).toMatchObject({ seeds: 8, mismatches: 0 })
    const cause = 'recovery: GET http://orders:8001/orders'
    const { seed, story } = report.findings.find((finding) => finding.cause === cause)!
    expect(story, 'one fault is left').not.toMatch(/ later, |At the same time/)
    expect(report.list).toHaveLength(report.failures)
    expect(report.list.length).toBeGreaterThan(report.findings.length)
    expect(code).toBe(1)
    expect(readdirSync(path.join(dir, 'found')).filter((name) => name !== OWN_FILES)).toHaveLength(
      report.findings.length,
    )
    const shortest = await faultline(dir, 'run', '.', '--schedule', `found/seed-${seed}.json`)
    expect(shortest.stdout).toContain('after-1: 503')

    const last = report.list.findLast(({ causes }) => causes.includes(cause))!
    writeFileSync(path.join(dir, 'drawn.json'), JSON.stringify(last.schedule))
    const drawn = await faultline(dir, 'run', '.', '--schedule', 'drawn.json')
    expect(drawn.stdout).toContain('request-1: 200 {"left":3}')
    expect(drawn.stdout).toContain('after-1: 503')
  })

  it('[E21] [E42] fails in every report if no request succeeds', async () => {
    const dir = inFolder(lab())
    const options = ['--request', 'GET http://orders:8001/nothing', '--junit', 'report.xml', '--json']
    const { code, stdout } = await faultline(dir, 'swarm', '.', ...options)
    expect([code, JSON.parse(stdout).problems]).toEqual([1, [expect.stringContaining('No request succeeds')]])
    expect(readFileSync(path.join(dir, 'report.xml'), 'utf8')).toContain('<error message="No request succeeds')
  })

  it('[L3] writes a link beside each finding of a lesson, which leads to the event that shows the break', async () => {
    const { 'compose.yaml': compose = '', 'orders/main.py': orders = '', 'stock/main.py': stock = '' } = lab()
    const given = { 'compose.yaml': compose, 'orders/main.py': 'pass', 'stock/main.py': stock }
    const start = Object.fromEntries(Object.entries(given).map(([name, text]) => [`start/${name}`, text]))
    const { 'lesson.md': text = '' } = lesson()
    const files = {
      'lesson.md': text.replace('greeter/main.py', 'orders/main.py'),
      ...start,
      'solution/orders/main.py': orders,
      'checks/test_orders.py': CHECK,
    }
    const dir = inFolder(course(files))
    const { code, stderr } = await faultline(
      dir,
      'swarm',
      'lessons/01-part/01-hello',
      '--seeds',
      '1..8',
      '--out',
      'found',
    )
    expect([code, stderr]).toEqual([1, ''])
    const written = readdirSync(path.join(dir, 'found')).find((name) => name.endsWith('.link'))!
    const link = readLink(
      readFileSync(path.join(dir, 'found', written), 'utf8')
        .trim()
        .slice('#/run/'.length),
    )
    expect(link.start).toBe(computeFilesDigest(given))
    const again = await playAgain(selectTextFiles(applyEdits(given, link.edits)), link)
    const moment = link.moment!
    expect(again[moment.seq]).toMatchObject({ seq: moment.seq, t: moment.t, kind: moment.kind })
    expect(await hashLog(again, moment.seq + 1)).toBe(moment.hash)
  })

  it('[E2] [E4] keeps the invariants of swarm.yaml, and finds each seed the same again', async () => {
    const sound = GIVES_UP.replace('failures += 1', 'pass')
    const yaml =
      'requests:\n  - GET http://orders:8001/orders\nfor: 4s\ninvariants:\n  - name: there is stock\n    request: GET http://stock:8002/stock\n    json: {left: 3}\n'
    const dir = inFolder(lab({ 'orders/main.py': sound, 'swarm.yaml': yaml }))
    const good = await faultline(dir, 'swarm', '.', '--seeds', '1..6', '--verify')
    expect(good.stdout).toContain('8 requests in 4 virtual s (of swarm.yaml), 1 invariant, 6 seeds')
    expect(good.stdout).toContain('Nothing broke in 6 runs, all identical when run again in a fresh process')
    expect(good.code).toBe(0)
    const bad = await faultline(
      inFolder(lab({ 'orders/main.py': sound, 'swarm.yaml': yaml.replace('left: 3', 'left: 4') })),
      'swarm',
      '.',
      '--seeds',
      '3',
      '--request',
      'GET http://orders:8001/orders',
    )
    expect(bad.stdout).toContain("again: faultline swarm . --request 'GET http://orders:8001/orders' --seeds 3\n")
    expect(bad.stdout).toContain('there is stock: GET /stock returned {"left":3}, not {"left":4}')
    expect(bad.stdout).toContain('without any fault')
    expect(bad.code).toBe(1)
  })

  it('[E8] finds that what was accepted was never written, where swarm.yaml asks for it', async () => {
    const kafka = '  kafka:\n    image: apache/kafka\n'
    const forgets =
      'from fastapi import FastAPI\n\napp = FastAPI()\n\n\n@app.post("/orders/{order}", status_code=202)\nasync def accept(order: str):\n    return {"order": order}\n'
    const yaml = 'requests:\n  - POST http://orders:8001/orders/o-{n}\nfor: 2s\ncrash: []\nanomalies: [lost-write]\n'
    const dir = inFolder(lab({ 'compose.yaml': COMPOSE + kafka, 'orders/main.py': forgets, 'swarm.yaml': yaml }))
    const { code, stdout, stderr } = await faultline(dir, 'swarm', '.', '--seeds', '1..2')
    expect([code, stderr]).toEqual([1, ''])
    expect(stdout).toContain(
      'lost-write: POST /orders/o-1 of orders was accepted, and no message with the key 1 was ever written',
    )
  })

  it('[E3] plays no schedule that is none', async () => {
    const dir = inFolder(lab({ 'broken.json': '{"format": "faultline-schedule/1", "seed": 1}' }))
    const broken = await faultline(dir, 'run', '.', '--schedule', 'broken.json')
    expect([broken.code, broken.stderr]).toEqual([2, expect.stringContaining('--schedule broken.json: until: ')])
    const none = await faultline(dir, 'run', '.', '--schedule', 'none.json')
    expect([none.code, none.stderr]).toEqual([
      2,
      expect.stringContaining('--schedule none.json: there is no such file'),
    ])
  })

  it.each([
    [
      'nothing to drive it',
      { 'compose.yaml': 'services:\n  job:\n    build: job\n    command: python main.py\n', 'job/main.py': 'pass\n' },
      [],
      'pass --request',
    ],
    ['a header that is none', lab(), ['--header', 'Bearer abc'], '--header "Bearer abc": expected NAME: VALUE'],
    [
      'a set-up step for no service',
      lab({ 'swarm.yaml': 'before:\n  - ordres python main.py\n' }),
      [],
      'swarm.yaml:2: before.0: expected a service and a command',
    ],
    [
      'a key that it does not know',
      lab({ 'swarm.yaml': 'request: GET http://orders:8001/\n' }),
      [],
      'swarm.yaml:1: request: `request` is not a valid key here',
    ],
    [
      'a service that is not there',
      lab({ 'swarm.yaml': 'requests: [GET http://orders:8001/]\ncrash: [order]\n' }),
      [],
      'swarm.yaml:2: crash.0: there is no service order',
    ],
    ['a range that runs backwards', lab(), ['--seeds', '9..3'], '"9..3" is not a range of seeds'],
    ['a range of three', lab(), ['--seeds', '1..2..3'], '"1..2..3" is not a range of seeds'],
    [
      'a time without end',
      lab({ 'swarm.yaml': 'requests: [GET http://orders:8001/]\nfor: 99999h\n' }),
      [],
      'swarm.yaml:2: for: "99999h" is too long; the maximum is 10h',
    ],
    [
      'a time without unit',
      lab({ 'swarm.yaml': 'requests: [GET http://orders:8001/]\nfor: 10\n' }),
      [],
      'swarm.yaml:2: for: 10 is not a duration: it needs a unit\n    How long faults are injected for, such as 10s.',
    ],
    [
      'a time that is none',
      lab({ 'swarm.yaml': 'requests: [GET http://orders:8001/]\nfor: long\n' }),
      [],
      'swarm.yaml:2: for: "long" is not a duration',
    ],
    [
      'a request that is none',
      lab({ 'swarm.yaml': 'requests:\n  - GET http://orders:8001/\n  - orders\n' }),
      [],
      'swarm.yaml:3: requests.1: "orders": expected METHOD URL',
    ],
    [
      'a pattern that is none',
      lab({
        'swarm.yaml':
          'requests: [GET http://orders:8001/]\ninvariants:\n  - name: x\n    request: GET http://a/\n    body: "("\n',
      }),
      [],
      'swarm.yaml:5: invariants.0.body: "(" is not a regular expression',
    ],
    [
      'a misspelt key',
      lab({ 'swarm.yaml': 'set-up: []\n' }),
      [],
      'swarm.yaml:1: set-up: `set-up` is not a valid key here',
    ],
    [
      'checks that cannot run',
      project({ 'checks/test_hello.py': 'import nothing\n' }),
      [],
      'the checks, whose requests drive the lab, could not run',
    ],
  ])('%s is an error with a way out', async (_what, files, options, message) => {
    const { code, stderr } = await faultline(inFolder(files), 'swarm', '.', ...options)
    expect(stderr).toContain(message)
    expect(code).toBe(2)
  })
})
