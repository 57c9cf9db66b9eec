import { expect, it, vi } from 'vitest'
import { tryBugCheck } from '../../../src/checks/generate/try-check.ts'
import type { Files } from '../../../src/contract/files.ts'
import type { Finding } from '../../../src/contract/swarm.ts'
import { openLabs, project } from './labs.ts'

vi.setConfig({ testTimeout: 300_000 })

const { find, resultOf, runOn } = openLabs()

interface Case {
  rule: Finding['rule']
  /** Without any, the search finds its own. */
  requests?: string[]
  /** Returns the project with one version of the code in question. */
  build(code: string): Files
  bug: string
  fixes: string[]
  /** Edits that only look like fixes. */
  mistakes: string[]
  message: RegExp
}

const HANGING_CALL: Case = {
  rule: 'no-timeout',
  build: (code) =>
    project({
      api: `import asyncio, requests

def ask(**options):
    return requests.get("http://rates:8000/rate", **options).json()

@app.get("/price")
async def price():
    try:
        return ${code}
    except (TimeoutError, requests.RequestException):
        return {"rate": None}
`,
      rates: '@app.get("/rate")\nasync def rate():\n    return {"rate": 2}\n',
    }),
  bug: 'await asyncio.to_thread(ask)',
  fixes: ['await asyncio.to_thread(ask, timeout=45)', 'await asyncio.wait_for(asyncio.to_thread(ask), 3)'],
  mistakes: ['await asyncio.to_thread(ask, timeout=(2, None))', 'await asyncio.to_thread(ask, timout=2)'],
  message: /^api never gave up its call to rates/,
}

const FORGOTTEN_NOTES: Case = {
  rule: 'lost-write',
  build: (code) => ({
    ...project({
      api: `import json, pathlib, sqlite3, uuid
from pydantic import BaseModel

class Note(BaseModel):
    text: str

${code}

@app.post("/notes", status_code=201)
async def add(note: Note):
    return {"id": put(note.text), "text": note.text}

@app.get("/notes/{note_id}")
async def get(note_id: str):
    if (text := take(note_id)) is None:
        raise HTTPException(404)
    return {"id": note_id, "text": text}
`,
    }),
    'compose.yaml':
      'services:\n  api: {build: ./api, command: uvicorn main:app --host 0.0.0.0, expose: [8000], volumes: ["data:/data"]}\nvolumes: {data: {}}\n',
  }),
  bug: 'notes = {}\ntake = notes.get\ndef put(text):\n    notes[str(len(notes) + 1)] = text\n    return len(notes)',
  fixes: [
    `db = sqlite3.connect("/data/notes.db", autocommit=True)
db.execute("CREATE TABLE IF NOT EXISTS notes (text)")
put = lambda text: db.execute("INSERT INTO notes VALUES (?)", [text]).lastrowid
take = lambda id: (db.execute("SELECT text FROM notes WHERE rowid = ?", [id]).fetchone() or [None])[0]`,
    `def put(text):
    pathlib.Path("/data", id := uuid.uuid4().hex).write_text(text)
    return id
take = lambda id: pathlib.Path("/data", id).read_text() if pathlib.Path("/data", id).exists() else None`,
  ],
  mistakes: [
    'notes = {}\ntake = lambda id: notes.get(id, "")\ndef put(text):\n    notes[str(len(notes) + 1)] = text\n    return len(notes)',
  ],
  message: /^GET \/notes\/\d fails: 404/,
}

const DOUBLE_BOOKING: Case = {
  rule: 'race',
  requests: ['POST http://api:8000/seats {"seat": "A1"}'],
  build: (code) =>
    project({
      api: `import asyncio

taken, lock = set(), asyncio.Lock()

def refuse(seat):
    if seat in taken:
        raise HTTPException(409)

@app.post("/seats", status_code=201)
async def book(body: dict):
    seat = body["seat"]
    ${code}
`,
    }),
  bug: 'refuse(seat); await asyncio.sleep(0.05); taken.add(seat)',
  fixes: [
    'refuse(seat); taken.add(seat); await asyncio.sleep(0.05)',
    'async with lock: refuse(seat); await asyncio.sleep(0.05); taken.add(seat)',
  ],
  mistakes: ['async with asyncio.Lock(): refuse(seat); await asyncio.sleep(0.05); taken.add(seat)', 'raise KeyError'],
  message: /^2 concurrent POST \/seats requests succeeded/,
}

const MISLEADING_STATUS: Case = {
  rule: 'client-error',
  requests: ['GET http://api:8000/stock/tea'],
  build: (code) =>
    project({
      api: `import requests

@app.get("/stock/{item}")
def stock(item: str):
    try:
        response = requests.get(f"http://store:8000/count/{item}", timeout=2)
        response.raise_for_status()
        return response.json()
    except requests.RequestException:
        ${code}
`,
      store: '@app.get("/count/{item}")\nasync def count(item: str):\n    return {"count": 3}\n',
    }),
  bug: 'raise HTTPException(404, "no such item")',
  fixes: ['raise HTTPException(503)', 'return {"count": None, "stale": True}'],
  mistakes: ['raise HTTPException(400)'],
  message: /^GET \/stock\/tea got 404 .*the client has made no mistake/,
}

it.each([HANGING_CALL, FORGOTTEN_NOTES, DOUBLE_BOOKING, MISLEADING_STATUS])(
  '[E41] [E47] the check of a finding ($rule) passes on different fixes, and on nothing else',
  async ({ rule, requests = [], build, bug, fixes, mistakes, message }) => {
    const check = (await find(build(bug), rule, ...requests)).check!
    expect.soft(await tryBugCheck(check, runOn(build(bug)))).toBeNull()
    expect.soft(await resultOf(check.text, build(bug))).toMatch(message)
    for (const fix of fixes) expect.soft(await resultOf(check.text, build(fix)), fix).toBe('passed')
    for (const mistake of mistakes)
      expect.soft(await resultOf(check.text, build(mistake)), mistake).not.toMatch(/^(passed|broken)/)
  },
)
