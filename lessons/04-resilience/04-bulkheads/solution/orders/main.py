"""The orders service shows orders, their payments and their deliveries."""

import asyncio
import os
from contextlib import asynccontextmanager

import httpx2
from fastapi import FastAPI, HTTPException

PAYMENTS = os.environ["PAYMENTS_URL"]
CARRIER = os.environ["CARRIER_URL"]
# The timeout for a call to another service, in seconds.
CALL_TIMEOUT = 2.0

# One slot for each call that a service may have in flight, and the longest
# wait for a slot, in seconds.
SLOTS = {PAYMENTS: asyncio.Semaphore(10), CARRIER: asyncio.Semaphore(10)}
MAX_WAIT = 0.3

ORDERS = {
    "o-1": {"id": "o-1", "item": "teapot"},
    "o-2": {"id": "o-2", "item": "cup"},
    "o-3": {"id": "o-3", "item": "kettle"},
}


@asynccontextmanager
async def lifespan(app: FastAPI):
    # One client for all services. It opens at most twenty connections.
    limits = httpx2.Limits(max_connections=20)
    async with httpx2.AsyncClient(limits=limits) as client:
        app.state.client = client
        yield


app = FastAPI(title="orders", lifespan=lifespan)


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.get("/orders/{order_id}")
async def show_order(order_id: str) -> dict:
    order = find(order_id)
    payment = await ask(PAYMENTS, f"/payments/{order_id}")
    return {
        **order,
        "payment": payment or "unknown",
        "degraded": payment is None,
    }


@app.get("/orders/{order_id}/delivery")
async def show_delivery(order_id: str) -> dict:
    find(order_id)
    parcel = await ask(CARRIER, f"/parcels/{order_id}")
    if parcel is None:
        raise HTTPException(503, "the carrier is busy, try again later")
    return {"id": order_id, "parcel": parcel}


def find(order_id: str) -> dict:
    if order_id not in ORDERS:
        raise HTTPException(404, f"there is no order {order_id}")
    return ORDERS[order_id]


async def ask(service: str, path: str) -> str | None:
    """Return the status that the service reports, or None if the call fails."""
    slots = SLOTS[service]
    try:
        async with asyncio.timeout(MAX_WAIT):
            await slots.acquire()
    except TimeoutError:
        return None
    try:
        async with asyncio.timeout(CALL_TIMEOUT):
            response = await app.state.client.get(service + path)
            response.raise_for_status()
            return response.json()["status"]
    except (TimeoutError, httpx2.HTTPError, ValueError):
        return None
    finally:
        slots.release()
