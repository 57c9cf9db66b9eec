"""The orders service. It tells customers when their order will arrive."""

import asyncio
import logging
import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import httpx2
from breaker import CircuitBreaker
from fastapi import FastAPI, HTTPException

models = httpx2.AsyncClient(base_url=os.environ["MODELS_URL"])
breaker = CircuitBreaker()

# The latency budget: how many seconds a prediction is worth waiting for.
BUDGET = 0.4


@asynccontextmanager
async def lifespan(_app: FastAPI) -> AsyncIterator[None]:
    async with models:
        yield


app = FastAPI(title="orders", lifespan=lifespan)

# The features of each order.
NAMES = ("distance_km", "items", "hour", "weekday", "rain")
ORDERS: dict[str, dict] = {
    "o-1": dict(zip(NAMES, (4.3, 6, 19, 0, 0), strict=True)),
    "o-2": dict(zip(NAMES, (8.7, 7, 18, 3, 1), strict=True)),
    "o-3": dict(zip(NAMES, (40.0, 1, 12, 0, 0), strict=True)),
}


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


async def predict(order: dict) -> int | None:
    """Return the model's prediction, or None if there is no usable one."""
    if not breaker.allows_call():
        return None
    minutes = None
    try:
        async with asyncio.timeout(BUDGET):
            response = await models.post("/predict", json=order)
        # A 422 is not a failure: the order is outside the model's range.
        failed = response.is_server_error
        if response.is_success:
            minutes = response.json()["minutes"]
            failed = not is_plausible(minutes)
        if failed:
            logging.warning("no prediction: %s %.99s", response, response.text)
    except (
        TimeoutError,
        httpx2.HTTPError,
        ValueError,
        KeyError,
        TypeError,
    ) as error:
        logging.warning("no prediction: %r", error)
        failed = True
    breaker.record(failed)
    return None if failed else minutes


def is_plausible(minutes: object) -> bool:
    """No delivery has ever been quicker or slower than these limits."""
    return isinstance(minutes, int | float) and 10 <= minutes <= 180


@app.get("/orders/{order_id}/arrival")
async def show_arrival(order_id: str) -> dict:
    """Return the estimated delivery time of an order, in minutes."""
    if order_id not in ORDERS:
        raise HTTPException(404, f"there is no order {order_id}")
    order = ORDERS[order_id]
    minutes = await predict(order)
    if minutes is None:
        estimate = round(15 + 5 * order["distance_km"])
        return {"minutes": estimate, "source": "rule"}
    return {"minutes": minutes, "source": "model"}
