"""The shop service sells things: it reserves them and takes payment."""

import os
import time
from contextlib import asynccontextmanager

import httpx2
from fastapi import FastAPI, HTTPException
from logs import fields, log
from pydantic import BaseModel

PRICES = {"teapot": 45, "cup": 12, "kettle": 60, "whisk": 9}


class Purchase(BaseModel):
    customer: str
    item: str


@asynccontextmanager
async def lifespan(app: FastAPI):
    stock = httpx2.AsyncClient(base_url=os.environ["STOCK_URL"], timeout=20)
    payments = httpx2.AsyncClient(
        base_url=os.environ["PAYMENTS_URL"], timeout=20
    )
    async with stock, payments:
        app.state.stock = stock
        app.state.payments = payments
        yield


app = FastAPI(title="shop", lifespan=lifespan)


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.post("/purchases", status_code=201)
async def buy(wanted: Purchase) -> dict:
    if wanted.item not in PRICES:
        raise HTTPException(422, f"the shop has no {wanted.item}")
    reserved = await app.state.stock.post(f"/items/{wanted.item}/reservations")
    if reserved.status_code == 409:
        raise HTTPException(409, f"no {wanted.item} is left")
    reserved.raise_for_status()
    return await pay(wanted)


async def pay(wanted: Purchase) -> dict:
    start = time.monotonic()
    charge = {"customer": wanted.customer, "amount": PRICES[wanted.item]}
    response = await app.state.payments.post("/charges", json=charge)
    ms = round((time.monotonic() - start) * 1000)
    if ms > 1000:
        log.warning(
            "payments is slow", extra=fields(customer=wanted.customer, ms=ms)
        )
    if response.status_code == 402:
        raise HTTPException(402, "the payment was refused")
    response.raise_for_status()
    return {**wanted.model_dump(), "charge": response.json()["id"]}
