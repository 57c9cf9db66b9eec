import { readFileSync } from 'node:fs'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { faultline } from './faultline.ts'
import { ownFolders } from './own-folders.ts'
import { wheel } from './wheels.ts'

// Real interpreters and pip are slow on a busy machine.
vi.setConfig({ testTimeout: 180_000 })

const inFolder = ownFolders()
afterEach(() => vi.unstubAllEnvs())

function index(...wheels: [string, Uint8Array][]): void {
  vi.stubEnv('PIP_NO_INDEX', '1')
  vi.stubEnv('PIP_FIND_LINKS', inFolder(Object.fromEntries(wheels)))
}

describe('[P35] doctor', () => {
  it('blames the project for a version that no machine has, and the lab for a compiled one', async () => {
    index(
      wheel('planted_words', '1.5', ''),
      wheel('planted_native', '1.0', ''),
      wheel('planted_native', '2.0', '', [], 'cp39-cp39-manylinux_2_28_x86_64'),
    )
    const dir = inFolder({
      'compose.yaml': 'services: {a: {build: ., command: python a.py}, b: {build: ., command: python b.py}}',
      'requirements.txt': 'planted-words==9\nplanted-wrods\nplanted-native==2.0\n',
      'a.py': 'import planted_words',
      'b.py': 'import planted_native',
    })
    const first = await faultline(dir, 'doctor', '.', '--for', '1s')
    expect(first.stdout).toMatch(/:1: planted-words has no version ==9: the newest is 1\.5\. Docker cannot build/)
    expect(first.stdout).toMatch(/:2: planted-wrods is not on the package index\. Docker cannot build/)
    expect(first.stdout).toMatch(/`a` ended.*\n +This is an error in the project: fix requirements\.txt:1/)
    expect(first.stdout).toMatch(/`b` ended.*\n +This is a limit of the lab/)
    // Now there is a lock.
    expect((await faultline(dir, 'doctor', '.', '--no-start')).stdout).toMatch(/planted-words has no .* Docker cannot/)
  })

  it('blames the lab for a package that is lost with the version that requires it', async () => {
    index(wheel('tenacity', '1.0', '', ['orjson']))
    const dir = inFolder({ 'requirements.txt': 'tenacity==1.0\n', 'main.py': 'import orjson' })
    expect((await faultline(dir, 'doctor', '.', '--for', '1s')).stdout).toMatch(
      /The module may be installed by `tenacity`.* limit of the lab\. orjson cannot run here\. .* use json/,
    )
  })
})

it("[P10] LangChain's libraries run without their compiled requirements", async () => {
  const tracing = 'import xxhash\nfrom uuid_utils.compat import uuid7\n'
  index(
    wheel('langsmith', '0.1.999', tracing, ['uuid-utils>=0.12', 'xxhash', 'zstandard', 'orjson']),
    wheel('langchain_openai', '0.0.999', 'import tiktoken', ['langsmith', 'tiktoken>=0.7']),
  )
  const main = `
import langchain_openai, langsmith
print(langsmith.uuid7().version, langsmith.uuid7(timestamp=1, nanos=5_000_000).time)
langchain_openai.tiktoken.get_encoding("cl100k_base")`
  const dir = inFolder({ 'requirements.txt': 'langchain-openai\n', 'main.py': main })
  const { stdout } = await faultline(dir, 'run', '.', '--for', '1s')
  expect(stdout).toMatch(/ 7 1005\n[^]*NotImplementedError: A lab has no tiktoken/)
  expect(stdout).not.toContain('cannot run here')
})

it("[P11] a worker's children write to a queue of multiprocessing that a thread of their parent reads", async () => {
  const ofKit = (name: string) => readFileSync(new URL(`../workers/kit/${name}`, import.meta.url))
  const tasks = `
import multiprocessing, os, threading
from rq import Queue, Worker
from redis import Redis

lines, lock = multiprocessing.SimpleQueue(), multiprocessing.Lock()
threading.Thread(target=lambda: print("from a child:", lines.get() != os.getpid(), flush=True), daemon=True).start()

def log():
    with lock:
        lines.put(os.getpid())

def work():
    queue = Queue(connection=Redis("redis"))
    queue.enqueue(log)
    Worker([queue], connection=queue.connection).work()`
  const dir = inFolder({
    'compose.yaml': `services:
  redis: {image: redis}
  worker: {build: ., command: python -c "import tasks; tasks.work()", depends_on: [redis]}`,
    'requirements.txt': ofKit('requirements.txt'),
    'faultline.lock': ofKit('faultline.lock'),
    'tasks.py': tasks,
  })
  expect((await faultline(dir, 'run', '.', '--for', '2s')).stdout).toContain('from a child: True')
})
