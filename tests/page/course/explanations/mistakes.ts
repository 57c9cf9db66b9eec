/** A lab that makes common mistakes with the real libraries. `mistakes` prints what a learner would see of each. */

const python = (name: string, command: string, more = '') =>
  `  ${name}:\n    build: ${name}\n    command: ${command}\n${more}`
const uvicorn = (name: string, options: string) => python(name, `uvicorn ${options}`, '    expose: ["8000"]\n')

const EMPTY_APP = 'from fastapi import FastAPI\n\napp = FastAPI()\n'

export const MISTAKES = {
  'compose.yaml': [
    'services:\n',
    python('mistakes', 'python main.py'),
    uvicorn('orders', 'main:app --host 0.0.0.0 --port 8000'),
    uvicorn('stock', 'main:app --port 8000'),
    uvicorn('payments', 'main:app --host 0.0.0.0 --port 8001'),
    uvicorn('shipping', 'main:api --host 0.0.0.0 --port 8000'),
    '  kafka:\n    image: apache/kafka\n    environment:\n      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092\n',
  ].join(''),
  'stock/main.py': EMPTY_APP,
  'payments/main.py': EMPTY_APP,
  'shipping/main.py': EMPTY_APP,
  'orders/main.py': `import asyncio

from pydantic import BaseModel
${EMPTY_APP}
class Order(BaseModel):
    quantity: int

@app.post("/orders")
async def create(order: Order) -> Order:
    return None

@app.get("/slow")
async def slow():
    await asyncio.sleep(60)

@app.post("/endless")
async def endless():
    while True:
        pass
`,
  'mistakes/main.py': `import asyncio
import datetime
import gc
import json
import time
import traceback
from contextlib import contextmanager

import httpx2
from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
from fastapi import FastAPI
from pydantic import BaseModel
from sqlmodel import Field, Session, SQLModel, create_engine, select

@contextmanager
def mistake():
    try:
        yield
    except Exception as error:
        print("".join(traceback.format_exception_only(error)))

class Order(BaseModel):
    quantity: int

class Product(SQLModel, table=True):
    id: int = Field(primary_key=True)

async def find_order():
    return {}["quantity"]

async def in_python():
    find_order()
    with mistake(): find_order().quantity
    with mistake(): await {}
    with mistake(): asyncio.run(find_order())
    asyncio.create_task(find_order())
    await asyncio.sleep(1)
    gc.collect()
    with mistake(): await find_order()
    with mistake(): {}.get("order").quantity
    with mistake(): {}.get("order")["quantity"]
    with mistake(): json.dumps(datetime.datetime.now())
    with mistake(): import models
    with mistake(): Order(quantity="two")
    with mistake():
        @FastAPI().get("/")
        def products(session: Session): ...

async def over_http():
    client = httpx2.AsyncClient(base_url="http://orders:8000", timeout=1)
    print((await client.post("/orders", json={})).text)
    print((await client.get("/orders")).text)
    print((missing := await client.get("/order")).text)
    print((failed := await client.post("/orders", json={"quantity": 1})).text)
    with mistake(): missing.raise_for_status()
    with mistake(): failed.json()
    with mistake(): await client.get("/slow")
    with mistake(): await client.get("http://localhost:8000")
    with mistake(): await client.get("http://order:8000")
    with mistake(): httpx2.get("http://localhost:8000")

def in_the_database():
    engine = create_engine("sqlite:///shop.db", connect_args={"timeout": 0.1})
    with mistake(), Session(engine) as session:
        session.exec(select(Product))
    SQLModel.metadata.create_all(engine)
    with Session(engine) as session:
        session.add(product := Product(id=1))
        session.commit()
    with mistake(): product.id
    with mistake(), Session(engine) as session:
        session.add(Product(id=1))
        session.commit()
    with mistake(), Session(engine) as one, Session(engine) as other:
        one.add(Product(id=2))
        one.flush()
        other.add(Product(id=3))
        other.flush()

async def with_kafka():
    lost = AIOKafkaProducer(bootstrap_servers="localhost:9092")
    with mistake(): await lost.start()
    await lost.stop()
    async with AIOKafkaProducer(bootstrap_servers="kafka:9092") as producer:
        with mistake(): await producer.send_and_wait("orders", {"quantity": 1})
        with mistake(): await producer.send_and_wait("orders", "text")
        await producer.send_and_wait("orders", b"1")
    options = {"group_id": "mails", "auto_offset_reset": "earliest", "enable_auto_commit": False}
    async with AIOKafkaConsumer("orders", bootstrap_servers="kafka:9092", **options) as consumer:
        await consumer.getone()
        time.sleep(15)
        with mistake(): await consumer.commit()

async def main():
    await asyncio.sleep(10)
    await in_python()
    await over_http()
    in_the_database()
    await with_kafka()

asyncio.run(main())
`,
}
