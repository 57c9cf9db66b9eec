"""The orders service stores orders and publishes an event for each one."""

import asyncio
import json
import os
from contextlib import asynccontextmanager
from uuid import uuid4

from aiokafka import AIOKafkaProducer
from aiokafka.errors import KafkaError
from fastapi import FastAPI, HTTPException
from sqlalchemy.exc import IntegrityError, SQLAlchemyError
from sqlmodel import Field, Session, SQLModel, create_engine, select

TOPIC = "orders"
# How often the relay polls the outbox, in seconds.
PAUSE = 0.1


class NewOrder(SQLModel):
    item: str


class Order(SQLModel, table=True):
    id: str = Field(primary_key=True)
    item: str


class Outbox(SQLModel, table=True):
    number: int | None = Field(default=None, primary_key=True)
    key: str
    event: str


# On a volume, so the data survives a crash.
engine = create_engine("sqlite:////data/orders.db")


@asynccontextmanager
async def lifespan(app: FastAPI):
    SQLModel.metadata.create_all(engine)
    async with AIOKafkaProducer(
        bootstrap_servers=os.environ["KAFKA"]
    ) as producer:
        relaying = asyncio.create_task(relay(producer))
        yield
        relaying.cancel()


app = FastAPI(title="orders", lifespan=lifespan)


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.get("/orders")
def show() -> dict[str, list[Order]]:
    # Closing the session here frees its connection for the next request.
    with Session(engine) as session:
        return {"orders": session.exec(select(Order)).all()}


@app.put("/orders/{order_id}", status_code=201)
async def place(order_id: str, new: NewOrder) -> dict:
    event = {"id": str(uuid4()), "order": order_id, "item": new.item}
    # Database calls block, so they run in a thread, not in the event loop.
    try:
        await asyncio.to_thread(
            store,
            Order(id=order_id, item=new.item),
            Outbox(key=order_id, event=json.dumps(event)),
        )
    except IntegrityError:
        raise HTTPException(409, f"order {order_id} already exists") from None
    return {"id": order_id, "item": new.item}


def store(order: Order, entry: Outbox) -> None:
    with Session(engine) as session:
        # Same transaction: the event exists if, and only if, the order does.
        session.add(order)
        session.add(entry)
        session.commit()


async def relay(producer: AIOKafkaProducer) -> None:
    """Publish the events in the outbox, and retry after a failure."""
    while True:
        try:
            await publish_all(producer)
        except (KafkaError, SQLAlchemyError) as error:
            print(f"the relay will retry: {error!r}")
        await asyncio.sleep(PAUSE)


async def publish_all(producer: AIOKafkaProducer) -> None:
    for entry in await asyncio.to_thread(find_all):
        await producer.send_and_wait(
            TOPIC, entry.event.encode(), key=entry.key.encode()
        )
        # Kafka has confirmed it. After a crash before this line, the event
        # is sent again, with the same ID.
        await asyncio.to_thread(delete, entry)


def find_all() -> list[Outbox]:
    """Return the entries in the outbox, oldest first."""
    with Session(engine) as session:
        return session.exec(select(Outbox).order_by(Outbox.number)).all()


def delete(entry: Outbox) -> None:
    with Session(engine) as session:
        session.delete(entry)
        session.commit()
