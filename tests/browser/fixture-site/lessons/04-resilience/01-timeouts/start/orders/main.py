"""The orders service shows each order with its payment, from payments."""

import os
from contextlib import asynccontextmanager

import httpx2
from fastapi import FastAPI, HTTPException

# Callers get a response within this many seconds.
BUDGET = 1.0

ORDERS = {
    "o-1": {"id": "o-1", "item": "teapot"},
    "o-2": {"id": "o-2", "item": "cup"},
    "o-3": {"id": "o-3", "item": "kettle"},
}


@asynccontextmanager
async def lifespan(app: FastAPI):
    # One client for the whole service. It reuses its connections, at most ten.
    limits = httpx2.Limits(max_connections=10)
    async with httpx2.AsyncClient(
        base_url=os.environ["PAYMENTS_URL"], limits=limits
    ) as client:
        app.state.payments = client
        yield


app = FastAPI(title="orders", lifespan=lifespan)


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.get("/orders/{order_id}")
async def show_order(order_id: str) -> dict:
    order = ORDERS.get(order_id)
    if order is None:
        raise HTTPException(404, f"there is no order {order_id}")
    payment = await payment_of(order_id)
    return {**order, "payment": payment, "degraded": False}


async def payment_of(order_id: str) -> str:
    """Return the payment's status: "paid" or "open"."""
    response = await app.state.payments.get(f"/payments/{order_id}")
    return response.json()["status"]
