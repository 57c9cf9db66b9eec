import { afterAll, expect, it, vi } from 'vitest'
import { faultline, folder } from './faultline.ts'

vi.setConfig({ testTimeout: 240_000 })

const PROGRAM = `import asyncio, dataclasses, json, os, time

@dataclasses.dataclass(frozen=True)
class Key:
    value: object

class Name(str):
    def __hash__(self):
        return hash(str(self))

async def wait():
    began = time.monotonic()
    assert abs(asyncio.get_running_loop().time() - began) < 1e-6
    try:
        async with asyncio.timeout_at(began + 1):
            await asyncio.sleep(5)
    except TimeoutError:
        return round(time.monotonic() - began, 3)

letters = set("abcdefghij")
for letter in sorted(letters):
    os.makedirs(f"/tmp/x/{letter}")
assert {"a": 1}[Name("a")] and hash("ab") == hash("a" + "b") and [*letters] == [one for one in letters]
print(json.dumps({
    "text": hash(("a", 1)), "object": hash(Key("a")), "set": "".join(letters), "uptime": time.monotonic(),
    "address": id(Key), "folder": os.listdir("/tmp/x"),
    "numbers": [hash((1, 2)), hash(Key(1)), list({3, 1, 2})], "waited": asyncio.run(wait()), "now": time.time(),
}))
`
const service = (name: string, seed = 'random'): string =>
  `  ${name}: {build: ., command: python main.py, environment: {PYTHONHASHSEED: "${seed}"}}\n`
const CHECK =
  'def test_alike(lab):\n    lab.sleep(2)\n    assert lab.logs("a").split(",")[0] == lab.logs("b").split(",")[0]\n'
const schedule = (more: object): string =>
  JSON.stringify({ format: 'faultline-schedule/1', seed: 1, until: 2e9, commands: [], ...more })

const { dir, remove } = folder({
  'compose.yaml': `services:\n${service('a')}${service('b')}${service('c', '7')}${service('d', '7')}`,
  'main.py': PROGRAM,
  'earlier.json': schedule({}),
  'later.json': schedule({ machinesDiffer: true }),
  'checks/test_alike.py': CHECK,
})
afterAll(remove)

type Readings = Record<string, unknown>

async function run(...options: string[]): Promise<Record<string, Readings>> {
  const { stdout } = await faultline(dir, 'run', '.', ...options)
  const lines = [...stdout.matchAll(/ ([a-d]) +(\{.*)/g)]
  expect(lines, stdout).toHaveLength(4)
  return Object.fromEntries(lines.map(([, name, text]) => [name, JSON.parse(text!)]))
}

const differing = (one: Readings = {}, other: Readings = {}): string[] =>
  Object.keys(one).filter((key) => JSON.stringify(one[key]) !== JSON.stringify(other[key]))

it('[T7] processes differ as real ones do, by the seed', async () => {
  const all = ['text', 'object', 'set', 'uptime', 'address', 'folder']
  const { a, b, c, d } = await run('--for', '2s')
  expect(a).toMatchObject({ waited: 1 })
  expect(differing(a, b)).toEqual(all)
  expect(differing(c, d)).toEqual(['uptime', 'address', 'folder'])
  expect(differing(a, (await run('--for', '2s', '--seed', '2'))['a'])).toEqual(all)
  expect(await run('--schedule', 'later.json')).toEqual({ a, b, c, d })
})

it('[T7] a run that was stored without the setting replays without it', async () => {
  const { a, b } = await run('--schedule', 'earlier.json')
  expect([differing(a, b), a!['uptime']]).toEqual([[], 0])
})

it('[T7] checks run on machines that differ, even if they state no promise', async () => {
  const { code, stdout } = await faultline(dir, 'test', '.', '--seeds', '1')
  expect([code, stdout]).toEqual([1, expect.stringContaining('test_alike')])
})
