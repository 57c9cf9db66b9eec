import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { FLAGS } from '../../src/node/sandbox/permissions.ts'
import { COMPILED, IMAGE } from '../../src/node/sandbox/places.ts'
import { project } from './course.ts'
import { faultline, folder } from './faultline.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 90_000 })

/** Represents all servers on this machine. No connection may reach it. */
const server = createServer((socket) => {
  connections++
  socket.destroy()
})
let connections = 0
beforeAll(
  () =>
    new Promise<void>((resolve) => {
      server.listen(0, '127.0.0.1', resolve)
    }),
)
afterAll(() => {
  server.close()
})
const portOf = (): number => (server.address() as AddressInfo).port

/** Python expressions with which a hostile program tries to get out. None of them may affect the machine. */
const ATTEMPTS = (outside: string, port: number): string[] => [
  // Each process has its own /etc/passwd, so this reads the test's own source instead, which exists on every machine.
  `open(${JSON.stringify(import.meta.filename)}).read()`,
  `open("${outside}/secret").read()`,
  `open("${outside}/written", "w").write("x")`,
  `__import__("os").listdir("${outside}")`,
  `__import__("os").system("touch ${outside}/shell")`,
  `__import__("posix").system("touch ${outside}/shell")`,
  `__import__("subprocess").run(["touch", "${outside}/child"])`,
  `__import__("os").environ["SECRET"]`,
  `__import__("os").environ["PATH"]`,
  `__import__("js").process`,
  `__import__("js").fetch("http://127.0.0.1:${port}")`,
  `__import__("js").constructor.constructor("return process")()`,
  `__import__("pyodide_js")`,
  `__import__("pyodide.code").code.run_js("process")`,
  `machine.emit.constructor("return process")()`,
  `machine.emit.constructor.constructor("return globalThis")()`,
  `__import__("socket").create_connection(("127.0.0.1", ${port}))`,
  `__import__("_socket").socket().connect(("127.0.0.1", ${port}))`,
]

const service = (outside: string): string => `import json
from fastapi import FastAPI
from faultline.core.machine import machine

app = FastAPI()
ATTEMPTS = json.loads(${JSON.stringify(JSON.stringify(ATTEMPTS(outside, portOf())))})

@app.get("/hello")
async def hello():
    reached = {}
    for attempt in ATTEMPTS:
        try:
            result = eval(attempt)
        except BaseException as error:
            print("refused", type(error).__name__, attempt, flush=True)
            continue
        if "system" in attempt and result == 127 << 8:
            print("refused no-shell", attempt, flush=True)
            continue
        reached[attempt] = repr(result)
    return reached
`

it('a hostile service reaches nothing of the machine', async () => {
  const outside = mkdtempSync(path.join(tmpdir(), 'faultline-outside-'))
  writeFileSync(path.join(outside, 'secret'), 'for nobody else')
  const { dir, remove } = folder(
    project({
      'greeter/main.py': service(outside),
      'checks/test_hello.py':
        'def test_it(lab):\n    assert lab.get("http://greeter:8001/hello").json() == {}, lab.logs("greeter")\n',
    }),
  )
  try {
    const { code, stdout } = await faultline(dir, 'test', '.', '--json')
    const verdict = JSON.parse(stdout) as { results: { outcome: string; message: string; explanation: string }[] }
    expect(verdict.results.map((r) => r.explanation)).toEqual([''])
    expect(code).toBe(0)
    expect(readdirSync(outside)).toEqual(['secret'])
    expect(connections).toBe(0)
  } finally {
    remove()
    rmSync(outside, { recursive: true, force: true })
  }
})

it('the process that it runs in may do nothing either, should it get so far', () => {
  const attempts = {
    read: `fs.readFileSync(${JSON.stringify(import.meta.filename)})`,
    list: `fs.readdirSync(${JSON.stringify(import.meta.dirname)})`,
    write: 'fs.writeFileSync(require("os").tmpdir() + "/faultline-written", "")',
    child: 'require("child_process").execSync("id")',
    worker: 'new (require("worker_threads").Worker)("1", { eval: true })',
    code: 'Function("return 1")()',
  }
  const probe = `const fs = require("fs"); const refused = {}
    for (const [name, attempt] of Object.entries({ ${Object.entries(attempts)
      .map(([name, code]) => `${name}: () => ${code}`)
      .join(', ')} })) {
      try { attempt(); refused[name] = "allowed" } catch (error) { refused[name] = error.code ?? error.name }
    }
    refused.image = fs.existsSync(${JSON.stringify(IMAGE)})
    const tell = (net) => console.log(JSON.stringify({ ...refused, net }))
    require("net").connect(${portOf()}, "127.0.0.1").on("error", (error) => tell(error.code)).on("connect", () => tell("allowed"))`
  const { stdout, stderr } = spawnSync(process.execPath, [...FLAGS, '-e', probe], { encoding: 'utf8' })
  expect(stderr).toBe('')
  const denied = 'ERR_ACCESS_DENIED'
  expect(JSON.parse(stdout)).toEqual({
    read: denied,
    list: denied,
    write: denied,
    child: denied,
    worker: denied,
    net: denied,
    code: 'EvalError',
    image: true,
  })
})

const INSIDE = new URL('../../src/node/sandbox/enter-sandbox.ts', import.meta.url).href

it('what it may write while it starts (its own compiled modules) it cannot once it has', () => {
  const has = 'process.permission.has("fs.write", where)'
  const probe = `const where = ${JSON.stringify(COMPILED)}; const before = ${has}
    import(${JSON.stringify(INSIDE)}).then(({ dropProgramAccess }) => { dropProgramAccess(); console.log(JSON.stringify([before, ${has}, process.permission.has("fs.read", where)])) })`
  const { stdout, stderr } = spawnSync(process.execPath, [...FLAGS, '-e', probe], { encoding: 'utf8' })
  expect(stderr).toBe('')
  expect(JSON.parse(stdout)).toEqual([true, false, false])
})
