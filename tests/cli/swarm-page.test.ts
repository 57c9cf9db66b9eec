import { afterAll, expect, it, vi } from 'vitest'
import type { Finding, SwarmNews } from '../../src/contract/swarm.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { readSwarmFile } from '../../src/page/playground/breaks/adapters/swarm-file.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { runRequest } from '../../src/runtime/run-request.ts'
import { CARELESS_SHOP } from '../runtime/careless-shop.ts'
import { faultline } from './faultline.ts'
import { ownFolders } from './own-folders.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 300_000 })

const inFolder = ownFolders()
const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

type Project = Record<string, string> & { 'swarm.yaml': string }

/** Only a crash between the two writes unbalances the books, and a crash at a random time misses that moment. */
const BANK: Project = {
  'compose.yaml': `services:
  bank: {build: bank, command: "uvicorn main:app --host 0.0.0.0", expose: [8000]}
  books: {build: books, command: "uvicorn main:app --host 0.0.0.0", expose: [8000]}
`,
  'bank/main.py': `import asyncio
import httpx2
from fastapi import FastAPI

app = FastAPI()
books = httpx2.AsyncClient(base_url="http://books:8000", timeout=1)

@app.post("/transfers")
async def transfer():
    await books.post("/entries/-1")
    await asyncio.sleep(0.02)
    await books.post("/entries/1")
`,
  'books/main.py': `from fastapi import FastAPI

app = FastAPI()
entries = []

@app.post("/entries/{amount}")
async def enter(amount: int):
    entries.append(amount)

@app.get("/balance")
async def balance():
    return sum(entries)
`,
  'swarm.yaml': `requests: [POST http://bank:8000/transfers]
invariants: [{name: the books balance, request: GET http://books:8000/balance, json: 0}]
crash: [bank]
for: 2s
recovery: 4s
unhandled: true
`,
}

/** Makes the engine call of "Find what breaks", and returns the findings of the seeds up to `lastSeed`. */
async function searchAsPage(files: Project, lastSeed = Infinity): Promise<Finding[]> {
  const { scenario, lab } = readSwarmFile(files['swarm.yaml'], { files, lab: readLab(files).lab! })
  const findings = new Map<string, Finding>()
  const stop = new AbortController()
  const news = (one: SwarmNews): void => {
    if (one.kind === 'ran' && one.seed > lastSeed) stop.abort()
    if (one.kind === 'found' && !stop.signal.aborted) findings.set(one.finding.cause, one.finding)
  }
  const task = { kind: 'search' as const, scenario, sent: [], checks: {}, firstSeed: 1, runs: 50, ms: 1e9, known: [] }
  await runtime.swarm!({ run: runRequest(files, lab, 1), task }, { news, signal: stop.signal })
  return [...findings.values()]
}

async function searchAsCommand(files: Project, ...options: string[]): Promise<Finding[]> {
  const { code, stdout, stderr } = await faultline(inFolder(files), 'swarm', '.', '--json', ...options)
  expect([code, stderr]).toEqual([1, ''])
  return (JSON.parse(stdout) as { findings: Finding[] }).findings
}

const essence = ({ cause, seed, title, story, code, crash, steps }: Finding) => ({
  cause,
  seed,
  title,
  story,
  code,
  crash,
  steps,
})

it('[PG19] [E1] the page and the command find the same with random faults', async () => {
  const page = await searchAsPage(BANK, 6)
  expect(page.map(({ cause }) => cause)).toContain('invariant: the books balance (body)')
  expect((await searchAsCommand(BANK, '--seeds', '1..6')).map(essence)).toEqual(page.map(essence))
})

it('[E45] [E46] a crash names its lines, and its check fails until they are one step', async () => {
  const finding = (await searchAsPage(BANK, 6)).find(({ rule }) => rule === 'invariant')!
  expect(finding).toMatchObject({
    crash: { text: 'bank was killed after line 10, before line 12 of bank/main.py.' },
    code: { file: 'bank/main.py', line: 12 },
    debug: { at: { process: 'bank', file: 'bank/main.py', line: 10 } },
    lesson: { id: '03-event-driven/04-outbox' },
  })
  const saved = { ...BANK, 'checks/test_saved.py': finding.check!.text }
  const failed = await faultline(inFolder(saved), 'test', '.', '--seeds', '1')
  expect(failed.stdout).toContain('bank was killed after line 10, before line 12 of bank/main.py.')
  const fixed = BANK['bank/main.py']!.replace(/-1"\)[^]*/, '0")\n')
  expect((await faultline(inFolder({ ...saved, 'bank/main.py': fixed }), 'test', '.', '--seeds', '1')).code).toBe(0)
})

it('[PG19] [E30] the page and the command find the same by the general rules', async () => {
  const shop = { ...CARELESS_SHOP, 'swarm.yaml': 'general: true\nunhandled: true\n' }
  const page = await searchAsPage(shop)
  expect(page).not.toEqual([])
  expect((await searchAsCommand(shop, '--strategy', 'rules', '--time', '10m')).map(essence)).toEqual(page.map(essence))
})

it('[PG19] [E30] neither the page nor the command takes status 500 during an outage for a bug by default', async () => {
  const shop = { ...CARELESS_SHOP, 'swarm.yaml': 'general: true\n' }
  expect(await searchAsPage(shop)).toEqual([])
  expect(await faultline(inFolder(shop), 'swarm', '.', '--time', '10m')).toMatchObject({ code: 0 })
})

it.each([
  [['--strategy', 'rules', '--seeds', '1'], 'Use --strategy random'],
  [['--strategy', 'random', '--time', '5s'], 'Limit a random search with --seeds'],
])('[E30] swarm %j is refused', async (options, message) => {
  const ended = await faultline(inFolder(CARELESS_SHOP), 'swarm', '.', ...options)
  expect(ended).toMatchObject({ code: 2, stderr: expect.stringContaining(message) })
})
