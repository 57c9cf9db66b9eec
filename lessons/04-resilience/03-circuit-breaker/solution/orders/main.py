"""The orders service shows orders and deliveries, and takes payments."""

import os
from contextlib import asynccontextmanager
from uuid import uuid4

import httpx2
from calls import Service
from fastapi import FastAPI, HTTPException

ORDERS = {
    "o-1": {"id": "o-1", "item": "teapot", "price": 45},
    "o-2": {"id": "o-2", "item": "cup", "price": 12},
    "o-3": {"id": "o-3", "item": "kettle", "price": 60},
}


@asynccontextmanager
async def lifespan(app: FastAPI):
    async with (
        httpx2.AsyncClient(base_url=os.environ["PAYMENTS_URL"]) as payments,
        httpx2.AsyncClient(base_url=os.environ["CARRIER_URL"]) as carrier,
    ):
        app.state.payments = Service(payments)
        app.state.carrier = Service(carrier)
        yield


app = FastAPI(title="orders", lifespan=lifespan)


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.get("/orders/{order_id}")
async def show_order(order_id: str) -> dict:
    order = find(order_id)
    response = await app.state.payments.ask("GET", f"/payments/{order_id}")
    payment = status_in(response)
    return {**order, "payment": payment, "degraded": payment == "unknown"}


@app.get("/orders/{order_id}/delivery")
async def show_delivery(order_id: str) -> dict:
    find(order_id)
    response = await app.state.carrier.ask("GET", f"/parcels/{order_id}")
    parcel = status_in(response)
    return {"id": order_id, "parcel": parcel, "degraded": parcel == "unknown"}


@app.post("/orders/{order_id}/payment", status_code=201)
async def pay(order_id: str) -> dict:
    order = find(order_id)
    response = await app.state.payments.ask(
        "POST",
        "/charges",
        json={"order_id": order_id, "amount": order["price"]},
        headers={"Idempotency-Key": str(uuid4())},
    )
    if response is None:
        wait = app.state.payments.breaker.seconds_left()
        raise HTTPException(
            503,
            "payments is not responding, try again later",
            headers={"Retry-After": str(wait)},
        )
    if response.status_code == 402:
        raise HTTPException(402, "the card was declined")
    if not response.is_success:
        # Any other 4xx is about our request to payments, not the caller's.
        raise HTTPException(502, "the payment could not be made")
    try:
        return {"id": order_id, "charge": response.json()["id"]}
    except ValueError:
        raise HTTPException(502, "the payment's outcome is unknown") from None


def find(order_id: str) -> dict:
    if order_id not in ORDERS:
        raise HTTPException(404, f"there is no order {order_id}")
    return ORDERS[order_id]


def status_in(response: httpx2.Response | None) -> str:
    """Return the status from a response, or "unknown" if there is none."""
    if response is None or not response.is_success:
        return "unknown"
    try:
        return response.json()["status"]
    except ValueError:  # The body is not JSON.
        return "unknown"
