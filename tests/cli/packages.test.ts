import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, globSync, readFileSync, rmSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import path from 'node:path'
import { gzipSync } from 'fflate'
import { packTar } from 'modern-tar'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { PACKAGES } from '../../src/node/sandbox/places.ts'
import { faultline } from './faultline.ts'
import { ownFolders } from './own-folders.ts'
import { wheel } from './wheels.ts'

// Real interpreters and pip are slow on a busy machine.
vi.setConfig({ testTimeout: 180_000 })

const inFolder = ownFolders()
afterEach(() => vi.unstubAllEnvs())

const GREETS = `
from importlib.resources import files
import planted_words
def main():
    print("says", planted_words.HELLO)
def greet():
    return [planted_words.HELLO, files(__name__).joinpath("words.txt").read_text().strip()]
`
const WHEELS = Object.fromEntries([
  wheel('planted_greetings', '1.0', GREETS, ['planted-words>=1', 'fastapi>=0.1']),
  wheel('planted_words', '1.5', 'HELLO = "hello"\n'),
  wheel('planted_native', '1.0', '', [], 'cp314-cp314-manylinux_2_28_x86_64'),
])

/** Makes an index with only these packages for pip. */
function index(wheels: Record<string, Uint8Array>): void {
  vi.stubEnv('PIP_NO_INDEX', '1')
  vi.stubEnv('PIP_FIND_LINKS', inFolder(wheels))
}

const project = (requirements: string | Uint8Array) => ({
  'compose.yaml':
    'services:\n  web:\n    build: ./web\n    command: uvicorn main:app --host 0.0.0.0 --port 8000\n  plain:\n    build: ./plain\n    command: python main.py\n',
  'web/requirements.txt': requirements,
  'web/main.py':
    'import planted_greetings\nfrom fastapi import FastAPI\napp = FastAPI()\n@app.get("/")\ndef hello(): return planted_greetings.greet()\n',
  'plain/main.py': 'import importlib.util as util\nprint("has it:", util.find_spec("planted_greetings") is not None)\n',
})
const run = (dir: string, ...more: string[]) =>
  faultline(dir, 'run', '.', '--for', '3s', '--request', 'GET http://web:8000/', ...more)
const hashOf = ({ stdout }: { stdout: string }) => /log ([0-9a-f]{64})/.exec(stdout)?.[1]

describe('[P10] packages that a project asks for', () => {
  it('are fetched once, locked, and there for the service that asks', async () => {
    index(WHEELS)
    const dir = inFolder(project('fastapi\nplanted-greetings\n'))
    const first = await run(dir)
    expect(first.stdout).toContain('request-1: 200 ["hello","from a file beside it"]')
    expect(first.stdout).toContain('has it: False')
    expect(first.stderr).toBe('Fetching Python packages: planted-greetings\nFetching Python packages: planted-words\n')
    const lock = readFileSync(path.join(dir, 'faultline.lock'), 'utf8')
    expect(lock.match(/^planted-\S+ --hash=sha256:[0-9a-f]{64}$/gm)).toHaveLength(2)

    // Without any packages in the index, the run is the same and prints nothing.
    index({})
    const again = await run(dir)
    expect([again.stderr, hashOf(again)]).toEqual(['', hashOf(first)])
  })

  it('are not chosen again if their lock cannot be read', async () => {
    index(WHEELS)
    const { stdout, stderr } = await run(inFolder({ ...project('planted-greetings\n'), 'faultline.lock/a': '' }))
    expect(stderr).toMatch(/faultline\.lock cannot be read: .+ delete it to choose the versions again/)
    expect(stdout).toBe('')
  })

  it('are the same on another machine, which knows a newer version', async () => {
    const files = {
      'requirements.txt': 'planted-words\n',
      'main.py': 'import planted_words\nprint(planted_words.HELLO)\n',
    }
    index(WHEELS)
    const here = inFolder(files)
    await faultline(here, 'run', '.', '--for', '1s')
    index({ ...WHEELS, ...Object.fromEntries([wheel('planted_words', '2.0', 'HELLO = "HI"\n')]) })
    const elsewhere = inFolder({ ...files, 'faultline.lock': readFileSync(path.join(here, 'faultline.lock')) })
    expect((await faultline(elsewhere, 'run', '.', '--for', '1s')).stdout).toContain('hello')
    expect((await faultline(inFolder(files), 'run', '.', '--for', '1s')).stdout).toContain('HI')
  })

  it('are fetched together if they are many, also from a lock, and those without a wheel are named', async () => {
    // The store must not have them from an earlier run.
    for (const file of globSync('planted-many-*', { cwd: PACKAGES! })) rmSync(path.join(PACKAGES!, file))
    const names = ['a', 'b', 'c', 'd', 'e'].map((letter) => `planted_many_${letter}`)
    const wheels = names.map((name) => wheel(name, '1.0', ''))
    index({ ...WHEELS, ...Object.fromEntries(wheels) })
    const files = { 'requirements.txt': ['planted-native', ...names].join('\n'), 'main.py': '' }
    const pins = wheels.map(
      ([, bytes], i) =>
        `${names[i]!.replaceAll('_', '-')}==1.0 --hash=sha256:${createHash('sha256').update(bytes).digest('hex')}`,
    )
    const locked = inFolder({ ...files, 'faultline.lock': `${pins.join('\n')}\n` })
    const { stderr } = await faultline(locked, 'doctor', '.', '--no-start')
    expect(stderr).toContain(`Fetching Python packages: ${names.join(', ').replaceAll('_', '-')}\n`)
    expect(stderr).not.toContain('packages: planted-many-b')

    const fresh = inFolder(files)
    expect((await faultline(fresh, 'doctor', '.', '--no-start')).stdout).toContain('planted-native cannot run here')
    for (const pin of pins) expect(readFileSync(path.join(fresh, 'faultline.lock'), 'utf8')).toContain(pin)
  })

  it('come from their source archive where there is no wheel, and nothing of it is run', async () => {
    const files = {
      'setup.py': 'open("/tmp/faultline-setup-ran", "w")\nraise SystemExit("setup.py was run")\n',
      'PKG-INFO': 'Metadata-Version: 1.1\nName: planted-source\nVersion: 1.0\n',
      'planted_source.py': 'WORD = "from its source"\n',
    }
    const archive = gzipSync(
      await packTar(
        Object.entries(files).map(([name, body]) => ({
          header: { name: `planted-source-1.0/${name}`, size: body.length, type: 'file' as const },
          body,
        })),
      ),
    )
    index({ 'planted-source-1.0.tar.gz': archive })
    const dir = inFolder({
      'requirements.txt': 'planted-source==1.0\n',
      'main.py': 'import planted_source\nprint("says", planted_source.WORD)\n',
    })
    expect((await faultline(dir, 'run', '.', '--for', '1s')).stdout).toContain('says from its source')
    expect(readFileSync(path.join(dir, 'faultline.lock'), 'utf8')).toContain(
      `planted-source==1.0 --hash=sha256:${createHash('sha256').update(archive).digest('hex')}`,
    )
    expect(existsSync('/tmp/faultline-setup-ran')).toBe(false)
  })

  it('cost nothing where the sandbox has them all', async () => {
    // With an empty PATH, looking for pip would fail.
    vi.stubEnv('PATH', '')
    const dir = inFolder({ 'requirements.txt': 'fastapi\nuvicorn[standard]\nredis>=5\n', 'main.py': 'print("runs")\n' })
    const ran = await faultline(dir, 'run', '.', '--for', '1s')
    expect([ran.stdout.includes('runs'), ran.stderr]).toEqual([true, ''])
    expect(existsSync(path.join(dir, 'faultline.lock'))).toBe(false)
  })

  it('are named with their line where they cannot run, and so is another version', async () => {
    index(WHEELS)
    const dir = inFolder({
      'requirements.txt': Buffer.from(
        '\uFEFFpydantic==2.5.0\r\nmysqlclient\r\nplanted-native\r\ngit+https://example.org/x.git\r\n',
        'utf16le',
      ),
      'main.py': 'print("runs")\n',
    })
    const { stdout, stderr } = await faultline(dir, 'run', '.', '--for', '1s')
    expect(stdout).toContain('runs')
    expect(stdout).toContain(
      'requirements.txt:2: mysqlclient cannot run here: it is compiled for other machines. Of the database servers, a lab has PostgreSQL',
    )
    expect(stdout).toContain(
      'requirements.txt:3: planted-native cannot run here: it is compiled, and the package index has no pure-Python build of it',
    )
    expect(stdout).toContain('requirements.txt:4: git+https://example.org/x.git is in a repository')
    expect(stdout).toMatch(
      /requirements\.txt:1: pydantic 2\.\d+\.\d+ runs instead of pydantic==2\.5\.0, because .* pydantic-core\./,
    )
    expect(stderr).toBe('Fetching Python packages: planted-native\n')
    // The index is not queried again either.
    expect(await faultline(dir, 'run', '.', '--for', '1s')).toMatchObject({
      stderr: '',
      stdout: expect.stringContaining(
        'requirements.txt:3: planted-native cannot run here: it is compiled, and the package index has no',
      ) as string,
    })
  })

  it('are asked for again where the index could not be reached', async () => {
    const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1')
    await once(server, 'listening')
    vi.stubEnv('PIP_FIND_LINKS', '')
    vi.stubEnv('PIP_INDEX_URL', `http://127.0.0.1:${(server.address() as AddressInfo).port}/simple`)
    const dir = inFolder({ 'requirements.txt': 'planted-words\n', 'main.py': 'print("runs")\n' })
    const { stdout } = await faultline(dir, 'run', '.', '--for', '1s')
    server.close()
    expect(stdout).toContain(
      'requirements.txt:1: planted-words could not be fetched: The package index cannot be reached',
    )
    expect(stdout).toContain('runs')
    expect(existsSync(path.join(dir, 'faultline.lock'))).toBe(false)
  })

  it('are there for commands, with those of the tests', async () => {
    index(WHEELS)
    const dir = inFolder({ 'requirements.txt': 'planted-words\n', 'requirements-dev.txt': 'planted-greetings\n' })
    expect(await faultline(dir, 'exec', '.', '--', 'planted_greetings-says')).toMatchObject({
      code: 0,
      stdout: 'says hello\n',
    })
    const installed = await faultline(dir, 'exec', '.', '--', 'pip', 'install', '-r', 'requirements.txt')
    expect(installed).toMatchObject({ code: 0, stdout: 'Requirement already satisfied: planted-words\n' })
  })

  it('[P12] find what an earlier Python had, where the image has one', async () => {
    const program = `
import asyncio, collections, dataclasses
from distutils.util import strtobool
from distutils.version import LooseVersion, StrictVersion
from typing.io import TextIO
class Point:
    __hash__ = None
@dataclasses.dataclass
class Place:
    at: Point = Point()
@asyncio.coroutine
def waits():
    yield from asyncio.sleep(0.5)
    return "waited"
loop = asyncio.get_event_loop()
print(loop.run_until_complete(waits()), strtobool("yes"), LooseVersion("1.10") > "1.9", StrictVersion("1.0a1") < "1.0", isinstance([], collections.Sequence), type(Place().at).__name__)
asyncio.run(asyncio.sleep(0))
try:
    asyncio.get_event_loop()
except RuntimeError as error:
    print(error)
`
    const on = (version: string) => ({
      'compose.yaml': 'services:\n  app:\n    build: .\n',
      Dockerfile: `FROM python:${version}-slim\nCOPY . .\nCMD ["python", "main.py"]\n`,
      'main.py': program,
    })
    expect((await faultline(inFolder(on('3.9')), 'run', '.', '--for', '2s')).stdout).toMatch(
      /waited 1 True True True Point\n.*There is no current event loop in thread 'MainThread'/,
    )
    expect((await faultline(inFolder(on('3.14')), 'run', '.', '--for', '2s')).stdout).toContain(
      "No module named 'distutils'",
    )
  })

  it('[P12] find the standard library of an earlier Python, or the package that has the rest', async () => {
    const dir = inFolder({
      'compose.yaml': 'services:\n  app:\n    build: .\n',
      Dockerfile: 'FROM python:3.9\nCOPY . .\nCMD ["python", "main.py"]\n',
      'main.py': String.raw`
import ast, asyncio, cgi, imp, importlib.metadata, inspect, pipes, pkgutil, random, sys, types
async def main():
    loop = asyncio.get_running_loop()
    asyncio.Queue(loop=loop)
    done, _ = await asyncio.wait([asyncio.sleep(0, "slept", loop=loop)], loop=loop)
    return done.pop().result()
assert asyncio.run(main()) == "slept"
groups = importlib.metadata.entry_points()
assert groups.get("none", []) == [] and list(groups["console_scripts"]) == list(groups.select(group="console_scripts"))
text = ast.parse("'a'", mode="eval").body
assert isinstance(text, ast.Str) and not isinstance(text, ast.Num) and text.s == ast.Str("a").value
assert inspect.getargspec(lambda a, b=1: 0).defaults == (1,)
assert pkgutil.get_loader("json") and imp.new_module("m").__name__ == "m" and pipes.quote("a b") == "'a b'"
class Finder:
    def find_module(self, name, path=None): return self if name == "planted" else None
    def load_module(self, name): return sys.modules.setdefault(name, types.ModuleType(name, "found"))
sys.meta_path.append(Finder())
assert __import__("planted").__doc__ == "found"
assert cgi.parse_header('text/plain; A="b; c"') == ("text/plain", {"a": "b; c"})
import asyncore, crypt, enum, imghdr, io, json, re, sqlite3, telnetlib
form = cgi.FieldStorage(io.BytesIO(b"a=1"), environ={"REQUEST_METHOD": "POST", "CONTENT_LENGTH": "3"})
assert form.getvalue("a") == "1" and imghdr.what(None, b"GIF89a") == "gif"
assert crypt.crypt("blue", "$5$rounds=1000$salt$") == "$5$rounds=1000$salt$0Jwbs/JY6oCLYW3OLEmLl95GQF7Bxi51dVUlGor6eO3"
assert crypt.crypt("blue", "ab") == "abUFGOvSVUhCM"
class Colour(str, enum.Enum):
    RED = "red"
assert f"{Colour.RED}" == "red" and str(Colour.RED) == "Colour.RED"
assert NotImplemented and random.sample({1}, 1) == [1] and random.randint(1e3, 1e3) == 1000
assert re.match("^(?i)a", "A") and sqlite3.version == "2.6.0"
from distutils import dir_util, spawn, sysconfig
assert dir_util.mkpath("made/here") == ["made", "made/here"] and spawn.find_executable("none") is None
assert sysconfig.get_python_lib().endswith("site-packages")
import nntplib
`,
    })
    expect((await faultline(dir, 'run', '.', '--for', '1s')).stdout).toContain(
      "has removed it. Add standard-nntplib to the project's requirements",
    )
  })

  it('[P12] find distutils and pkg_resources where the project lists setuptools, and nothing else of earlier Pythons', async () => {
    const dir = inFolder({
      'requirements.txt': 'setuptools\n',
      'compose.yaml': 'services:\n  app:\n    build: .\n',
      Dockerfile: 'FROM python:3.14\nCOPY . .\nRUN pip install -r requirements.txt\nCMD ["python", "main.py"]\n',
      'main.py': `
import setuptools, pkg_resources
from distutils.util import strtobool
[entry] = pkg_resources.iter_entry_points("console_scripts", "uvicorn")
print("found", strtobool("on"), entry.dist.key, entry.resolve().name, "fastapi" in pkg_resources.working_set.by_key)
bool(NotImplemented)
`,
    })
    expect((await faultline(dir, 'run', '.', '--for', '1s')).stdout).toMatch(
      /found 1 uvicorn main True[^]*NotImplemented should not be used/,
    )
  })

  it('[P12] take the calls of the version that a project was written for, where the sandbox’s runs', async () => {
    const program = `
import asyncio, httpx
from fastapi import FastAPI, Request
from fastapi.templating import Jinja2Templates
from pydantic import BaseSettings
class Settings(BaseSettings):
    word: str = "hello"
app = FastAPI()
@app.get("/")
def hello(request: Request): return Jinja2Templates(".").TemplateResponse("page.html", {"request": request, "word": Settings().word})
async def main():
    async with httpx.AsyncClient(app=app, base_url="http://test") as client:
        print((await client.get("/")).text)
asyncio.run(main())
`
    const files = { 'main.py': program, 'page.html': '<p>{{ word }}</p>' }
    const older = await faultline(
      inFolder({
        ...files,
        'requirements.txt': '# faultline: use-sandbox\nfastapi==0.89.1\npydantic<2\nhttpx==0.23.*\njinja2\n',
      }),
      'exec',
      '.',
      '--',
      'python',
      'main.py',
    )
    expect(older.stdout, older.stderr).toBe('<p>hello</p>\n')
    const graphql =
      'import click, starlette.graphql as graphql\n@click.command()\n@click.option("--path", default=".", multiple=True)\ndef main(path): print(path, graphql.GraphQLApp.__name__)\nmain()\n'
    expect(
      await faultline(
        inFolder({
          'main.py': graphql,
          'requirements.txt': '# faultline: use-sandbox\nstarlette==0.14.2\nclick==7.0\n',
        }),
        'exec',
        '.',
        '--',
        'python',
        'main.py',
      ),
    ).toMatchObject({ stdout: "('.',) GraphQLApp\n" })
    const tables = `
import os
from typing import Optional
from pydantic import BaseModel, BaseSettings, Field
from sqlalchemy import Column, Integer, MetaData, Table, select
from sqlalchemy.dialects.postgresql import pypostgresql
os.environ['DATABASE_URL'] = 'here'
notes = Table('notes', MetaData(), Column('id', Integer, primary_key=True))
class Note(BaseModel):
    id: int
    text: Optional[str]
    class Config:
        orm_mode = True
class Settings(BaseSettings):
    where: str = Field(..., env='DATABASE_URL')
class Row:
    id, text = 7, 'a'
print(Note(id=1).text, Note.from_orm(Row()).text, Settings().where, select([notes.c.id]).compile(dialect=pypostgresql.dialect()))
`
    const written = inFolder({
      'main.py': tables,
      'requirements.txt': '# faultline: use-sandbox\nfastapi==0.87.0\nsqlalchemy==1.4.41\n',
    })
    expect((await faultline(written, 'exec', '.', '--', 'python', 'main.py')).stdout).toBe(
      'None a here SELECT notes.id \nFROM notes\n',
    )
    const today = await faultline(
      inFolder({ ...files, 'requirements.txt': 'fastapi\npydantic>=2\nhttpx\n' }),
      'exec',
      '.',
      '--',
      'python',
      'main.py',
    )
    expect(today.stderr).toContain('`BaseSettings` has been moved')
  })
})

describe('[P14] another version of a package in the snapshot', () => {
  const exec = (requirements: string, program: string) =>
    faultline(
      inFolder({ 'requirements.txt': requirements, 'main.py': program }),
      'exec',
      '.',
      '--',
      'python',
      'main.py',
    )

  it('is the one that the program and the snapshot’s own packages import', async () => {
    index(Object.fromEntries([wheel('idna', '99.0', 'ORIGIN = "planted"\n')]))
    const program =
      'import idna, httpx2._urlparse, importlib.metadata as m\nprint(idna.ORIGIN, httpx2._urlparse.idna.ORIGIN, m.version("idna"))\n'
    expect(await exec('httpx2\nidna==99.0\n', program)).toMatchObject({ code: 0, stdout: 'planted planted 99.0\n' })
  })

  it('names the way to the sandbox’s version if it cannot be imported', async () => {
    index(Object.fromEntries([wheel('idna', '98.0', 'from sys import gone\n')]))
    const line = /`(# faultline: use-sandbox idna)` to requirements\.txt/.exec(
      (await exec('idna==98.0\n', 'import idna\n')).stderr,
    )?.[1]
    expect(await exec(`idna==98.0\n${line}\n`, 'import idna\n')).toMatchObject({ code: 0 })
  })

  it('is named by the errors that its substitute causes, and by no others', async () => {
    index({})
    const hint = /^Faultline: requirements\.txt:1: pydantic [\d.]+ runs instead of pydantic==2\.5\.0, because/m
    expect((await exec('pydantic==2.5.0\n', 'from pydantic import gone\n')).stderr).toMatch(hint)
    expect((await exec('pydantic==2.5.0\n', 'import pydantic\n1 / 0\n')).stderr).not.toContain('Faultline:')
  })
})
