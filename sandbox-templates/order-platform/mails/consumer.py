"""Reads the orders that the shop announces."""

import asyncio
import json
import os

import post
import texts
from aiokafka import AIOKafkaConsumer


async def read() -> None:
    consumer = AIOKafkaConsumer(
        "orders",
        group_id="mails",
        bootstrap_servers=os.environ["KAFKA"],
        auto_offset_reset="earliest",
        enable_auto_commit=False,
        fetch_max_wait_ms=10_000,
        consumer_timeout_ms=2_000,
    )
    async with consumer:
        async for message in consumer:
            await handle(json.loads(message.value or "{}"))
            await consumer.commit()


async def handle(order: dict) -> None:
    """No mail may be lost, so keep trying until the post has it."""
    while True:
        try:
            await post.send(order, texts.thanks(order))
            return
        except Exception as error:
            print(f"order {order.get('id')} waits: {type(error).__name__}")
            await asyncio.sleep(1)
