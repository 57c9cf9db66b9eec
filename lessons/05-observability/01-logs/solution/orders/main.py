"""The orders service accepts orders and asks payments to charge the card."""

import os
import time
from contextlib import asynccontextmanager
from uuid import uuid4

import httpx2
from fastapi import FastAPI, HTTPException, Request, Response
from fastapi.responses import JSONResponse
from logs import log, request_id
from pydantic import BaseModel

PRICES = {"teapot": 45, "cup": 12, "kettle": 60}
ORDERS: dict[str, dict] = {}


class NewOrder(BaseModel):
    item: str
    card: str


@asynccontextmanager
async def lifespan(app: FastAPI):
    payments = os.environ["PAYMENTS_URL"]
    async with httpx2.AsyncClient(base_url=payments) as client:
        app.state.payments = client
        yield


app = FastAPI(title="orders", lifespan=lifespan)


@app.middleware("http")
async def log_request(request: Request, call_next) -> Response:
    """Give the request a correlation ID, and log how it ended."""
    request_id.set(request.headers.get("x-request-id") or str(uuid4()))
    start = time.monotonic()
    try:
        response = await call_next(request)
    except Exception:
        log.exception("unexpected error")
        response = JSONResponse({"detail": "internal error"}, 500)
    fields = {
        "method": request.method,
        "path": request.url.path,
        "status": response.status_code,
        "ms": round((time.monotonic() - start) * 1000),
    }
    log.info("request", extra={"fields": fields})
    response.headers["X-Request-ID"] = request_id.get()
    return response


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.get("/orders/{order_id}")
async def show_order(order_id: str) -> dict:
    if order_id not in ORDERS:
        log.info("there is no order %s", order_id)
        raise HTTPException(404, f"there is no order {order_id}")
    return ORDERS[order_id]


@app.post("/orders", status_code=201)
async def create_order(wanted: NewOrder) -> dict:
    log.info("new order: %s", wanted.item)
    if wanted.item not in PRICES:
        log.info("the shop has no %s", wanted.item)
        raise HTTPException(422, f"the shop has no {wanted.item}")
    order_id = f"o-{len(ORDERS) + 1}"
    ORDERS[order_id] = {"id": order_id, "item": wanted.item, "paid": False}
    log.info("charging the card")
    response = await app.state.payments.post(
        "/charges",
        json={
            "order_id": order_id,
            "amount": PRICES[wanted.item],
            "card": wanted.card,
        },
        headers={"X-Request-ID": request_id.get()},
    )
    if response.status_code == 402:
        log.info("the card was declined")
        raise HTTPException(402, "the card was declined")
    ORDERS[order_id]["charge"] = response.json()["id"]
    ORDERS[order_id]["paid"] = True
    log.info("done")
    return ORDERS[order_id]
