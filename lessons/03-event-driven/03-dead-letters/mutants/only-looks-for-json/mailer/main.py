"""The mailer service has post send an email for each message in `mails`."""

import json
import os
from contextlib import asynccontextmanager

import aio_pika
import httpx2
from aio_pika import DeliveryMode, Message
from aio_pika.abc import AbstractIncomingMessage
from fastapi import FastAPI


@asynccontextmanager
async def lifespan(app: FastAPI):
    async with (
        await aio_pika.connect_robust(os.environ["AMQP_URL"]) as connection,
        httpx2.AsyncClient(base_url=os.environ["POST_URL"]) as client,
    ):
        app.state.client = client
        app.state.channel = await connection.channel()
        # Receive one unacknowledged message at a time.
        await app.state.channel.set_qos(prefetch_count=1)
        await declare(app.state.channel)
        mails = await app.state.channel.declare_queue(
            "mails", durable=True, arguments=to_queue("mails.retry")
        )
        await mails.consume(handle)
        yield


app = FastAPI(title="mailer", lifespan=lifespan)

ATTEMPTS = 4


def to_queue(name: str) -> dict:
    return {"x-dead-letter-exchange": "", "x-dead-letter-routing-key": name}


async def declare(channel) -> None:
    await channel.declare_queue("mails.dead", durable=True)
    await channel.declare_queue(
        "mails.retry",
        durable=True,
        arguments={"x-message-ttl": 1000, **to_queue("mails")},
    )


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.post("/dead/replay")
async def replay() -> dict:
    channel = app.state.channel
    dead = await channel.declare_queue("mails.dead", durable=True)
    count = 0
    for _ in range(dead.declaration_result.message_count):
        message = await dead.get(fail=False)
        if message is None:
            break
        await publish("mails", message.body, {})
        await message.ack()
        count += 1
    return {"replayed": count}


async def publish(queue: str, body: bytes, headers: dict) -> None:
    copy = Message(
        body, headers=headers, delivery_mode=DeliveryMode.PERSISTENT
    )
    await app.state.channel.default_exchange.publish(copy, routing_key=queue)


async def handle(message: AbstractIncomingMessage) -> None:
    try:
        mail = json.loads(message.body)
        body = {
            "to": mail["to"],
            "text": f"Thank you for order {mail['order']}.",
        }
    except json.JSONDecodeError as error:
        await give_up(message, f"unreadable: {error!r}")
        return
    try:
        response = await app.state.client.post("/mails", json=body)
    except httpx2.HTTPError as error:
        await try_later(message, repr(error))
        return
    if response.is_success:
        await message.ack()
    elif response.is_client_error and response.status_code not in (408, 429):
        await give_up(message, f"refused: {response.status_code}")
    else:
        await try_later(message, f"post returned {response.status_code}")


async def try_later(message: AbstractIncomingMessage, reason: str) -> None:
    if attempts(message) >= ATTEMPTS:
        await give_up(message, reason)
    else:
        await message.reject(requeue=False)


async def give_up(message: AbstractIncomingMessage, reason: str) -> None:
    await publish("mails.dead", message.body, {"reason": reason})
    await message.ack()


def attempts(message: AbstractIncomingMessage) -> int:
    deaths = message.headers.get("x-death", [])
    return 1 + sum(
        death["count"]
        for death in deaths
        if death["queue"] == "mails" and death["reason"] == "rejected"
    )
