/** Small services that do the same few things with different libraries, and in different layouts. */
export const STYLES: Record<string, string> = {
  'shop/blocking.py': String.raw`"""Flask's way: threads, requests and sqlite3."""

import sqlite3
import threading
import time

import requests

guard = threading.Lock()
KEY = "Idempotency-Key"
MEANINGS = {201: "paid", 402: "declined"}


def take(db, item, count):
    cursor = db.execute(
        "UPDATE stock SET free = free - ? "
        "WHERE item = ? AND free >= ?",
        (count, item, count),
    )
    return cursor.rowcount == 1


def reserve(db, order):
    # One at a time.
    with guard:
        db.execute("BEGIN IMMEDIATE")
        db.execute("INSERT INTO orders VALUES (?)", (order,))
        db.execute("INSERT INTO outbox VALUES (?)", (order,))
        db.commit()


def charge(order):
    for attempt in range(5):
        try:
            response = requests.post("http://pay/charges", headers={KEY: order, "Accept": "*/*"}, timeout=2)
            return MEANINGS.get(response.status_code)
        except requests.RequestException:
            time.sleep(min(2**attempt, 8))


def settle(db, order):
    if charge(order) == "declined":
        db.execute("UPDATE stock SET free = free + 1")
    db.commit()


def notify(order):
	requests.post("http://mail/emails", json={"größe": order}).raise_for_status()


def terse(db): db.execute("BEGIN IMMEDIATE"); db.execute("DELETE FROM orders"); db.commit()`,

  'shop/postgres.py': String.raw`from __future__ import annotations
import asyncio
from contextlib import asynccontextmanager

from fastapi import FastAPI, HTTPException, Request
from fastapi.responses import JSONResponse
from httpx import AsyncClient, HTTPError
from psycopg_pool import AsyncConnectionPool

pool = AsyncConnectionPool("", open=False, check=AsyncConnectionPool.check_connection)
client = AsyncClient()
LOCK = """
    SELECT seats FROM concerts WHERE id = %s
    FOR UPDATE
"""


class Ledger:
    async def store(self, concert, key):
        async with pool.connection() as conn:
            await conn.execute(LOCK, [concert])
            await conn.execute("SELECT sum(n) FROM orders WHERE concert = %s AND status <> 'declined'", [concert])
            await conn.execute("INSERT INTO orders (key) VALUES (%s) ON CONFLICT (key) DO NOTHING", [key])

    async def unfinished(self):
        async with pool.connection() as conn:
            return await (await conn.execute("SELECT id FROM orders")).fetchall()


ledger = Ledger()


@asynccontextmanager
async def lifespan(app):
    for order in await ledger.unfinished():
        asyncio.create_task(pay(order))
    yield


app = FastAPI(lifespan=lifespan)


async def pay(order):
    response = await asyncio.wait_for(client.post("/charges", json=order), 3)
    match response.status_code:
        case 200 | 201:
            return "paid"
        case 402:
            return "declined"


DECISIONS = {201: "paid", 402: "declined"}


def decide(code):
    if code not in DECISIONS:
        return None
    return DECISIONS[code]


@app.exception_handler(HTTPError)
def unavailable(request, error):
    return JSONResponse({"detail": "try later"}, 503)


@app.post("/orders")
async def place(request: Request):
    order = await ledger.store("jazz", request.headers.get("Idempotency-Key"))
    try:
        await pay(order)
    except HTTPError:
        raise HTTPException(status_code=503, detail="try later")
    return order
`,

  'shop/brokers.py': String.raw`import aio_pika
import asyncpg
import httpx2 as httpx
from sqlalchemy import update
from tenacity import retry, wait_exponential

seen = set()


@retry(wait=wait_exponential(max=10))
async def send(client, body):
    (await client.post("/emails", content=body)).raise_for_status()


async def on_message(client, message):
    if message.message_id in seen:
        return
    try:
        await send(client, message.body)
    except ValueError:
        await message.reject()
    else:
        await message.ack()


async def read_stream(redis, client):
    for entry, fields in await redis.xreadgroup("mail", "one", {"orders": ">"}):
        await send(client, fields)
        await redis.xack("orders", "mail", entry)


async def relay(connection, conn, row):
    channel = await connection.channel()
    await channel.default_exchange.publish(aio_pika.Message(row["body"]), "orders")
    await conn.execute("DELETE FROM outbox WHERE id = $1", row["id"])


async def take(conn, item, count):
    await conn.execute("SELECT pg_advisory_xact_lock(1)")
    return await conn.fetchval("UPDATE stock SET free = free - $2 WHERE item = $1 AND free >= $2 RETURNING 1", item, count)


async def relay_mapped(session, producer, row):
    await producer.send_and_wait("orders", row.body)
    row.published = True
    session.commit()


def hold(session, Concert, name):
    try:
        concert = session.get(Concert, name, with_for_update=True)
        if concert.free > 0:
            concert.free -= 1
            session.commit()
    finally:
        session.close()


def take_mapped(session, Stock, item, count):
    taken = update(Stock).where(Stock.item == item, Stock.free >= count).values(free=Stock.free - count)
    return session.execute(taken).rowcount == 1


async def take_by_helper(tx, **values):
    return await tx.row("UPDATE stock SET free = free - :n WHERE item = :item AND free >= :n RETURNING 1", **values)


def first(conn, sql, values):
    return conn.execute(sql, values).fetchone()


def take_by_function(conn, item, n):
    return first(conn, "UPDATE stock SET free = free - %s WHERE item = %s AND free >= %s RETURNING 1", (n, item, n))
`,
}
