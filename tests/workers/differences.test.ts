import { afterAll, expect, it } from 'vitest'
import { LIMITS } from '../../src/contract/limits.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { provided, workerCases } from '../../tools/conformance/workers.ts'
import { runSandboxed } from '../../tools/parity/sandboxed.ts'

const TIMEOUT = 240_000

const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

/** Runs a worker with these options, and a caller that prints the outcomes of two calls of the task `work`. */
async function twice(options: string, work: string): Promise<{ outcomes: unknown; stderr: string }> {
  const [one] = workerCases(['celery-time-limits'])
  const files = {
    ...one!.files,
    'compose.yaml': one!.files['compose.yaml']!.replace('--concurrency 1', options),
    'tasks.py': `import sqlite3, time\nfrom oncelery import app\n${work}`,
    'main.py': `import tasks
from observe import saw
from oncelery import app, outcome
saw([outcome(result) for result in [tasks.work.delay(), tasks.work.delay()]])
app.control.shutdown()`,
  }
  const { lines, complaint } = await runSandboxed(runtime, await provided({ ...one!, files }))
  return { outcomes: lines.flatMap((line) => ('saw' in line ? [line.saw] : []))[0], stderr: complaint }
}

const succeeded = (...values: unknown[]): unknown[] => values.map((value) => ['SUCCESS', value])

it.each([
  ['--pool gevent', 'A lab has neither gevent nor eventlet, so this worker runs its tasks in threads'],
  [`--concurrency ${LIMITS.children + 1}`, `A service may have ${LIMITS.children} child processes, so this worker`],
])(
  '[P11] %s runs in threads, and says that a time limit has no effect',
  async (options, reason) => {
    const { outcomes, stderr } = await twice(options, '@app.task(time_limit=1)\ndef work(): time.sleep(2); return 1')
    expect(outcomes, stderr).toEqual(succeeded(1, 1))
    expect(stderr).toContain(reason)
    expect(stderr.match(/The time limit of tasks\.work has no effect/g)).toHaveLength(1)
  },
  TIMEOUT,
)

it(
  '[P11] a worker can fork after it has looked for a library in vain',
  async () => {
    const search = "import contextlib, ctypes\nwith contextlib.suppress(OSError): ctypes.CDLL('libabsent.so')"
    const { outcomes, stderr } = await twice('--concurrency 1', `${search}\n@app.task\ndef work(): return 1`)
    expect(outcomes, stderr).toEqual(succeeded(1, 1))
  },
  TIMEOUT,
)

const counts = (mode: string): string => `
first = sqlite3.connect('count.db')
first.executescript('pragma journal_mode=${mode}; create table calls (n)')
first.close()

@app.task
def work():
    with sqlite3.connect('count.db') as db:
        db.execute('insert into calls values (1)')
        time.sleep(1)
        return db.execute('select count(*) from calls').fetchone()[0]
`

it(
  "[P11] SQLite's locks hold between children",
  async () => {
    const { outcomes, stderr } = await twice('--concurrency 2', counts('delete'))
    expect(outcomes, stderr).toEqual(succeeded(1, 2))
  },
  TIMEOUT,
)

it(
  '[P11] a worker that asks for WAL mode keeps the rollback journal, and says so',
  async () => {
    const { outcomes, stderr } = await twice('--concurrency 2', counts('wal'))
    expect(outcomes, stderr).toEqual(succeeded(1, 2))
    expect(stderr).toContain('so it keeps its rollback journal')
  },
  TIMEOUT,
)

it(
  '[P11] a file that is already in WAL mode opens in one child only, and the log says why',
  async () => {
    // Bytes 18 and 19 of the header are 2 in WAL mode.
    const saved = `${counts('delete')}\nwith open('count.db', 'r+b') as file: file.seek(18); file.write(bytes([2, 2]))`
    const { outcomes, stderr } = await twice('--concurrency 2', saved)
    expect(outcomes, stderr).toEqual([...succeeded(1), ['FAILURE', 'OperationalError']])
    expect(stderr).toContain("/app/count.db: SQLite's WAL mode needs shared memory")
  },
  TIMEOUT,
)

it.each([
  ['the worker', 'import numpy\n@app.task\ndef work(): return int(numpy.arange(4).sum())'],
  ['the task', '@app.task\ndef work():\n    import numpy\n    return int(numpy.arange(4).sum())'],
])(
  '[P11] [P13] children can use a pack that %s has imported',
  async (_who, work) => {
    const { outcomes, stderr } = await twice('--concurrency 2', work)
    expect(outcomes, stderr).toEqual(succeeded(6, 6))
  },
  TIMEOUT,
)
