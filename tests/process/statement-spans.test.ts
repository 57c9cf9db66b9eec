import { beforeAll, describe, expect, it } from 'vitest'
import type { TimedCommand, WorldCommand } from '../../src/contract/commands.ts'
import type { LabEvent } from '../../src/contract/events.ts'
import { Log } from '../../src/kernel/log.ts'
import { MS, SECOND } from '../../src/lib/time.ts'
import { statementLines } from '../../src/page/panels/http/Calls.tsx'
import { listParticipants, listSequenceSteps } from '../../src/page/panels/traces/sequence-steps.ts'
import { resultWord } from '../../src/page/panels/traces/span-text.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { collectServiceCalls } from '../../src/views/metrics/service-calls.ts'
import { faults, ownWork, timeline, traces, explainRootCause, type TracesView } from '../../src/views/reducers/index.ts'
import { runRequest } from '../runtime/labs.ts'

const COMPOSE = `services:
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: secret}
    healthcheck: {test: [CMD, pg_isready], interval: 1s}
  cache:
    image: redis:7
    command: redis-server --requirepass secret
  web:
    build: web
    command: uvicorn main:app --host 0.0.0.0 --port 8000
    depends_on: {db: {condition: service_healthy}}
`

/** Each of the first endpoints writes its request's number into all that it sends, over two shared connections. */
const MAIN = `import asyncio, asyncpg, psycopg, redis, redis.asyncio
from contextlib import asynccontextmanager
from fastapi import BackgroundTasks, FastAPI
from sqlalchemy import create_engine, text
from sqlalchemy.ext.asyncio import create_async_engine

URL = '://postgres:secret@db/postgres'
engine = create_engine('postgresql+psycopg' + URL, pool_size=2, max_overflow=0)
async_engine = create_async_engine('postgresql+asyncpg' + URL, pool_size=2, max_overflow=0)
cache = redis.asyncio.Redis(connection_pool=redis.asyncio.BlockingConnectionPool(host='cache', password='secret', max_connections=2))

async def poll():
    for _ in range(100):
        await app.state.pool.execute("SELECT 'mark-poll'")
        await cache.get('mark-poll')
        await asyncio.sleep(0.03)

@asynccontextmanager
async def lifespan(app):
    app.state.pool = await asyncpg.create_pool('postgresql' + URL, min_size=0, max_size=2)
    await app.state.pool.execute('CREATE TABLE stock (id int PRIMARY KEY, n int); INSERT INTO stock VALUES (1, 9)')
    task = asyncio.create_task(poll())
    yield

app = FastAPI(lifespan=lifespan)

@app.get('/threads/{n}')
def threads(n: int):
    for _ in range(3):
        with engine.connect() as db:
            db.execute(text(f"SELECT 'mark-{n}', pg_sleep(0.02)"))

@app.get('/greenlets/{n}')
async def greenlets(n: int):
    for _ in range(3):
        async with async_engine.connect() as db:
            await db.execute(text(f"SELECT 'mark-{n}', pg_sleep(0.02)"))

@app.get('/tasks/{n}')
async def tasks(n: int):
    await asyncio.gather(*[app.state.pool.fetch(f"SELECT 'mark-{n}', pg_sleep(0.02)") for _ in range(3)])

@app.get('/redis/{n}')
async def commands(n: int):
    for _ in range(3):
        await cache.blpop(f'mark-{n}', 0.02)

@app.get('/list')
def many():
    with engine.connect() as db:
        for n in range(20):
            db.execute(text('SELECT n FROM stock WHERE id = :id'), {'id': n})

@app.get('/take/{who}')
def take(who: str):
    with engine.begin() as db:
        db.execute(text('UPDATE stock SET n = n - :n'), {'n': 1})
        if who == 'first':
            db.execute(text('SELECT pg_sleep(0.5)'))

@app.get('/twice')
def twice():
    with engine.begin() as db:
        db.execute(text('INSERT INTO stock VALUES (1, 1)'))

@app.get('/cached')
def cached():
    own = redis.Redis(host='cache', password='secret')
    own.get('tea')
    own.pipeline().set('tea', 'private').expire('tea', 5).execute()
    own.incr('tea')

@app.get('/endless')
async def endless():
    own = redis.asyncio.Redis(host='cache', password='secret')
    for _ in range(1100):
        await own.get('tea')

@app.get('/later/{where}')
def later(where: str, tasks: BackgroundTasks):
    async def work():
        await (cache.get('tea') if where == 'cache' else app.state.pool.execute('SELECT 1'))
    tasks.add_task(work)

@app.get('/down')
def down():
    psycopg.connect('postgresql' + URL)
`

const at = (seconds: number, command: WorldCommand): TimedCommand => ({ t: seconds * SECOND, step: 0, command })
const get = (seconds: number, path: string): TimedCommand =>
  at(seconds, {
    type: 'http',
    request: { id: path, method: 'GET', url: `http://web:8000${path}`, headers: [], body: '', timeout: 30_000 },
  })

const CROWD = ['threads', 'greenlets', 'tasks', 'redis']
  .flatMap((kind) => Array.from({ length: 5 }, () => kind))
  .map((kind, n) => `/${kind}/${n}`)

const COMMANDS = [
  ...CROWD.map((path, i) => get(4 + i / 1024, path)),
  get(8, '/take/first'),
  get(8.125, '/take/second'),
  get(9, '/twice'),
  get(10, '/cached'),
  get(11, '/endless'),
  get(13, '/later/db'),
  get(13.5, '/later/cache'),
  at(14, {
    type: 'arm',
    id: 'slow',
    spec: { type: 'latency', latency: 100, direction: 'upstream' },
    scope: { from: 'web', to: 'db' },
  }),
  get(15, '/list'),
  at(19, { type: 'crash', process: 'db' }),
  get(20, '/down'),
]
const END = 25 * SECOND

const events: LabEvent[] = []
let view: TracesView

beforeAll(async () => {
  const runtime = createNodeRuntime()
  const request = runRequest({ 'compose.yaml': COMPOSE, 'web/main.py': MAIN }, { commands: COMMANDS, virtualTime: END })
  await new Promise<void>((resolve, reject) => {
    runtime
      .start(request, { events: (more) => void events.push(...more), clock: () => {}, ended: () => resolve() })
      .then((run) => run.pace({ mode: 'finish' }), reject)
  }).finally(() => runtime.dispose())
  view = traces.apply(traces.create(), events)
}, 120_000)

/** The traces as a page has them while the lab is at this second. */
const liveAt = (seconds: number) =>
  traces.apply(
    traces.create(),
    events.filter(({ t }) => t <= seconds * SECOND),
  )
const requestTo = (path: string) => view.roots.find(({ name }) => name === `GET ${path}`)!
const told = (path: string) => requestTo(path).children.map((span) => `${span.name}: ${resultWord(span, END)}`)
const why = (path: string, now = END): string[] =>
  explainRootCause(requestTo(path), {
    traces: view,
    faults: faults.apply(faults.create(), events),
    timeline: timeline.apply(timeline.create(), events),
    now,
  }).map((words) => words.map((word) => (typeof word === 'string' ? word : word.text)).join(''))

describe('[S5] statements in traces', () => {
  it.each(CROWD)('belong to the request that sent them, on connections that others share: %s', (path) => {
    const { status, children } = requestTo(path)
    const marks = children
      .filter(({ name }) => !name.startsWith('PREPARE'))
      .flatMap(({ statement }) => /mark-(\w+)/.exec(statement!.text ?? '')?.[1] ?? [])
    const n = path.split('/')[2]
    expect([status, marks]).toEqual([200, [n, n, n]])
    expect(children.filter(({ end, error }) => end === null || error !== null)).toEqual([])
  })

  it('leave out what is sent for no request, and count as no requests', () => {
    expect(events.some((event) => event.kind === 'db.statement' && event.text.includes('mark-poll'))).toBe(true)
    expect(view.spans.filter(({ statement }) => statement?.text?.includes('mark-poll'))).toEqual([])
    expect(collectServiceCalls(view).services.map(({ service }) => service)).toEqual(['web'])
    expect(view.ended).toHaveLength(view.roots.length)
  })

  it('name the commands of Redis and their keys, but no value or password', () => {
    expect(told('/cached')).toEqual([
      'connect: done',
      'GET tea: nil',
      'MULTI; SET tea; EXPIRE tea; EXEC: done',
      'INCRBY tea: error',
    ])
    expect(JSON.stringify(events.map(({ aside }) => aside?.trips))).not.toMatch(/secret|private/)
  })

  it('are not the own work of the service, and put the database into the sequence diagram', () => {
    const list = requestTo('/list')
    expect(list.end! - list.start).toBeGreaterThan(2 * SECOND)
    expect(ownWork(list, END).reduce((sum, { from, to }) => sum + to - from, 0)).toBeLessThan(MS)
    expect(listParticipants(listSequenceSteps(list, END))).toEqual(['client', 'web', 'db'])
  })

  it('share a line of Downstream calls when they repeat', () => {
    const lines = statementLines(requestTo('/list'), END).map(({ what, result }) => `${what}: ${result}`)
    expect(lines).toEqual([
      'BEGIN: done',
      'SELECT stock: 5 times',
      // psycopg prepares a statement once it has run five times.
      'PREPARE SELECT stock: done',
      'SELECT stock: 15 times',
      'ROLLBACK: done',
      'DEALLOCATE: done',
    ])
  })

  it('wait in a running lab for as long as they really do', () => {
    const waiting = (seconds: number) =>
      liveAt(seconds)
        .spans.filter(({ statement, end }) => statement && end === null)
        .map(({ name }) => name)
    expect(waiting(8.25)).toEqual(['SELECT', 'UPDATE stock'])
    expect([waiting(13.25), waiting(13.75)]).toEqual([[], []])
    expect(told('/later/cache')).toEqual(['GET tea: done'])
  })

  it('end after 1,000 in a row, and say so', () => {
    const { children } = requestTo('/endless')
    expect(children.length).toBeLessThanOrEqual(1000)
    expect(children.map(({ statement }) => statement!.isLastShown).indexOf(true)).toBe(children.length - 1)
  })

  it('are no part of the hash', () => {
    const [whole, bare] = [new Log(), new Log()]
    for (const { aside, ...event } of events) {
      whole.append({ ...event, aside } as LabEvent)
      bare.append(event as LabEvent)
    }
    expect(whole.hash()).toBe(bare.hash())
  })
})

describe('[S6] the explanation of a request', () => {
  it('blames a slow link to the database, and names an N+1 problem', () => {
    expect(why('/list')).toEqual([
      expect.stringMatching(/^web waited 2\.\d+ s for db \(2\d round trips\), mostly on the network$/),
      expect.stringMatching(/^SELECT stock was repeated 20 times.*N\+1/),
      expect.stringMatching(/^The link from web to db has had the fault/),
    ])
  })

  it('names the slowest statement', () => {
    expect(why('/take/first')).toEqual([
      expect.stringMatching(/for db \(4 round trips\), mostly in db itself$/),
      expect.stringMatching(/^The slowest was SELECT, with 50\d ms$/),
    ])
  })

  it('names the request that holds a lock, also during the wait', () => {
    expect(told('/take/second')).toEqual(['BEGIN: done', 'UPDATE stock: lock wait', 'COMMIT: done'])
    expect(why('/take/second')).toEqual([
      expect.stringMatching(/mostly waiting for a lock$/),
      expect.stringMatching(/^UPDATE stock was blocked for 37\d ms by another request, GET \/take\/first$/),
    ])
    expect(why('/take/second', 8.25 * SECOND).join()).toMatch(/^web has waited .* blocked for 12\d ms by another/)
  })

  it('names the statement or the connection that failed', () => {
    expect(why('/twice')[0]).toMatch(/^INSERT stock in db failed: duplicate key value/)
    expect(why('/down')[0]).toMatch(/^The call to db failed/)
  })
})
