const service = (name: string, more = '') => `  ${name}:
    build: ${name}
    command: uvicorn main:app --host 0.0.0.0 --port 8000
${more}`

/** An order passes through three services and a broker. `seats` has a lost update between threads. */
export const SHOP: Record<string, string> = {
  'compose.yaml': `services:
${service('orders', '    ports: ["8000:8000"]\n    depends_on: [stock, kafka]\n')}${service('stock')}  mails:
    build: mails
    command: python main.py
    depends_on: [kafka]
  kafka:
    image: apache/kafka
    environment:
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
`,
  'orders/main.py': `import json
from contextlib import asynccontextmanager

import httpx2
from aiokafka import AIOKafkaProducer
from fastapi import FastAPI

client = httpx2.AsyncClient(base_url="http://stock:8000", timeout=1)


@asynccontextmanager
async def lifespan(app):
    app.state.producer = AIOKafkaProducer(bootstrap_servers="kafka:9092")
    await app.state.producer.start()
    yield


app = FastAPI(lifespan=lifespan)


def price(item):
    prices = {"tea": 4}
    return prices[item]


@app.post("/orders/{item}")
async def order(item: str):
    total = price(item)
    reply = await client.post(f"/reservations/{item}")
    event = {"item": item, "total": total, "left": reply.json()["left"]}
    await app.state.producer.send_and_wait("orders", json.dumps(event).encode())
    return event
`,
  'stock/main.py': `import time

from fastapi import FastAPI

app = FastAPI()
STOCK = {"tea": 9}


@app.post("/reservations/{item}")
def reserve(item: str):
    left = STOCK[item]
    time.sleep(0.01)
    STOCK[item] = left - 1
    return {"left": STOCK[item]}
`,
  'mails/main.py': `import asyncio
import json

from aiokafka import AIOKafkaConsumer


async def main():
    consumer = AIOKafkaConsumer(
        "orders", bootstrap_servers="kafka:9092", group_id="mails", auto_offset_reset="earliest"
    )
    await consumer.start()
    async for message in consumer:
        event = json.loads(message.value)
        print("Thank you for buying", event["item"])


asyncio.run(main())
`,
}
