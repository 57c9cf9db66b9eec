"""The read model: its tables, and the functions that write and read them."""

from uuid import uuid4

from sqlmodel import Field, Session, SQLModel, create_engine, select

# On a volume, so the data survives a crash.
engine = create_engine("sqlite:////data/history-2.db")


class Entry(SQLModel, table=True):
    """One line of the page. Either half may be known before the other."""

    id: str = Field(primary_key=True)
    customer: str | None = Field(default=None, index=True)
    item: str | None = None
    price: int = 0
    status: str | None = None
    order_version: int = 0
    parcel: str | None = None
    courier: str | None = None
    parcel_version: int = 0


class Reader(SQLModel, table=True):
    """The consumer group whose offsets describe this database."""

    name: str = Field(primary_key=True)


def group_name() -> str:
    with Session(engine) as session:
        reader = session.exec(select(Reader)).first()
        if reader is None:
            reader = Reader(name=f"history-{uuid4().hex[:8]}")
            session.add(reader)
            session.commit()
        return reader.name


def apply(topic: str, event: dict) -> None:
    """Update the event's half of the entry, unless it is already as new."""
    with Session(engine) as session:
        entry = session.get(Entry, event["order"]) or Entry(id=event["order"])
        if topic == "orders" and event["version"] > entry.order_version:
            entry.customer = event["customer"]
            entry.item = event["item"]
            entry.price = event["price"]
            entry.status = event["status"]
            entry.order_version = event["version"]
        if topic == "parcels" and event["version"] > entry.parcel_version:
            entry.parcel = event["status"]
            entry.courier = event["courier"]
            entry.parcel_version = event["version"]
        session.add(entry)
        session.commit()


def page_of(customer: str) -> dict:
    query = select(Entry).where(Entry.customer == customer).order_by(Entry.id)
    with Session(engine) as session:
        entries = session.exec(query).all()
    counted = [entry for entry in entries if entry.status != "cancelled"]
    shown = {"id", "item", "status", "parcel", "courier"}
    return {
        "orders": [entry.model_dump(include=shown) for entry in entries],
        "spent": sum(entry.price for entry in counted),
    }


def version_of(order: str) -> int:
    with Session(engine) as session:
        entry = session.get(Entry, order)
        return entry.order_version if entry else 0
