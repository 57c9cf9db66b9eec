import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { faultline, folder } from './faultline.ts'

/** Notes that belong to a user. The swarm has to sign up and log in, and to pass on the token and the note's id. */
const main = (isFixed: boolean): string => `import uuid

import httpx2
from fastapi import Depends, FastAPI, HTTPException
from fastapi.security import HTTPBearer
from pydantic import BaseModel

app = FastAPI()
users, tokens = {}, set()
store = httpx2.Client(base_url="http://store:8000")


class User(BaseModel):
    username: str
    password: str


class Note(BaseModel):
    title: str


def signed_in(bearer=Depends(HTTPBearer())):
    if bearer.credentials not in tokens:
        raise HTTPException(401)


@app.post("/register", status_code=201)
async def register(user: User):
    users[user.username] = user.password


@app.post("/login")
async def login(user: User):
    if users.get(user.username) != user.password:
        raise HTTPException(401)
    tokens.add(token := uuid.uuid4().hex)
    return {"access_token": token}


@app.post("/notes", status_code=201, dependencies=[Depends(signed_in)])
def create(note: Note):
    key = uuid.uuid4().hex
    store.put(f"/{key}", json=note.model_dump()).raise_for_status()
    return {"id": key}


@app.get("/notes/{note_id}", dependencies=[Depends(signed_in)])
def read(note_id: str):
    try:
        return store.get(f"/{note_id}").raise_for_status().json()
    except httpx2.HTTPError:
        raise HTTPException(${isFixed ? 502 : 404}, "<b>no</b> such note")
`

const STORE = `from pathlib import Path

from fastapi import FastAPI, Request

app = FastAPI(openapi_url=None)


@app.put("/{key}")
async def put(key: str, request: Request):
    Path("/data", key).write_bytes(await request.body())


@app.get("/{key}")
async def get(key: str):
    return Path("/data", key).read_text()
`

const COMPOSE = `services:
  api:
    build: ./api
    command: uvicorn main:app --host 0.0.0.0 --port 8000
    ports: ["8000:8000"]
  store:
    build: ./store
    command: uvicorn main:app --host 0.0.0.0 --port 8000
    expose: [8000]
    volumes: ["data:/data"]
volumes:
  data:
`

it('[E30] [E40] [E41] [E42] swarm finds a bug without any set-up, and saves it as a check, a run and reports', async () => {
  const { dir, remove } = folder({
    'app/compose.yaml': COMPOSE,
    'app/api/main.py': main(false),
    'app/store/main.py': STORE,
  })
  onTestFinished(remove)
  const read = (name: string) => fs.readFileSync(path.join(dir, name), 'utf8')
  const found = await faultline(
    dir,
    'swarm',
    'app',
    '--out',
    'found',
    '--html',
    'r.html',
    '--junit',
    'r.xml',
    '--time',
    '10m',
  )
  expect([found.code, found.stderr]).toEqual([1, ''])
  expect(found.stdout).toContain('GET /notes/{note_id} returns the client error 404 when store is unavailable')
  expect(found.stdout).toContain('api/main.py:52: raise HTTPException(404')
  expect(found.stdout).toContain('Lesson: Call another service')
  expect(found.stdout).toContain('Debug: faultline open app --finding')
  expect(found.stdout).toMatch(/1 finding in \d+ runs/)
  expect(read('r.html')).toContain('&lt;b&gt;no&lt;/b&gt; such note')
  expect(read('r.xml')).toContain('file="api/main.py" line="52"')

  const replayed = await faultline(dir, 'run', 'app', '--schedule', 'found/client_error_api_store.json')
  expect(replayed.stdout).toContain('request-1: 404')

  fs.mkdirSync(path.join(dir, 'app/checks'))
  fs.writeFileSync(path.join(dir, 'app/checks/test_found.py'), read('found/test_client_error_api_store.py'))
  // Another seed has other ids and tokens.
  const test = () => faultline(dir, 'test', 'app', '--seeds', '7')
  expect(await test()).toMatchObject({ code: 1, stdout: expect.stringContaining('404 {"detail"') })
  fs.writeFileSync(path.join(dir, 'app/api/main.py'), main(true))
  expect(await test()).toMatchObject({ code: 0 })
}, 300_000)

const CUPS = `import time

from fastapi import FastAPI

app = FastAPI()


@app.post("/cups")
async def add():
    time.sleep(0.2)
`

it('[E41] the saved check of a write does not pass because an edit has broken that write', async () => {
  const { dir, remove } = folder({
    'compose.yaml': 'services: {api: {build: ., command: uvicorn main:app --host 0.0.0.0, expose: [8000]}}',
    'main.py': CUPS,
  })
  onTestFinished(remove)
  await faultline(dir, 'swarm', '.', '--out', 'checks', '--time', '10m')
  const testWith = (code: string) => {
    fs.writeFileSync(path.join(dir, 'main.py'), code)
    return faultline(dir, 'test', '.')
  }
  const edited = CUPS.replace('time.sleep', 'await asyncio.sleep')
  expect(await testWith(edited)).toMatchObject({ code: 1, stdout: expect.stringContaining('even without a fault: ') })
  expect(await testWith(`import asyncio\n${edited}`)).toMatchObject({ code: 0 })
}, 300_000)

const TINS = `from fastapi import FastAPI, HTTPException

app = FastAPI()
shop = {}


@app.post("/open")
async def open_shop(body: dict):
    shop.setdefault("tins", body.get("tins"))


@app.post("/tins", status_code=201)
async def add():
    number = max(map(int, shop["tins"])) + 1
    shop["tins"][str(number)] = "green"
    return {"id": number}


@app.delete("/tins/{tin_id}")
async def remove(tin_id: str):
    del shop["tins"][tin_id]


@app.get("/makers/{maker_id}")
async def maker(maker_id: int):
    raise HTTPException(500, "oops")
`

it('[E23] [E39] sends set-up requests and DELETE, and first reports what gets 500 anyway', async () => {
  const { dir, remove } = folder({
    'compose.yaml': 'services: {api: {build: ., command: uvicorn main:app --host 0.0.0.0, ports: ["81:8000"]}}',
    'main.py': TINS,
  })
  onTestFinished(remove)
  const setup = 'POST http://localhost:81/open {"tins": {"1": "black"}}'
  const { stdout } = await faultline(dir, 'swarm', '.', '--setup', setup, '--time', '10m', '--json')
  const { findings } = JSON.parse(stdout) as { findings: { title: string; code: { text: string }; check: string }[] }
  expect(findings.map(({ title, code }) => `${title}: ${code.text}`)).toEqual([
    expect.stringMatching(/^GET \/makers.* gets status 500 even though all services are up: raise HTTPException\(500/),
    expect.stringMatching(/^DELETE \/tins.* gets status 500 if it is sent a second time: del shop/),
  ])
  fs.mkdirSync(path.join(dir, 'checks'))
  fs.writeFileSync(path.join(dir, 'checks/test_found.py'), findings[1]!.check)
  const test = () => faultline(dir, 'test', '.', '--seeds', '1')
  expect(await test()).toMatchObject({ code: 1 })
  fs.writeFileSync(path.join(dir, 'main.py'), TINS.replace('del shop["tins"][tin_id]', 'shop["tins"].pop(tin_id, 0)'))
  expect(await test()).toMatchObject({ code: 0 })
}, 300_000)

it.each([
  [['swarm', '.', '--time', '1ms'], 'Time ran out before the first run finished'],
  [
    ['swarm', '.', '--seeds', '1', '--request', 'GET http://api:8000/', '--time', '5s'],
    '--time only applies to --strategy rules',
  ],
  [['open', '.', '--no-browser', '--finding', 'compose.yaml'], '--finding compose.yaml: it contains no finding'],
])('[E30] [E43] %j is refused', async (args, message) => {
  const { dir, remove } = folder({ 'compose.yaml': COMPOSE, 'api/main.py': main(false), 'store/main.py': STORE })
  onTestFinished(remove)
  expect(await faultline(dir, ...args)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) })
})
