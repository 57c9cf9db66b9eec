import type { Files } from '../../src/contract/files.ts'
import type { Row } from './row.ts'
import { SERVER_ROWS } from './server-rows.ts'

const MB = 1024 * 1024
const APP = 'import asyncio\nfrom fastapi import FastAPI\n\napp = FastAPI()\n'

const service = (name: string, more = ''): string =>
  `  ${name}:\n    build: ./${name}\n    command: uvicorn main:app --host 0.0.0.0 --port 8000\n${more}`
/** Returns a lab of one service with this program, and further files. */
const web = (main: string, beside: Files = {}, more = ''): Files => ({
  'compose.yaml': `volumes: {data: {}}\nservices:\n${service('web', more)}`,
  'web/main.py': `${APP}${main}`,
  ...Object.fromEntries(Object.entries(beside).map(([name, file]) => [`web/${name}`, file])),
})

const request = (path: string, body = ''): string[] => [
  'run',
  '.',
  '--for',
  '60s',
  '--request',
  `${body === '' ? 'GET' : 'POST'} http://web:8000${path}${body === '' ? '' : ` ${body}`} @2s`,
]
/** Returns YAML anchors whose size grows tenfold with each level: x9 is a list of ten x8. */
const anchors = (levels: number): string =>
  items(levels, (i) => `x-${i}: &x${i} [${items(10, () => (i === 0 ? 'value' : `*x${i - 1}`)).join(', ')}]\n`).join('')
const items = <T>(count: number, make: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i))
const entry = (i: number): string => `{"id": ${i}, "name": "an item of the list, with some words", "price": 12.5}`

/** A service that requests responses of this size from `web`, one after another. */
const caller = (count: number, bytes: number, every = 0): Files => ({
  'compose.yaml': `services:\n${service('web')}  caller:\n    build: ./caller\n    command: python main.py\n    depends_on: [web]\n`,
  'web/main.py': `${APP}from fastapi import Response\n\nTEXT = "x" * ${bytes}\n\n\n@app.get("/")\nasync def text() -> Response:\n    return Response(TEXT)\n`,
  'caller/main.py': `import time\nimport httpx\n\ntime.sleep(1)\nwith httpx.Client(timeout=60) as client:\n    for _ in range(${count}):\n        assert len(client.get("http://web:8000/").content) == ${bytes}\n        time.sleep(${every})\nprint("done")\n`,
})

export const ROWS: Row[] = [
  {
    name: 'file',
    what: 'a text file that a service loads',
    unit: 'MB',
    sizes: [1, 10, 100],
    at: (mb) =>
      web('import json\n\nprint("done", len(json.load(open("data.json"))))\n', {
        'data.json': `[${items(Math.floor((mb * MB) / entry(100_000).length), entry).join(',')}]`,
      }),
    done: /done \d+/,
    past: /a lab accepts 64 MB of files in total/,
  },
  {
    name: 'files',
    what: 'files of a service',
    unit: 'files',
    sizes: [500, 5000, 50_000],
    at: (count) =>
      web(
        'import os\n\nprint("done", len(os.listdir("data")))\n',
        Object.fromEntries(items(count, (i) => [`data/${i}.txt`, `file ${i}`])),
      ),
    done: /done \d+/,
    past: /more than 20,000 files/,
  },
  {
    name: 'lines',
    what: 'lines printed at the start',
    unit: 'lines',
    sizes: [1000, 10_000, 100_000],
    at: (count) => web(`for i in range(${count}):\n    print("order number", i, "was handled")\nprint("done")\n`),
    done: /done/,
    past: /bytes are left out here/,
  },
  {
    name: 'line',
    what: 'one line',
    unit: 'kB',
    sizes: [100, 1000, 50_000],
    at: (kb) => web(`print("x" * ${(kb - 1) * 1000})\nprint("done")\n`),
    done: /done/,
    past: /bytes are left out here/,
  },
  {
    name: 'services',
    what: 'services',
    unit: 'services',
    sizes: [3, 30, 60],
    at: (count) => ({
      'compose.yaml': `services:\n${items(count, (i) => service(`s${i}`)).join('')}`,
      ...Object.fromEntries(items(count, (i) => [`s${i}/main.py`, `${APP}print("done ${i} of")\n`])),
    }),
    done: /done 2 of/,
    past: /at most 50 services/,
  },
  {
    name: 'volume',
    what: 'a hundred lines into a volume that holds',
    unit: 'MB',
    sizes: [1, 10, null],
    at: (mb) => ({
      ...web(
        `import os\n\nopen("/data/big.bin", "wb").write(bytes(${mb * MB}))\n\n\nasync def write() -> None:\n    for i in range(100):\n        with open("/data/journal.txt", "a") as journal:\n            journal.write(f"line {i}\\n")\n        await asyncio.sleep(0.01)\n    print("done")\n\n\n@app.on_event("startup")\nasync def start() -> None:\n    app.task = asyncio.create_task(write())\n`,
        {},
        '    volumes: [data:/data]\n',
      ),
    }),
    done: /done/,
  },
  {
    name: 'yaml',
    what: 'levels of YAML in compose.yaml',
    unit: 'levels',
    sizes: [10, 100, 1000],
    at: (levels) => ({
      ...web('print("done")\n', {}),
      'compose.yaml': `services:\n${service('web')}x-deep: ${'['.repeat(levels)}${']'.repeat(levels)}\n`,
    }),
    done: /done/,
    past: /nested too deeply/,
  },
  {
    name: 'anchors',
    what: 'values behind YAML anchors, written out',
    unit: 'values',
    sizes: [1000, 10_000, 1_000_000],
    at: (values) => ({
      ...web('print("done")\n'),
      'compose.yaml': `${anchors(Math.log10(values))}services:\n${service('web')}`,
    }),
    done: /done/,
    past: /aliases of aliases, stand for more than 2 million characters/,
  },
  {
    name: 'json',
    what: 'levels of JSON that a service is sent',
    unit: 'levels',
    sizes: [100, 1000, 10_000],
    at: () => web('@app.post("/")\nasync def take(body: dict) -> str:\n    return "done"\n'),
    args: (levels) => request('/', `{"deep": ${'['.repeat(levels - 1)}${']'.repeat(levels - 1)}}`),
    done: /request-1: 200 "done"/,
    past: /request-1: 400/,
  },
  {
    name: 'memory',
    what: 'memory that a service holds',
    unit: 'MB',
    sizes: [40, 400, 600],
    at: (mb) => web(`kept = [b"x" * ${MB} for _ in range(${mb})]\nprint("done")\n`),
    done: /done/,
    past: /reached its memory limit of 512 MB/,
  },
  {
    name: 'threads',
    what: 'threads that wait',
    unit: 'threads',
    sizes: [100, 1000, 10_000],
    at: (count) =>
      web(
        `import threading\n\nend = threading.Event()\nfor _ in range(${count}):\n    threading.Thread(target=end.wait, daemon=True).start()\nprint("done")\n`,
      ),
    done: /done/,
    past: /can't start new thread: 5,000 run already/,
  },
  {
    name: 'tasks',
    what: 'asyncio tasks that wake at moments of their own',
    unit: 'tasks',
    sizes: [1000, 10_000, null],
    at: (count) =>
      web(
        `async def wake(i: int) -> None:\n    await asyncio.sleep(1 + i / 1000)\n\n\nasync def all_of_them() -> None:\n    await asyncio.gather(*(wake(i) for i in range(${count})))\n    print("done")\n\n\n@app.on_event("startup")\nasync def start() -> None:\n    app.task = asyncio.create_task(all_of_them())\n`,
      ),
    done: /done/,
  },
  {
    name: 'loop',
    what: 'a loop that awaits nothing',
    unit: 'million turns',
    sizes: [1, 10, 1000],
    at: (millions) => web(`total = 0\nfor i in range(${millions} * 1_000_000):\n    total += i\nprint("done")\n`),
    done: /done/,
    past: /ran too long.*30 million iterations/,
  },
  {
    name: 'recursion',
    what: 'nested calls',
    unit: 'calls',
    sizes: [90, 900, 100_000],
    at: (calls) => web(`def call(n: int) -> int:\n    return n and call(n - 1)\n\n\ncall(${calls})\nprint("done")\n`),
    done: /done/,
    past: /RecursionError/,
  },
  {
    name: 'requests',
    what: 'requests of a client service',
    unit: 'requests',
    sizes: [100, 1000, null],
    at: (count) => caller(count, 10),
    done: /done/,
  },
  {
    name: 'answer',
    what: 'a response between services',
    unit: 'MB',
    sizes: [1, 10, null],
    at: (mb) => caller(1, mb * MB),
    done: /done/,
  },
  {
    name: 'load',
    what: '`lab.load`, responses of 16 kB',
    unit: 'responses',
    sizes: [100, 1000, null],
    at: (count) => ({
      ...web(
        `from fastapi import Response\n\n\n@app.get("/")\nasync def text() -> Response:\n    return Response("x" * 16_000)\n`,
      ),
      'checks/test_load.py': `def test_load(lab):\n    assert len(lab.load("http://web:8000/", every=0.05, for_=${count / 20})) >= ${count - 1}\n`,
    }),
    args: () => ['test', '.'],
    done: /all passed/,
  },
  {
    name: 'kept',
    what: 'responses that a check holds at once',
    unit: 'MB',
    sizes: [10, 100, 1000],
    at: (mb) => ({
      ...web(
        `from fastapi import Response\n\n\n@app.get("/")\nasync def text() -> Response:\n    return Response("x" * ${MB})\n`,
      ),
      'checks/test_kept.py': `def test_kept(lab):\n    assert len(lab.load("http://web:8000/", every=0.1, for_=${mb / 10})) >= ${mb - 1}\n`,
    }),
    args: () => ['test', '.'],
    done: /all passed/,
    past: /more than a check can store/,
  },
  {
    name: 'checks',
    what: 'checks',
    unit: 'checks',
    sizes: [10, 100, null],
    at: (count) => ({
      ...web('@app.get("/")\nasync def hello() -> str:\n    return "hello"\n'),
      'checks/test_many.py': items(
        count,
        (i) => `def test_${i}(lab):\n    assert lab.get("http://web:8000/").status == 200\n`,
      ).join('\n\n'),
    }),
    args: () => ['test', '.'],
    done: /all passed/,
  },
  {
    name: 'table',
    what: 'a table in PostgreSQL',
    unit: 'MB',
    sizes: [20, 200, 2000],
    at: (mb) => ({
      'compose.yaml':
        'services:\n  db:\n    image: postgres:17\n    environment: {POSTGRES_PASSWORD: secret}\n' +
        '    volumes: [./init:/docker-entrypoint-initdb.d]\n',
      // Seven rows fill a page of 8 kB.
      'init/table.sql': `create table t (n int, a text);\ninsert into t select n, repeat('x', 1000) from generate_series(1, ${mb * 896}) n;\n`,
    }),
    done: /ready to accept connections/,
    past: /allows 256 MB of tables/,
  },
  {
    name: 'time',
    what: 'virtual time with one request a second',
    unit: 'minutes',
    sizes: [10, 100, null],
    at: (minutes) => caller(minutes * 60 - 5, 10, 1),
    args: (minutes) => ['run', '.', '--for', `${minutes}m`],
    done: /done/,
  },
  {
    name: 'idle',
    what: 'virtual time in which nothing happens',
    unit: 'hours',
    sizes: [10, 100, 10_000],
    at: () => web('print("done")\n'),
    args: (hours) => ['run', '.', '--for', `${hours}h`],
    done: /done/,
    past: /2400h/,
  },
  ...SERVER_ROWS,
]
