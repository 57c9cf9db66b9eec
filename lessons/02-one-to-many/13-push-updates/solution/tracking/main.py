import asyncio
from collections.abc import AsyncIterable
from typing import Annotated

import httpx2
from fastapi import Depends, FastAPI, Header, HTTPException, WebSocket
from fastapi.sse import EventSourceResponse, ServerSentEvent
from hub import Hub
from orders_api import Update, history
from pydantic import BaseModel, Field, ValidationError

app = FastAPI(title="tracking")
streams = Hub()
chats = Hub()


@app.post("/updates", status_code=204)
async def take_update(update: Update) -> None:
    streams.publish(update.order, update)


@app.get("/subscribers")
async def count_subscribers() -> dict[str, dict[str, int]]:
    return {"streams": streams.counts(), "chats": chats.counts()}


async def worth_following(
    order_id: str, last_event_id: Annotated[int, Header()] = 0
) -> None:
    try:
        updates = await history(order_id)
    except httpx2.HTTPError:
        return  # An error status would stop the client for good.
    if not updates:
        raise HTTPException(404, f"There is no order {order_id}")
    newest = updates[-1]
    if newest.status == "delivered" and last_event_id >= newest.number:
        raise HTTPException(204)


@app.get(
    "/orders/{order_id}/events",
    response_class=EventSourceResponse,
    dependencies=[Depends(worth_following)],
)
async def follow(
    order_id: str, last_event_id: Annotated[int, Header()] = 0
) -> AsyncIterable[ServerSentEvent]:
    sent = last_event_id
    # Subscribe first, so that no update falls between history and queue.
    queue = streams.subscribe(order_id)
    try:
        backlog = await history(order_id)
        if not backlog:
            return  # The client will reconnect, and get its 404.
        while True:
            update = backlog.pop(0) if backlog else await queue.get()
            if update.number > sent:
                sent = update.number
                yield ServerSentEvent(data=update, id=str(update.number))
            if update.status == "delivered":
                return
    except httpx2.HTTPError:
        return  # The client will reconnect.
    finally:
        streams.unsubscribe(order_id, queue)


class Message(BaseModel):
    text: str = Field(min_length=1, max_length=200)


async def forward(queue: asyncio.Queue, socket: WebSocket) -> None:
    while True:
        await socket.send_json(await queue.get())


@app.websocket("/orders/{order_id}/chat")
async def chat(socket: WebSocket, order_id: str, name: str) -> None:
    await socket.accept()
    queue = chats.subscribe(order_id)
    sender = asyncio.create_task(forward(queue, socket))
    try:
        async for raw in socket.iter_text():
            message = Message.model_validate_json(raw)
            chats.publish(order_id, {"name": name, "text": message.text})
    except ValidationError:
        await socket.close(1008)
    finally:
        sender.cancel()
        chats.unsubscribe(order_id, queue)
