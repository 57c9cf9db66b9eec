"""The shop takes orders. An order is reserved, paid, stored and announced."""

from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager
from typing import Annotated
from uuid import uuid4

import events
import history
import payments
import prices
import products
import stock
import store
from fastapi import FastAPI, Header, HTTPException
from models import NewOrder, Order


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncGenerator[None]:
    async with store.pool, stock.client, payments.client, events.connected():
        yield


app = FastAPI(title="shop", lifespan=lifespan)
app.include_router(history.router)
app.include_router(products.router)


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.post("/orders", status_code=201)
async def place(
    new: NewOrder,
    # The key becomes part of URLs, so it may hold no slash or question mark.
    idempotency_key: Annotated[
        str | None, Header(pattern=r"^[\w-]{1,64}$")
    ] = None,
) -> Order:
    """Customers may send an order again. Each step knows it by its id.

    Two shortcuts: all customers share one space of keys, and there is no
    outbox, so only a resend finishes an order that was interrupted.
    """
    order = Order(
        id=idempotency_key or uuid4().hex,
        total=prices.total_of(new.item, new.quantity),
        **new.model_dump(exclude={"card"}),
    )
    await stock.reserve(order)
    try:
        await payments.charge(order, new.card)
    except HTTPException as error:
        # The pieces stay reserved if the money may have moved: after a
        # timeout, or if an earlier order with this key was paid.
        if error.status_code == 402 and not await store.has(order.id):
            await stock.release(order)
        raise
    await store.add(order)
    await events.announce(order)
    return order
