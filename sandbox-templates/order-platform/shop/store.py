"""The orders in the database."""

import os

from models import Order
from psycopg.rows import class_row
from psycopg_pool import AsyncConnectionPool

pool = AsyncConnectionPool(
    os.environ["DATABASE"],
    min_size=1,
    max_size=2,
    open=False,
    kwargs={"autocommit": True},
)


async def add(order: Order) -> None:
    async with pool.connection() as db:
        await db.execute(
            "INSERT INTO orders (id, customer, item, quantity, country, total)"
            " VALUES (%(id)s, %(customer)s, %(item)s, %(quantity)s,"
            " %(country)s, %(total)s) ON CONFLICT DO NOTHING",
            order.model_dump(),
        )


async def find(order_id: str) -> Order | None:
    async with pool.connection() as db:
        rows = db.cursor(row_factory=class_row(Order))
        await rows.execute("SELECT * FROM orders WHERE id = %s", (order_id,))
        return await rows.fetchone()


async def orders_of(customer: str) -> list[Order]:
    async with pool.connection() as db:
        rows = db.cursor(row_factory=class_row(Order))
        await rows.execute(
            "SELECT * FROM orders WHERE customer = %s ORDER BY number",
            (customer,),
        )
        return await rows.fetchall()


async def has(order_id: str) -> bool:
    async with pool.connection() as db:
        found = await db.execute("SELECT FROM orders WHERE id = %s", [order_id])
        return found.rowcount > 0
