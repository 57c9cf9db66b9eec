"""The orders service of a small shop."""

from fastapi import FastAPI, HTTPException
from pydantic import BaseModel, Field

app = FastAPI(title="orders")

PRICES = {"teapot": 45, "cup": 12, "kettle": 60}
GRAMS = {"teapot": 900, "cup": 250, "kettle": 1400}
VOUCHERS = {"WELCOME": 5, "TEATIME": 10}

ORDERS: dict[str, dict] = {}


class NewOrder(BaseModel, extra="forbid"):
    items: list[str] = Field(min_length=1)
    voucher: str | None = None


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.post("/orders", status_code=201)
async def place_order(new: NewOrder) -> dict:
    price = price_of(new.items)
    postage = postage_for(new.items)
    discount = discount_for(new.voucher)
    total = price + postage - discount
    order = {
        "id": f"o-{len(ORDERS) + 1}",
        "items": new.items,
        "postage": postage,
        "total": total,
    }
    ORDERS[order["id"]] = order
    return order


def price_of(items: list[str]) -> int:
    for item in items:
        if item not in PRICES:
            raise HTTPException(422, f"the shop does not sell {item}")
    return sum(PRICES[item] for item in items)


def postage_for(items: list[str]) -> int:
    weight = 0
    for item in items:
        weight += GRAMS[item]
    return 4 if weight <= 2000 else 9


def discount_for(voucher: str | None) -> int:
    if voucher is None:
        return 0
    code = voucher.upper()
    if code not in VOUCHERS:
        raise HTTPException(422, f"there is no voucher {voucher}")
    return VOUCHERS[code]
