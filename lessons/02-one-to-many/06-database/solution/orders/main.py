"""The orders service. It runs as two replicas."""

import os
from urllib.parse import quote

import httpx2
from fastapi import FastAPI, HTTPException
from pydantic import BaseModel
from sqlalchemy.exc import IntegrityError
from sqlmodel import Field, Session, SQLModel, create_engine

app = FastAPI(title="orders")

orders = create_engine(os.environ["ORDERS_DB"])
stock = httpx2.Client(base_url=os.environ["STOCK_URL"])


class Order(SQLModel, table=True):
    __tablename__ = "orders"

    id: str = Field(primary_key=True)
    item: str


class NewOrder(BaseModel):
    item: str


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


def is_in_stock(item: str) -> bool:
    try:
        response = stock.get(f"/items/{quote(item, safe='')}")
        if response.status_code == 404:
            return False
        return response.raise_for_status().json()["pieces"] > 0
    except httpx2.HTTPError, ValueError, KeyError, TypeError:
        raise HTTPException(503, "stock is unavailable right now") from None


def store(order_id: str, new: NewOrder) -> Order:
    with Session(orders, expire_on_commit=False) as session:
        order = session.merge(Order(id=order_id, item=new.item))
        session.commit()
    return order


@app.put("/orders/{order_id}")
def put_order(order_id: str, new: NewOrder) -> Order:
    if not is_in_stock(new.item):
        raise HTTPException(409, f"there is no {new.item} left")
    try:
        return store(order_id, new)
    except IntegrityError:
        # Another request created the order first, so now `merge` updates it.
        return store(order_id, new)


@app.get("/orders/{order_id}")
def show_order(order_id: str) -> Order:
    with Session(orders) as session:
        order = session.get(Order, order_id)
    if order is None:
        raise HTTPException(404, f"there is no order {order_id}")
    return order
