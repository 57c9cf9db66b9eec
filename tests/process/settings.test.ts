import { describe, expect, it } from 'vitest'
import { UNREAD_SOCKET_OPTIONS } from '../../src/lab/doctor/code-settings.ts'
import { UNREAD_AT_START } from '../../src/lab/doctor/interpreter-settings.ts'
import { STAND_IN_VERSIONS } from '../../src/lab/packages/stand-in-versions.ts'
import { SECOND } from '../../src/lib/time.ts'
import { newWorld } from '../../src/runtime/engine/new-world.ts'
import { runRequest } from '../runtime/labs.ts'
import { exec, factory, textOf } from './sandbox.ts'

const words = (text: string): string[] => text.trim().split(/\s+/)

/** What a program prints, or else the last line of its error. */
async function output(code: string, env: Record<string, string> = {}, options: string[] = []): Promise<string> {
  const { stdout, stderr } = await exec(['python', ...options, 'main.py'], { 'main.py': code }, { env })
  return (stdout || stderr.trim().split('\n').at(-1)!).trim()
}

describe('[P38] variables that packages read when they are imported', () => {
  it('are these, so a new one has to be looked at', async () => {
    const listing = `from faultline.patches.read_on_import import MOOT, readers
print(*sorted(f"{name}:{'moot' if name in MOOT else min(modules).partition('.')[0]}" for name, modules in readers.items() if name[0] != "_"))`
    const read = await Promise.all(['sqlalchemy', 'psycopg'].map((name) => output(`import ${name}\n${listing}`)))
    expect([...new Set(read.flatMap(words))].sort()).toEqual(
      words(`
        *:wsgiref FORCE_COLOR:structlog LANG:moot LANGUAGE:moot LC_ALL:moot LC_MESSAGES:moot NO_COLOR:structlog
        OTEL_PROPAGATORS:opentelemetry OTEL_PYTHON_CONTEXT:opentelemetry
        PROMETHEUS_DISABLE_CREATED_SERIES:prometheus_client PROMETHEUS_LEGACY_NAME_VALIDATION:prometheus_client
        PROMETHEUS_MULTIPROC_DIR:prometheus_client PSYCOPG_IMPL:moot PSYCOPG_WAIT_FUNC:psycopg
        PYDANTIC_DISABLE_PLUGINS:moot
        PYODIDE:_sysconfigdata__emscripten_wasm32-emscripten PYODIDE_ROOT:_sysconfigdata__emscripten_wasm32-emscripten
        PYTHONTZPATH:zoneinfo PYTHONUSERBASE:sysconfig SPHINX_BUILD:jwt TZ:_strptime
        WEBSOCKETS_MAX_BODY_SIZE:websockets WEBSOCKETS_MAX_LINE_LENGTH:websockets WEBSOCKETS_MAX_LOG_SIZE:websockets
        WEBSOCKETS_MAX_NUM_HEADERS:websockets WEBSOCKETS_SERVER:websockets WEBSOCKETS_USER_AGENT:websockets
        prometheus_multiproc_dir:prometheus_client`),
    )
  })

  const FIELDS = 'from opentelemetry import propagate\nprint(*sorted(propagate.get_global_textmap().fields))'
  const CHOOSE = 'import os\nos.environ["OTEL_PROPAGATORS"] = "baggage"\n'

  it.each([
    [{ OTEL_PROPAGATORS: 'baggage' }, FIELDS, 'baggage'],
    [{ OTEL_PROPAGATORS: 'b3' }, 'print("no import")', 'no import'],
    [{}, CHOOSE + FIELDS, 'baggage'],
    [{}, `from fastapi import FastAPI\n${CHOOSE}${FIELDS}`, 'baggage traceparent tracestate'],
    [{ WEBSOCKETS_SERVER: 'shop' }, 'from websockets.http11 import SERVER\nprint(SERVER)', 'shop'],
    [
      { PROMETHEUS_DISABLE_CREATED_SERIES: 'true' },
      'from prometheus_client import *\nCounter("a", "")\nprint(b"a_created" in generate_latest())',
      'False',
    ],
    [{ FORCE_COLOR: '1' }, 'import structlog\nprint(structlog.get_config()["processors"][-1].colors)', 'True'],
    [{ PYTHONTZPATH: '/zones' }, 'import zoneinfo\nprint(*zoneinfo.TZPATH)', '/zones'],
    [{ A: 'b' }, 'import pytest, wsgiref.handlers\nprint(wsgiref.handlers.BaseHandler.os_environ["A"])', 'b'],
    [
      { PYDANTIC_ERRORS_INCLUDE_URL: '0' },
      'import pydantic\ntry: pydantic.TypeAdapter(int).validate_python("a")\nexcept ValueError as error: print("https" in str(error))',
      'False',
    ],
  ])('count if they are set before the program imports it: %j (%#)', async (env, code, expected) => {
    expect(await output(code, env)).toBe(expected)
  })
})

describe("[P39] the interpreter's own settings", () => {
  const WARN = 'import warnings\nwarnings.warn("old", PendingDeprecationWarning)\nprint("quiet")'
  const ASSERT = '"Text"\nimport sys\nassert False\nprint(sys.flags.optimize, __doc__)'
  const INHERIT = `import contextvars, threading
user = contextvars.ContextVar("user", default="nobody")
user.set("ada")
threading.Thread(target=lambda: print(user.get())).start()`
  /** The results are those of CPython 3.14. */
  const WORKING: [variable: string, option: string, code: string, expected: string][] = [
    ['PYTHONWARNINGS=error', '-W error', WARN, 'PendingDeprecationWarning: old'],
    ['PYTHONOPTIMIZE=1', '-O', ASSERT, '1 Text'],
    ['PYTHONOPTIMIZE=2', '-uOO', ASSERT, '2 None'],
    ['PYTHONDEVMODE=1', '-X dev', 'import asyncio\nprint(asyncio.new_event_loop().get_debug())', 'True'],
    ['PYTHONASYNCIODEBUG=1', '', 'import asyncio\nprint(asyncio.new_event_loop().get_debug())', 'True'],
    ['PYTHONINTMAXSTRDIGITS=0', '-Xint_max_str_digits=0', 'print(len(str(10**5000)))', '5001'],
    ['PYTHON_CPU_COUNT=6', '-X cpu_count=6', 'import multiprocessing\nprint(multiprocessing.cpu_count())', '6'],
    [
      'PYTHONTRACEMALLOC=1',
      '-X tracemalloc',
      'import tracemalloc\nprint(tracemalloc.is_tracing())\ntracemalloc.stop()',
      'True',
    ],
    ['PYTHONIOENCODING=ascii:replace', '', 'print("café")', 'caf?'],
    ['PYTHONSAFEPATH=1', '-P', 'import sys\nprint("/app" in sys.path)', 'False'],
    ['PYTHONUTF8=1', '-X utf8', 'import sys\nprint(sys.flags.utf8_mode)', '1'],
    ['PYTHON_THREAD_INHERIT_CONTEXT=1', '-X thread_inherit_context=1', INHERIT, 'ada'],
    ['PYTHONPATH=/more', '', 'import sys\nprint("/more" in sys.path)', 'True'],
  ]

  it.each(WORKING)('%s works', async (variable, option, code, expected) => {
    expect(await output(code, Object.fromEntries([variable.split('=')]))).toBe(expected)
    if (option) expect(await output(code, {}, words(option))).toBe(expected)
  })

  it('are ignored after -E', async () => {
    expect(await output(WARN, { PYTHONWARNINGS: 'error' }, ['-E'])).toBe('quiet')
  })

  it('work, are reported or cannot matter, for all that `python --help-env` lists', () => {
    const ALL = `PYTHONASYNCIODEBUG PYTHON_BASIC_REPL PYTHONBREAKPOINT PYTHONCASEOK PYTHONCOERCECLOCALE PYTHON_COLORS
      PYTHONHASHSEED PYTHON_HISTORY PYTHONHOME PYTHONIOENCODING PYTHONMALLOC PYTHONMALLOCSTATS PYTHONPATH PYTHONPLATLIBDIR
      PYTHONSTARTUP PYTHONUSERBASE PYTHON_CONTEXT_AWARE_WARNINGS PYTHON_CPU_COUNT PYTHONDEBUG PYTHONDEVMODE
      PYTHONDONTWRITEBYTECODE PYTHONFAULTHANDLER PYTHON_FROZEN_MODULES PYTHONINSPECT PYTHONINTMAXSTRDIGITS
      PYTHONNODEBUGRANGES PYTHONNOUSERSITE PYTHONOPTIMIZE PYTHON_PERF_JIT_SUPPORT PYTHONPERFSUPPORT PYTHONPROFILEIMPORTTIME
      PYTHONPYCACHEPREFIX PYTHONSAFEPATH PYTHON_THREAD_INHERIT_CONTEXT PYTHONTRACEMALLOC PYTHONUNBUFFERED PYTHONUTF8
      PYTHONVERBOSE PYTHONWARNDEFAULTENCODING PYTHONWARNINGS`
    const elsewhere = 'PYTHONHASHSEED PYTHON_COLORS PYTHONUSERBASE PYTHONNOUSERSITE'
    // These are for terminals, other systems, debug builds, crashes in C, caches and speed.
    const moot = `PYTHON_BASIC_REPL PYTHON_HISTORY PYTHONSTARTUP PYTHONCASEOK PYTHONCOERCECLOCALE PYTHONDEBUG
      PYTHONFAULTHANDLER PYTHONDONTWRITEBYTECODE PYTHONPYCACHEPREFIX PYTHON_FROZEN_MODULES PYTHONMALLOC
      PYTHON_PERF_JIT_SUPPORT PYTHONPERFSUPPORT`
    const known = [
      ...WORKING.map(([variable]) => variable.split('=')[0]),
      ...UNREAD_AT_START.map(({ variable }) => variable),
      ...words(`${elsewhere} ${moot}`),
    ]
    expect(words(ALL).filter((name) => !known.includes(name))).toEqual([])
  })
})

it('[T8] TZ sets the local time of one process only', async () => {
  const code = 'from datetime import datetime\nprint(datetime.now().astimezone().strftime("%H:%M %Z"))'
  expect(await output(code, { TZ: 'Asia/Tokyo' })).toBe('09:00 JST')
  expect(await output(code)).toBe('00:00 UTC')
})

describe('[N10] socket options', () => {
  it('without an effect are the same that doctor looks for', async () => {
    const code = 'from faultline.net.socket_options import WITHOUT_EFFECT\nprint(*WITHOUT_EFFECT)'
    expect(words(await output(code))).toEqual(UNREAD_SOCKET_OPTIONS)
  })

  /** Runs a client of a silent server. The client starts at 19 s, and their link is cut at 20 s. */
  async function partitioned(main: string) {
    const compose = `services:\n  db: {build: ., command: python db.py}\n  web: {build: ., command: python main.py}\n`
    const db = 'import socket, time\nserver = socket.create_server(("", 5432))\ntime.sleep(100)'
    const files = { 'compose.yaml': compose, 'db.py': db, 'main.py': `import time\ntime.sleep(19)\n${main}` }
    const world = newWorld({ request: runRequest(files), factory })
    await world.boot()
    await world.runUntil(20 * SECOND)
    world.apply({ type: 'arm', id: 'f', spec: { type: 'partition' }, scope: { from: 'web', to: 'db' } })
    await world.runUntil(60 * SECOND)
    world.dispose()
    return world.log.events
  }

  const PROBING = `import asyncio, socket
def probe(sock):
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for option, value in ((socket.TCP_KEEPIDLE, 5), (socket.TCP_KEEPINTVL, 2), (socket.TCP_KEEPCNT, 3)):
        sock.setsockopt(socket.IPPROTO_TCP, option, value)
`

  it.each([
    ['a socket', `${PROBING}sock = socket.socket()\nprobe(sock)\nsock.connect(("db", 5432))\nsock.recv(1)`],
    [
      'a transport',
      `${PROBING}async def main():
    reader, writer = await asyncio.open_connection("db", 5432)
    probe(writer.get_extra_info("socket"))
    await reader.read()
asyncio.run(main())`,
    ],
    [
      'psycopg',
      `import psycopg
options = dict(keepalives_idle=5, keepalives_interval=2, keepalives_count=3)
psycopg.connect("postgresql://postgres:a@db?sslmode=disable", **options)`,
    ],
  ])('let %s notice a dead link', async (_who, main) => {
    const events = await partitioned(main)
    const ended = events.find(({ kind, process }) => kind === 'process.exit' && process === 'web')
    expect(Math.floor(ended!.t / SECOND)).toBe(30)
    expect(textOf(events, 'stderr')).toMatch(/timed out/)
  })

  it('that a library sets in vain are reported at the line that calls it', async () => {
    const events = await partitioned('import socket\nsocket.create_server(("", 80), reuse_port=True)')
    expect(events.filter(({ kind }) => kind === 'problem')).toMatchObject([
      { file: '/app/main.py', line: 4, message: expect.stringContaining('SO_REUSEPORT') },
    ])
  })
})

describe('[P40] stand-ins', () => {
  it('have the versions that a project is told of', async () => {
    const modules: Record<string, string> = { 'grpcio-tools': 'grpc', 'onnxruntime-gpu': 'onnxruntime' }
    const code = Object.keys(STAND_IN_VERSIONS).map(
      (name) => `print(__import__("${modules[name] ?? name}").__version__.split()[0])`,
    )
    expect(words(await output(code.join('\n')))).toEqual(Object.values(STAND_IN_VERSIONS))
  })

  // The results are those of the real releases.
  it.each([
    ['5.0.0', 'bcrypt.hashpw(b"a" * 73, bcrypt.gensalt(4))', 'ValueError: password cannot be longer than 72 bytes'],
    ['4.3.0', 'print(hasher.hash("tea" * 30)[:7], hasattr(bcrypt, "__about__"))', '$2b$04$ False'],
    ['4.0.1', 'print(bcrypt.__about__.__version__)', '4.0.1'],
    ['4.0.1', 'bcrypt.checkpw(b"tea", "a")', 'TypeError: Strings must be encoded before checking'],
    ['3.2.2', 'bcrypt.hashpw(b"a\\0", bcrypt.gensalt(4))', 'ValueError: password may not contain NUL bytes'],
  ])('follow bcrypt %s', async (version, code, expected) => {
    const start = `from faultline.patches import older_versions
older_versions.install(["bcrypt==${version}"])
import bcrypt, passlib.context
hasher = passlib.context.CryptContext(["bcrypt"], bcrypt__rounds=4)\n`
    expect(await output(start + code)).toContain(expected)
  })
})
