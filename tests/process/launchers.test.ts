import { describe, expect, it } from 'vitest'
import { toPythonCommand } from '../../src/process/command-line.ts'
import { splitWords } from '../../src/lib/shell-split.ts'
import { exec, python, service, textOf } from './sandbox.ts'

const FLASK = `
from flask import Flask
app = Flask(__name__)
@app.get("/")
def home():
    return f"debug: {app.debug}"
if __name__ == "__main__":
    app.run(host="0.0.0.0", port=8000, debug=True)
`

describe('[P21] reloaders', () => {
  it.each(['python main.py', 'flask --app main run --debug --host 0.0.0.0 --port 8000'])(
    '%s serves, and ends on SIGTERM',
    async (command) => {
      const world = await service(FLASK, command)
      world.apply({ type: 'http', request: { id: 'a', method: 'GET', url: 'http://web:8000/', headers: [], body: '' } })
      await world.runUntil(2e9)
      world.apply({ type: 'stop', process: 'web' })
      await world.runUntil(3e9)
      const { events } = world.log
      world.dispose()
      const bodies = events.flatMap((event) => (event.kind === 'http.response' ? [event.body.text] : []))
      expect(bodies, textOf(events, 'stderr')).toEqual(['debug: True'])
      expect(events.find((event) => event.kind === 'process.exit')).toMatchObject({ code: 0 })
    },
  )

  it.each([
    ['watchmedo auto-restart -d . --pattern=*.py -R -- python main.py -x', 'python main.py -x'],
    ['watchmedo auto-restart --directory . --recursive python main.py', 'python main.py'],
    ['watchfiles --filter python "poetry run python main.py" src', 'python main.py'],
    ['watchfiles shop.cli.main src', 'python -c import shop.cli; shop.cli.main()'],
    ['daphne -b 0.0.0.0 -p 8001 shop.asgi:app', 'uvicorn shop.asgi:app --lifespan off --host 0.0.0.0 --port 8001'],
    [
      'opentelemetry-instrument --a b --c=d hypercorn m',
      'opentelemetry-instrument --a b --c=d uvicorn m:app --host 127.0.0.1 --port 8000',
    ],
  ])('%s', (command, meant) => {
    expect(toPythonCommand(splitWords(command).words).join(' ')).toBe(meant)
  })

  it.each(['uwsgi', 'ddtrace-run', 'gunicorn'])('%s names a way out', async (command) => {
    expect((await exec([command, 'x'])).stderr).toMatch(/Add gunicorn|Remove `ddtrace-run`/)
  })
})

describe('[P22] os.exec', () => {
  it('replaces the program: its modules, exit handlers and `finally` are gone', async () => {
    const first = `
import atexit, os, sys, shared
shared.seen = True
atexit.register(print, "first exits")
try:
    os.execle(sys.executable, "python", "second.py", "x", {"WHO": "you", "PYTHONPATH": "agent"})
finally:
    print("first goes on")
`
    const ran = await exec(['python', 'first.py'], {
      'first.py': first,
      'shared.py': 'seen = False',
      'agent/sitecustomize.py': 'print("agent")',
      'second.py': 'import os, sys, shared\nprint(sys.argv, os.environ["WHO"], shared.seen)\nsys.exit(7)',
    })
    expect(ran).toMatchObject({ code: 7, stdout: "agent\n['second.py', 'x'] you False\n", stderr: '' })
  })

  it('fails for a program that does not exist', async () => {
    expect((await python('import os; os.execvp("nothing", ["nothing"])')).stderr).toContain('FileNotFoundError')
  })
})

describe('[P23] shared memory', () => {
  it('a change to a mapped file is in the file at once, unless the map is a copy', async () => {
    const ran = await python(`
import mmap
open("f", "wb").write(b"....")
with open("f", "a+b") as file:
    shared, copy = mmap.mmap(file.fileno(), 4), mmap.mmap(file.fileno(), 4, access=mmap.ACCESS_COPY)
shared.write(b"a")
shared[2:3] = b"b"
copy[3:] = b"c"
print(open("f").read())
`)
    expect([ran.stdout, ran.stderr]).toEqual(['a.b.\n', ''])
  })

  it("prometheus-client's multiprocess mode collects what was counted", async () => {
    const main = `
from prometheus_client import CollectorRegistry, Counter, generate_latest, multiprocess
Counter("sold", "Cups sold").inc(2)
registry = CollectorRegistry()
multiprocess.MultiProcessCollector(registry)
print(generate_latest(registry).decode())
`
    const world = await service(main, 'python main.py', { env: 'PROMETHEUS_MULTIPROC_DIR: /tmp' })
    world.dispose()
    expect(textOf(world.log.events, 'stdout')).toContain('sold_total 2.0')
  })
})

describe('[P6] the start of a large project', () => {
  const outcomeOf = async (main: string) => {
    const world = await service(main, 'python main.py', { ticks: 20_000 })
    world.dispose()
    return world.log.events.find((event) => event.kind === 'process.exit')
  }
  const importing = (rounds: string): string => `
import contextlib, itertools
for i in ${rounds}:
    for _ in range(100_000): pass
    with contextlib.suppress(ImportError): __import__(f"part_{i}")
`

  it('may work longer between imports, but not for ever', async () => {
    expect(await outcomeOf('for _ in range(4_000_000): pass')).toMatchObject({ code: 137 })
    expect(await outcomeOf(importing('range(40)'))).toMatchObject({ code: 0 })
    expect(await outcomeOf(importing('itertools.count()'))).toMatchObject({ code: 137 })
  })

  it('loads every time zone within one budget', async () => {
    const ran = await python(
      'import zoneinfo as z\nprint(len([z.ZoneInfo(name) for name in z.available_timezones()]) > 500)',
    )
    expect([ran.stdout, ran.stderr]).toEqual(['True\n', ''])
  })
})
