"""The orders service shows orders and takes payments for them."""

import asyncio
import os
import random
from contextlib import asynccontextmanager, suppress
from uuid import uuid4

import httpx2
from fastapi import FastAPI, HTTPException

# Callers get a response within this many seconds.
BUDGET = 2.0
# The share for payments, including all attempts and waits. The rest covers our
# own work and the return trip.
PAYMENTS_BUDGET = 1.8
# Attempts per call to payments, and the timeout for each, in seconds.
ATTEMPTS = 4
ATTEMPT_TIMEOUT = 0.5
# The backoff before the second attempt. It doubles each time, up to CAP.
BASE = 0.1
CAP = 1.0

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
    # One key for all attempts, so payments charges only once.
    key = {"Idempotency-Key": str(uuid4())}
    response = await ask(
        "POST",
        "/charges",
        json={"order_id": order_id, "amount": order["price"]},
        headers=key,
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


class RetryBudget:
    """The retries that the service can still afford.

    Each call earns a tenth of a retry. The budget holds at most ten.
    """

    TENTHS = 100

    def __init__(self):
        self.tenths = self.TENTHS

    def earn(self) -> None:
        self.tenths = min(self.TENTHS, self.tenths + 1)

    def spend(self) -> bool:
        """Take one retry from the budget, if there is one left."""
        if self.tenths < 10:
            return False
        self.tenths -= 10
        return True


RETRIES = RetryBudget()


async def ask(method: str, path: str, **request) -> httpx2.Response | None:
    """Return the response from payments, or None if all attempts failed."""
    loop = asyncio.get_running_loop()
    deadline = loop.time() + PAYMENTS_BUDGET
    RETRIES.earn()
    for attempt in range(ATTEMPTS):
        response = await try_once(
            min(ATTEMPT_TIMEOUT, deadline - loop.time()),
            method,
            path,
            **request,
        )
        if response is not None and not is_transient(response):
            return response
        backoff = min(CAP, BASE * 2**attempt)
        wait = random.uniform(0, backoff) + retry_after(response)
        last = attempt + 1 == ATTEMPTS
        if last or loop.time() + wait >= deadline or not RETRIES.spend():
            return None
        await asyncio.sleep(wait)


def is_transient(response: httpx2.Response) -> bool:
    """Return True if the same request may succeed later."""
    # Payments sends a 409 only while an earlier attempt is in progress.
    return response.is_server_error or response.status_code in (408, 409, 429)


async def try_once(
    limit: float, method: str, path: str, **request
) -> httpx2.Response | None:
    """Return the response, whatever its status, or None if there was none."""
    try:
        async with asyncio.timeout(limit):
            return await app.state.payments.request(method, path, **request)
    except (TimeoutError, httpx2.HTTPError):
        return None


def retry_after(response: httpx2.Response | None) -> float:
    """Return how many seconds payments asked us to wait."""
    asked = (
        response.headers.get("retry-after", "") if response is not None else ""
    )
    return float(asked) if asked.isdecimal() else 0.0
