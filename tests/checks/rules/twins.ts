/** Projects with planted bugs. Each has a twin in which all of them are fixed. */
export interface Twins {
  files(isFixed: boolean): Record<string, string>
  /** As in swarm.yaml. */
  requests: string[]
}

const web = (name: string, more = ''): string => `  ${name}:
    build: ./${name}
    command: uvicorn main:app --host 0.0.0.0 --port 8000
    expose: [8000]
${more}`

/** Lines that end in `# bug` are only in the project, and those that end in `# fix` only in its twin. */
const twins = (requests: string[], files: Record<string, string>): Twins => ({
  requests,
  files: (isFixed) =>
    Object.fromEntries(
      Object.entries(files).map(([name, text]) => [
        name,
        text.replaceAll(isFixed ? /^.*# bug\n/gm : /^.*# fix\n/gm, '').replaceAll(/ +# (bug|fix)$/gm, ''),
      ]),
    ),
})

export const OVER_HTTP = twins(
  ['POST http://shop:8000/orders {"item": "teapot"}', 'GET http://shop:8000/orders', 'POST http://shop:8000/visits {}'],
  {
    'compose.yaml': `services:\n${web('shop')}${web('ledger', '    volumes: ["data:/data"]\n')}volumes:\n  data:\n`,
    'shop/main.py': `import threading
import uuid

import requests
from fastapi import FastAPI, HTTPException

app = FastAPI()
lock = threading.Lock()
visits = {"count": 0}


@app.post("/orders", status_code=201)
def order(body: dict):
    headers = {}  # bug
    headers = {"Idempotency-Key": str(uuid.uuid4())}  # fix
    for _ in range(2):
        try:
            response = requests.post("http://ledger:8000/entries", json=body, headers=headers, timeout=2)
            response.raise_for_status()
            return body
        except requests.RequestException:
            pass
    return body  # bug
    raise HTTPException(503)  # fix


@app.get("/orders")
async def orders():  # bug
def orders():  # fix
    response = requests.get("http://ledger:8000/entries")  # bug
    response = requests.get("http://ledger:8000/entries", timeout=120)  # fix
    if not response.ok:
        raise HTTPException(404, "no orders")  # bug
        raise HTTPException(502)  # fix
    return response.json()


def plus_one(number):
    return number + 1


@app.post("/visits")
def visit():
    if True:  # bug
    with lock:  # fix
        count = visits["count"] = plus_one(visits["count"])
    return {"count": count}
`,
    'ledger/main.py': `import sqlite3

from fastapi import FastAPI, Header

app = FastAPI()
db = sqlite3.connect(":memory:", autocommit=True)  # bug
db = sqlite3.connect("/data/ledger.db", autocommit=True)  # fix
db.execute("CREATE TABLE IF NOT EXISTS entries (key UNIQUE, item)")


@app.post("/entries", status_code=201)
async def add(body: dict, idempotency_key: str | None = Header(None)):
    db.execute("INSERT OR IGNORE INTO entries VALUES (?, ?)", (idempotency_key, body["item"]))


@app.get("/entries")
async def entries():
    return [item for (item,) in db.execute("SELECT item FROM entries")]
`,
  },
)

const POSTGRES = `  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: secret}
    healthcheck: {test: pg_isready -U postgres, interval: 5s}
`
const AFTER_DB = '    depends_on: {db: {condition: service_healthy}}\n'
const ENGINE = `engine = create_engine("postgresql+psycopg://postgres:secret@db/postgres")  # bug
engine = create_engine("postgresql+psycopg://postgres:secret@db/postgres", pool_pre_ping=True)  # fix`

export const WITH_POSTGRES = twins(
  [
    'POST http://api:8000/users {"name": "ada"}',
    'POST http://api:8000/tags {"name": "new"}',
    'POST http://api:8000/likes {"name": "tea"}',
    'GET http://api:8000/tags',
    'GET http://api:8000/users',
  ],
  {
    'compose.yaml': `services:\n${POSTGRES}${web('api', AFTER_DB)}`,
    'api/main.py': `from fastapi import FastAPI, HTTPException
from sqlalchemy import create_engine, exc, text

app = FastAPI()
${ENGINE}
with engine.begin() as db:
    db.execute(text("CREATE TABLE users (name text UNIQUE); CREATE TABLE tags (name text UNIQUE)"))
    db.execute(text("CREATE TABLE likes (name text UNIQUE)"))


@app.exception_handler(exc.IntegrityError)  # fix
def conflict(request, error):  # fix
    raise HTTPException(409)  # fix


@app.post("/users", status_code=201)
def sign_up(user: dict):
    with engine.begin() as db:
        if db.scalar(text("SELECT 1 FROM users WHERE name = :name"), user):
            raise HTTPException(409)
        db.execute(text("INSERT INTO users VALUES (:name)"), user)


@app.post("/tags", status_code=201)
def tag(tag: dict):
    with engine.begin() as db:
        db.execute(text("INSERT INTO tags VALUES (:name)"), tag)


@app.post("/likes")
def like(like: dict):
    # Two at once both succeed, which does no harm.
    with engine.begin() as db:
        if db.scalar(text("SELECT 1 FROM likes WHERE name = :name"), like):
            raise HTTPException(409)
        db.execute(text("INSERT INTO likes VALUES (:name) ON CONFLICT DO NOTHING"), like)


@app.get("/tags")
def tags():
    with engine.connect() as db:
        return list(db.scalars(text("SELECT name FROM tags")))


@app.get("/users")
async def users():  # bug
def users():  # fix
    with engine.connect() as db:
        return list(db.scalars(text("SELECT name FROM users")))
`,
  },
)

export const WITH_RABBITMQ = twins(['POST http://api:8000/orders {"item": "teapot"}'], {
  'compose.yaml': `services:
  rabbitmq:
    image: rabbitmq:4
${POSTGRES}${web('api')}  billing:
    build: ./billing
    command: python main.py
${AFTER_DB}    restart: always  # fix
  mailer:
    build: ./mailer
    command: python main.py
    depends_on: [rabbitmq]
`,
  'api/main.py': `import uuid

import aio_pika
from fastapi import FastAPI, HTTPException

app = FastAPI()


@app.post("/orders", status_code=202)
async def order():
    try:
        async with await aio_pika.connect("amqp://rabbitmq") as connection:
            exchange = (await connection.channel()).default_exchange
            for queue in ("bills", "mails"):
                await exchange.publish(aio_pika.Message(uuid.uuid4().hex.encode()), queue)
    except OSError:
        pass  # bug
        raise HTTPException(503)  # fix
`,
  'billing/main.py': `import asyncio

import aio_pika
import psycopg


def execute(*statement):
    with psycopg.connect("postgresql://postgres:secret@db/postgres") as db:
        db.execute(*statement)


async def bill(message):
    execute("INSERT INTO bills VALUES (%s) ON CONFLICT DO NOTHING", [message.body.decode()])  # fix
    execute("INSERT INTO bills VALUES (%s)", [message.body.decode()])  # bug
    await message.ack()


async def main():
    connection = await aio_pika.connect("amqp://rabbitmq")
    queue = await (await connection.channel()).declare_queue("bills", durable=True)
    await queue.consume(bill)
    while True:
        await asyncio.sleep(2)
        await queue.declare()


execute("CREATE TABLE IF NOT EXISTS bills (id text)")  # bug
execute("CREATE TABLE IF NOT EXISTS bills (id text UNIQUE)")  # fix
asyncio.run(main())
`,
  'mailer/main.py': `import asyncio

import aio_pika


async def mail(message):
    await message.ack()  # bug
    await asyncio.sleep(1)
    print("mail sent", flush=True)
    await message.ack()  # fix


async def main():
    connection = await aio_pika.connect("amqp://rabbitmq")  # bug
    connection = await aio_pika.connect_robust("amqp://rabbitmq")  # fix
    queue = await (await connection.channel()).declare_queue("mails", durable=True)
    await queue.consume(mail)
    await asyncio.Future()


asyncio.run(main())
`,
})

export const WITH_WORKERS = twins(['POST http://api:8000/reports {}', 'POST http://api:8000/thumbnails {}'], {
  'compose.yaml': `services:
  redis:
    image: redis:7
  api:
    build: .
    command: uvicorn main:app --host 0.0.0.0 --port 8000
  celery:
    build: .
    command: celery -A tasks worker --concurrency 1
  rq:
    build: .
    command: rq worker --url redis://redis
    restart: always
`,
  'tasks.py': `import time

from celery import Celery

app = Celery(broker="redis://redis/1", backend="redis://redis/2")
app.conf.update(task_acks_late=True, task_reject_on_worker_lost=True)  # fix


@app.task
def report():
    return 42


def thumbnail():
    time.sleep(2)
`,
  'main.py': `import tasks
from fastapi import FastAPI
from redis import Redis
from rq import Queue, Retry

app = FastAPI()


@app.post("/reports", status_code=202)
def report():
    return {"task": tasks.report.delay().id}


@app.post("/thumbnails", status_code=202)
def thumbnail():
    return {"job": Queue(connection=Redis("redis")).enqueue(tasks.thumbnail).id}  # bug
    return {"job": Queue(connection=Redis("redis")).enqueue(tasks.thumbnail, retry=Retry(max=2)).id}  # fix
`,
})

export const TOO_EARLY = twins(
  ['POST http://api:8000/plants {"name": "fern"}', 'GET http://api:8000/plants', 'POST http://api:8000/labels {}'],
  {
    'compose.yaml': `services:
  rabbitmq:
    image: rabbitmq:4
${POSTGRES}${web('api', AFTER_DB)}  printer:
    build: ./printer
    command: python main.py
    restart: always
`,
    'api/main.py': `import aio_pika
import psycopg
from fastapi import Depends, FastAPI

app = FastAPI()


def transaction():
    with psycopg.connect("postgresql://postgres:secret@db/postgres") as db:
        db.execute("CREATE TABLE IF NOT EXISTS plants (name text)")
        yield db
        db.commit()


@app.post("/plants", status_code=201)
def add(plant: dict, db=Depends(transaction)):  # bug
def add(plant: dict, db=Depends(transaction, scope="function")):  # fix
    db.execute("INSERT INTO plants VALUES (%(name)s)", plant)


@app.get("/plants")
def plants(db=Depends(transaction)):
    return db.execute("SELECT name FROM plants").fetchall()


@app.post("/labels", status_code=202)
async def label():
    async with await aio_pika.connect("amqp://rabbitmq") as connection:
        await (await connection.channel()).default_exchange.publish(aio_pika.Message(b'{"name": "fern"}'), "labels")
`,
    'printer/main.py': `import asyncio
import json

import aio_pika


async def print_label(message):
    async with message.process():
        print(json.loads(message.body)["title"], flush=True)  # bug
        print(json.loads(message.body)["name"], flush=True)  # fix


async def main():
    connection = await aio_pika.connect_robust("amqp://rabbitmq")
    queue = await (await connection.channel()).declare_queue("labels", durable=True)
    await queue.consume(print_label)
    await asyncio.Future()


asyncio.run(main())
`,
  },
)

export const OVER_GRPC = twins(['GET http://shop:8000/stock'], {
  'compose.yaml': `services:\n${web('shop')}  stock:\n    build: ./stock\n    command: python main.py\n`,
  'shop/main.py': `import grpc
from fastapi import FastAPI

app = FastAPI()
count = grpc.insecure_channel("stock:50051").unary_unary("/Stock/Count")


@app.get("/stock")
def stock():
    return count(b"tea", wait_for_ready=True).decode()  # bug
    return count(b"tea", wait_for_ready=True, timeout=2).decode()  # fix
`,
  'stock/main.py': `from concurrent.futures import ThreadPoolExecutor

import grpc

count = grpc.unary_unary_rpc_method_handler(lambda request, context: b"3")
server = grpc.server(ThreadPoolExecutor(2), [grpc.method_handlers_generic_handler("Stock", {"Count": count})])
server.add_insecure_port("[::]:50051")
server.start()
server.wait_for_termination()
`,
})

export const ON_DISK = twins(['POST http://api:8000/notes {"text": "oolong"}', 'GET http://api:8000/notes'], {
  'compose.yaml': `services:\n${web('api', '    volumes: ["data:/data"]\n')}volumes:\n  data:\n`,
  'api/main.py': `import sqlite3
from pathlib import Path

from fastapi import FastAPI, HTTPException

app = FastAPI()
db = sqlite3.connect("/data/notes.db", autocommit=True)
db.execute("CREATE TABLE IF NOT EXISTS notes (text)")
busy = []


@app.post("/notes", status_code=201)
async def add(body: dict):
    assert not busy
    busy.append(True)  # bug
    Path("/data/latest").write_text(body["text"])
    busy.clear()
    try:
        db.execute("INSERT INTO notes VALUES (?)", [body["text"]])
    except sqlite3.Error:
        pass  # bug
        raise HTTPException(503)  # fix


@app.get("/notes")
async def notes():
    return db.execute("SELECT text FROM notes").fetchall()
`,
})
