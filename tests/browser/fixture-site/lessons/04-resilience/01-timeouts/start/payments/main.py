"""The payments service. Another team owns it, so you cannot change it."""

import asyncio

from fastapi import FastAPI, HTTPException
from fastapi.responses import StreamingResponse
from pydantic import BaseModel

app = FastAPI(title="payments")

PAYMENTS = {"o-1": "paid", "o-2": "open", "o-3": "paid"}


class Ledger(BaseModel):
    """How many seconds it takes to read one line of the ledger."""

    pause: float = 0.01


LEDGER = Ledger()


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.put("/ledger")
async def set_ledger(ledger: Ledger) -> Ledger:
    LEDGER.pause = ledger.pause
    return LEDGER


@app.get("/payments/{order_id}")
async def show_payment(order_id: str) -> StreamingResponse:
    if order_id not in PAYMENTS:
        raise HTTPException(404, f"there is no payment for {order_id}")
    return StreamingResponse(
        read_ledger(order_id), media_type="application/json"
    )


async def read_ledger(order_id: str):
    """Read a payment line by line, and send each line as soon as it is read."""
    for line in (
        "{",
        f'"order_id": "{order_id}",',
        '"currency": "EUR",',
        f'"status": "{PAYMENTS[order_id]}"',
        "}",
    ):
        await asyncio.sleep(LEDGER.pause)
        yield line + "\n"
