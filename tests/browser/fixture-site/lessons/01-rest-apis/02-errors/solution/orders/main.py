"""The orders service of a small shop."""

from fastapi import FastAPI, HTTPException, Request
from fastapi.exceptions import RequestValidationError
from fastapi.responses import JSONResponse
from pydantic import BaseModel, Field

app = FastAPI(title="orders")

PRICES = {"teapot": 45, "cup": 12, "kettle": 60}
STOCK = {"teapot": 5, "cup": 40, "kettle": 10}


class NewOrder(BaseModel, extra="forbid"):
    item: str
    quantity: int = Field(default=1, ge=1)


ORDERS: dict[str, dict] = {
    "o-1": {"id": "o-1", "item": "teapot", "quantity": 1, "total": 45},
    "o-2": {"id": "o-2", "item": "cup", "quantity": 4, "total": 48},
}


@app.exception_handler(RequestValidationError)
async def explain(
    request: Request, error: RequestValidationError
) -> JSONResponse:
    """Make `detail` a string, as it is in every other error."""
    wrong = [f"{one['loc'][-1]}: {one['msg']}" for one in error.errors()]
    return JSONResponse({"detail": "; ".join(wrong)}, status_code=422)


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.get("/orders")
async def list_orders() -> dict:
    return {"orders": list(ORDERS.values())}


@app.get("/orders/{order_id}")
async def show_order(order_id: str) -> dict:
    if order_id not in ORDERS:
        raise HTTPException(404, f"there is no order {order_id}")
    return ORDERS[order_id]


@app.post("/orders", status_code=201)
async def place_order(new: NewOrder) -> dict:
    if new.item not in PRICES:
        raise HTTPException(422, f"the shop does not sell {new.item}")
    left = STOCK[new.item]
    if new.quantity > left:
        raise HTTPException(409, f"{new.item}: only {left} left")
    STOCK[new.item] -= new.quantity
    order = {
        "id": f"o-{len(ORDERS) + 1}",
        "item": new.item,
        "quantity": new.quantity,
        "total": PRICES[new.item] * new.quantity,
    }
    ORDERS[order["id"]] = order
    return order
