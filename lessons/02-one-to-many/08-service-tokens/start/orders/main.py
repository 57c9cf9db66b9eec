"""The orders service. It asks payments to refund customers."""

import json
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import httpx2
import jwt
from fastapi import FastAPI, HTTPException

client = httpx2.AsyncClient()


@asynccontextmanager
async def lifespan(_app: FastAPI) -> AsyncIterator[None]:
    async with client:
        yield


app = FastAPI(title="orders", lifespan=lifespan)

PRICES = {"o-1": 45, "o-2": 12, "o-3": 60}


def make_token(receiver: str) -> str:
    """Create a token that identifies this service to the receiver."""
    key = json.loads(Path("/keys/keys.json").read_text())[receiver]
    content = {
        "iss": "orders",
        "exp": int(time.time()) + 365 * 24 * 60 * 60,
    }
    return jwt.encode(content, key, algorithm="HS256")


async def ask(service: str, path: str, body: dict | None = None) -> dict:
    """Send a request to another service, and return its response."""
    headers = {"Authorization": f"Bearer {make_token(service)}"}
    url = f"http://{service}:8002{path}"
    response = await client.post(url, json=body, headers=headers)
    return response.raise_for_status().json()


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.post("/orders/{order_id}/refund")
async def refund_order(order_id: str) -> dict:
    if order_id not in PRICES:
        raise HTTPException(404, f"there is no order {order_id}")
    refund = {"order_id": order_id, "amount": PRICES[order_id]}
    try:
        await ask("payments", "/refunds", refund)
    except httpx2.HTTPError:
        raise HTTPException(503, "refunds are unavailable") from None
    try:
        await ask("drawn_other", f"/refunded/{order_id}")
    except httpx2.HTTPError:
        # The money has gone, so an error would only invite a second refund.
        print(f"could not tell drawn_other that {order_id} was refunded")
    return refund
