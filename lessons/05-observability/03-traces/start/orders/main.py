"""The orders service accepts orders, charges them and notifies shipping."""

import json
import os
from contextlib import asynccontextmanager

import httpx2
from aiokafka import AIOKafkaProducer
from fastapi import FastAPI, HTTPException
from pydantic import BaseModel

PRICES = {"teapot": 45, "cup": 12, "kettle": 60}
ORDERS: dict[str, dict] = {}


class NewOrder(BaseModel):
    item: str
    address: str


@asynccontextmanager
async def lifespan(app: FastAPI):
    payments = httpx2.AsyncClient(base_url=os.environ["PAYMENTS_URL"])
    producer = AIOKafkaProducer(bootstrap_servers=os.environ["KAFKA"])
    async with payments, producer:
        app.state.payments = payments
        app.state.producer = producer
        yield


app = FastAPI(title="orders", lifespan=lifespan)


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.get("/orders/{order_id}")
async def show_order(order_id: str) -> dict:
    if order_id not in ORDERS:
        raise HTTPException(404, f"there is no order {order_id}")
    return ORDERS[order_id]


@app.post("/orders", status_code=201)
async def create_order(wanted: NewOrder) -> dict:
    if wanted.item not in PRICES:
        raise HTTPException(422, f"the shop has no {wanted.item}")
    order = {"id": f"o-{len(ORDERS) + 1}", **wanted.model_dump()}
    ORDERS[order["id"]] = order
    response = await app.state.payments.post(
        "/charges",
        json={"order_id": order["id"], "amount": PRICES[wanted.item]},
    )
    response.raise_for_status()
    await publish({"order_id": order["id"]})
    return order


async def publish(event: dict) -> None:
    """Tell other services that an order has been paid."""
    await app.state.producer.send_and_wait(
        "paid-orders",
        json.dumps(event).encode(),
        key=event["order_id"].encode(),
    )
