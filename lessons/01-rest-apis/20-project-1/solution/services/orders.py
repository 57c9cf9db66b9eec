"""The endpoints for orders."""

import concerts
import ledger
from auth import TokenDep
from fastapi import APIRouter, HTTPException
from ledger import Order
from models import NewOrder, PublicOrder, Sale

router = APIRouter()


@router.post("/orders", status_code=201, response_model=PublicOrder)
def place(new: NewOrder, token: TokenDep) -> Order:
    concert = concerts.find(new.concert, status_if_unknown=422)
    sale = Sale(**new.model_dump(), seats=concert.seats, price=concert.price)
    try:
        return ledger.reserve(sale, token["sub"])
    except ledger.SoldOutError:
        raise HTTPException(409, "too few seats are left") from None


@router.get("/orders", response_model=dict[str, list[PublicOrder]])
def show_all(token: TokenDep) -> dict:
    return {"orders": ledger.search(Order.customer == token["sub"])}


@router.get("/orders/{order_id}", response_model=PublicOrder)
def show(order_id: str, token: TokenDep) -> Order:
    order = ledger.find(order_id, token["sub"])
    if order is None:
        raise HTTPException(404, "there is no such order")
    return order
