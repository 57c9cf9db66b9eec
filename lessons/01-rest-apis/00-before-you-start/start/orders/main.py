"""Passes requests to your functions. The next lesson explains such code."""

import sqlite3
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Annotated

from fastapi import Depends, FastAPI, Request, Response
from fastapi.responses import JSONResponse
from pydantic import BaseModel, Field

import queries
import stock
import teas

app = FastAPI(title="orders")

DATABASE = "/tmp/shop.db"

# Every start begins with a new database.
Path(DATABASE).unlink(missing_ok=True)
setup = sqlite3.connect(DATABASE)
setup.executescript(Path("shop.sql").read_text())
setup.close()


async def connect() -> AsyncIterator[sqlite3.Connection]:
    db = sqlite3.connect(DATABASE)
    db.row_factory = sqlite3.Row
    try:
        yield db
    finally:
        db.close()


Database = Annotated[sqlite3.Connection, Depends(connect)]


class Item(BaseModel):
    price: int = Field(ge=1, le=1000)


class NewOrder(BaseModel):
    customer: str
    item: str
    quantity: int = Field(ge=1, le=1000)


@app.exception_handler(NotImplementedError)
async def not_written(request: Request, error: Exception) -> Response:
    return JSONResponse({"detail": "this function is not written yet"}, 501)


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.api_route("/teas/{name}", methods=["GET", "POST", "PUT", "DELETE"])
async def tea(name: str, request: Request) -> Response:
    response = teas.handle(request.method, name)
    if not isinstance(response.body, str):
        raise TypeError(f"the body must be a string, not {response.body!r}")
    return Response(response.body, response.status, response.headers)


@app.get("/stock/{item}")
async def show_stock(item: str) -> dict:
    return {"total": await stock.total_stock(item)}


@app.get("/warehouse")
async def show_warehouse(item: str, quantity: int) -> dict:
    return {"warehouse": await stock.find_warehouse(item, quantity)}


@app.put("/items/{name}", status_code=204)
async def set_price(name: str, item: Item, db: Database) -> None:
    db.execute("REPLACE INTO items VALUES (?, ?)", [name, item.price])
    db.commit()


@app.get("/gifts")
async def list_gifts(db: Database) -> dict:
    return {"gifts": [dict(row) for row in queries.gifts(db)]}


@app.get("/orders")
async def list_orders(customer: str, db: Database) -> dict:
    return {"orders": [dict(row) for row in queries.orders_of(db, customer)]}


@app.post("/orders", status_code=201)
async def place_order(new: NewOrder, db: Database) -> dict:
    return {"id": queries.add_order(db, new.customer, new.item, new.quantity)}


@app.get("/bill")
async def show_bill(customer: str, db: Database) -> dict:
    return {"lines": [dict(row) for row in queries.bill(db, customer)]}
