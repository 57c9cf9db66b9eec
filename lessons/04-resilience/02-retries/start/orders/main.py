"""The orders service shows orders and takes payments for them."""

import asyncio
import os
from contextlib import asynccontextmanager, suppress

import httpx2
from fastapi import FastAPI, HTTPException

# Callers get a response within this many seconds.
BUDGET = 2.0
# Attempts per call to payments, and the timeout for each, in seconds.
ATTEMPTS = 4
ATTEMPT_TIMEOUT = 0.5

ORDERS = {
    "o-1": {"id": "o-1", "item": "teapot", "price": 45},
    "o-2": {"id": "o-2", "item": "cup", "price": 12},
    "o-3": {"id": "o-3", "item": "kettle", "price": 60},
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
    order = find(order_id)
    response = await ask("GET", f"/payments/{order_id}")
    payment = None
    if response is not None and response.is_success:
        with suppress(ValueError):  # The body may not be JSON.
            payment = response.json()["status"]
    return {
        **order,
        "payment": payment or "unknown",
        "degraded": payment is None,
    }


@app.post("/orders/{order_id}/payment", status_code=201)
async def pay(order_id: str) -> dict:
    order = find(order_id)
    response = await ask(
        "POST",
        "/charges",
        json={"order_id": order_id, "amount": order["price"]},
    )
    if response is None:
        raise HTTPException(503, "payments is not responding, try again later")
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


async def ask(method: str, path: str, **request) -> httpx2.Response | None:
    """Return the response from payments, or None if all attempts failed."""
    for _ in range(ATTEMPTS):
        try:
            async with asyncio.timeout(ATTEMPT_TIMEOUT):
                response = await app.state.payments.request(
                    method, path, **request
                )
                response.raise_for_status()
                return response
        except (TimeoutError, httpx2.HTTPError):
            continue
    return None
