"""The orders service stores orders and publishes an event for each one."""

import asyncio
import json
import os
from contextlib import asynccontextmanager
from uuid import uuid4

from aiokafka import AIOKafkaProducer
from fastapi import FastAPI, HTTPException
from sqlalchemy.exc import IntegrityError
from sqlmodel import Field, Session, SQLModel, create_engine, select

TOPIC = "orders"


class NewOrder(SQLModel):
    item: str


class Order(SQLModel, table=True):
    id: str = Field(primary_key=True)
    item: str


# On a volume, so the data survives a crash.
engine = create_engine("sqlite:////data/orders.db")


@asynccontextmanager
async def lifespan(app: FastAPI):
    SQLModel.metadata.create_all(engine)
    async with AIOKafkaProducer(
        bootstrap_servers=os.environ["KAFKA"]
    ) as producer:
        app.state.producer = producer
        yield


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
        await asyncio.to_thread(store, Order(id=order_id, item=new.item))
    except IntegrityError:
        raise HTTPException(409, f"order {order_id} already exists") from None
    await app.state.producer.send_and_wait(
        TOPIC, json.dumps(event).encode(), key=order_id.encode()
    )
    return {"id": order_id, "item": new.item}


def store(order: Order) -> None:
    with Session(engine) as session:
        session.add(order)
        session.commit()
