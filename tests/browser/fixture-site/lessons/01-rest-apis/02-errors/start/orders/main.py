"""The orders service of a small shop."""

from fastapi import FastAPI
from pydantic import BaseModel

app = FastAPI(title="orders")

PRICES = {"teapot": 45, "cup": 12, "kettle": 60}
STOCK = {"teapot": 5, "cup": 40, "kettle": 10}


class NewOrder(BaseModel):
    item: str
    quantity: int = 1


ORDERS: dict[str, dict] = {
    "o-1": {"id": "o-1", "item": "teapot", "quantity": 1, "total": 45},
    "o-2": {"id": "o-2", "item": "cup", "quantity": 4, "total": 48},
}


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.get("/orders")
async def list_orders() -> dict:
    return {"orders": list(ORDERS.values())}


@app.get("/orders/{order_id}")
async def show_order(order_id: str) -> dict:
    return ORDERS[order_id]


@app.post("/orders", status_code=201)
async def place_order(new: NewOrder) -> dict:
    STOCK[new.item] -= new.quantity
    order = {
        "id": f"o-{len(ORDERS) + 1}",
        "item": new.item,
        "quantity": new.quantity,
        "total": PRICES[new.item] * new.quantity,
    }
    ORDERS[order["id"]] = order
    return order
