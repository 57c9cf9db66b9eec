"""The orders service. It runs as two replicas."""

import os

from fastapi import FastAPI, HTTPException
from pydantic import BaseModel
from sqlmodel import Field, Session, SQLModel, create_engine

app = FastAPI(title="orders")

stock = create_engine(os.environ["STOCK_DB"])


class Item(SQLModel, table=True):
    """A row of the `items` table in the stock service's database."""

    __tablename__ = "items"

    name: str = Field(primary_key=True)
    pieces: int


class NewOrder(BaseModel):
    item: str


ORDERS: dict[str, dict] = {}


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.put("/orders/{order_id}")
def put_order(order_id: str, new: NewOrder) -> dict:
    with Session(stock) as session:
        item = session.get(Item, new.item)
    if item is None or item.pieces == 0:
        raise HTTPException(409, f"there is no {new.item} left")
    ORDERS[order_id] = {"id": order_id, "item": new.item}
    return ORDERS[order_id]


@app.get("/orders/{order_id}")
def show_order(order_id: str) -> dict:
    if order_id not in ORDERS:
        raise HTTPException(404, f"there is no order {order_id}")
    return ORDERS[order_id]
