"""The orders service owns the orders, and publishes each change.

To stay short, it keeps them in memory and has no outbox.
"""

import json
import os
from contextlib import asynccontextmanager
from typing import Literal

from aiokafka import AIOKafkaProducer
from fastapi import FastAPI, HTTPException
from pydantic import BaseModel

PRICES = {"teapot": 45, "cup": 12, "kettle": 60}
EARLIER = ["teapot", "cup", "cup", "kettle", "cup", "teapot"]
ORDERS: dict[str, dict] = {}


class NewOrder(BaseModel):
    customer: str
    item: Literal["teapot", "cup", "kettle"]


@asynccontextmanager
async def lifespan(app: FastAPI):
    async with AIOKafkaProducer(
        bootstrap_servers=os.environ["KAFKA"]
    ) as producer:
        app.state.producer = producer
        for number, item in enumerate(EARLIER, start=1):
            new = NewOrder.model_validate({"customer": "mia", "item": item})
            await place(f"o-{number}", new)
        yield


app = FastAPI(title="orders", lifespan=lifespan)


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.get("/orders")
async def list_orders(customer: str) -> list[dict]:
    return [order for order in ORDERS.values() if order["customer"] == customer]


@app.put("/orders/{order_id}", status_code=201)
async def place(order_id: str, new: NewOrder) -> dict:
    if order_id in ORDERS:
        return ORDERS[order_id]
    return await publish(
        {
            "order": order_id,
            "customer": new.customer,
            "item": new.item,
            "price": PRICES[new.item],
            "status": "placed",
            "version": 1,
        }
    )


@app.post("/orders/{order_id}/cancellation")
async def cancel(order_id: str) -> dict:
    if order_id not in ORDERS:
        raise HTTPException(404, f"there is no order {order_id}")
    return await publish(
        ORDERS[order_id] | {"status": "cancelled", "version": 2}
    )


async def publish(order: dict) -> dict:
    await app.state.producer.send_and_wait(
        "orders", json.dumps(order).encode(), key=order["order"].encode()
    )
    ORDERS[order["order"]] = order
    return order
