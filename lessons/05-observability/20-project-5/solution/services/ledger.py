"""The stored orders. They decide how many seats are taken."""

from uuid import uuid4

from database import connect
from models import Sale
from sqlalchemy.exc import IntegrityError
from sqlmodel import Field, SQLModel, UniqueConstraint, func, select
from telemetry import traceparent


class SoldOutError(Exception):
    """Too few seats are left for an order."""


class KeyReusedError(Exception):
    """The customer has used this key for a different order."""


class Order(SQLModel, table=True):
    __table_args__ = (UniqueConstraint("customer", "key"),)

    id: str = Field(default_factory=lambda: uuid4().hex, primary_key=True)
    customer: str = Field(index=True)
    key: str | None
    concert: str = Field(index=True)
    quantity: int
    card: str
    total: int
    status: str = "reserved"
    # Paid orders that are not announced yet make up the outbox.
    announced: bool = False
    # Lets work in the background continue the trace of the request.
    trace: str = Field(default_factory=traceparent)


def reserve(sale: Sale, customer: str) -> Order:
    """Store a new order, or return the one that has the same key."""
    try:
        return insert(sale, customer)
    except IntegrityError:
        [first] = search(Order.customer == customer, Order.key == sale.key)
    body = {"concert", "quantity", "card"}
    if first.model_dump(include=body) != sale.model_dump(include=body):
        raise KeyReusedError
    return first


def insert(sale: Sale, customer: str) -> Order:
    order = Order(
        customer=customer,
        key=sale.key,
        concert=sale.concert,
        quantity=sale.quantity,
        card=sale.card,
        total=sale.price * sale.quantity,
    )
    taken = select(func.sum(Order.quantity)).where(
        Order.concert == sale.concert, Order.status != "declined"
    )
    with connect() as session:
        # Write first, then count. SQLite allows one writer at a time, so no
        # other order can slip in. PostgreSQL would need a row lock here.
        session.add(order)
        session.flush()
        if session.exec(taken).one() > sale.seats:
            raise SoldOutError
        session.commit()
    return order


def update(order: Order, **changes) -> None:
    with connect() as session:
        session.get_one(Order, order.id).sqlmodel_update(changes)
        session.commit()
    order.sqlmodel_update(changes)


def search(*conditions) -> list[Order]:
    with connect() as session:
        return list(session.exec(select(Order).where(*conditions)))


def find(order_id: str, customer: str) -> Order | None:
    found = search(Order.id == order_id, Order.customer == customer)
    return found[0] if found else None
