"""The orders service shows each order with its payment, from payments."""

import asyncio
import os
from contextlib import asynccontextmanager

import httpx2
from fastapi import FastAPI, HTTPException

# Callers get a response within this many seconds.
BUDGET = 1.0
# The share for payments. The rest covers our own work and the return trip.
PAYMENTS_BUDGET = 0.8

ORDERS = {
    "o-1": {"id": "o-1", "item": "teapot"},
    "o-2": {"id": "o-2", "item": "cup"},
    "o-3": {"id": "o-3", "item": "kettle"},
}


@asynccontextmanager
async def lifespan(app: FastAPI):
    async with httpx2.AsyncClient(
        base_url=os.environ["PAYMENTS_URL"]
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
    return {
        **order,
        "payment": payment or "unknown",
        "degraded": payment is None,
    }


async def payment_of(order_id: str) -> str | None:
    """Return the payment's status, or None if payments is late or fails."""
    try:
        async with asyncio.timeout(PAYMENTS_BUDGET):
            response = await app.state.payments.get(f"/payments/{order_id}")
            response.raise_for_status()
            return response.json()["status"]
    except (TimeoutError, httpx2.HTTPError, ValueError):
        return None
