"""What tracking knows about the orders service. This file is complete."""

import os
from urllib.parse import quote

import httpx2
from pydantic import BaseModel

client = httpx2.AsyncClient(base_url=os.environ["ORDERS_URL"])


class Update(BaseModel):
    order: str
    number: int  # 1, 2, 3 and so on, within each order
    status: str  # The last one is "delivered".


async def history(order_id: str) -> list[Update]:
    """Returns the order's updates so far, oldest first.

    The list is empty only if there is no such order. Raises httpx2.HTTPError
    if orders fails or cannot be reached.
    """
    response = await client.get(f"/orders/{quote(order_id, safe='')}/updates")
    if response.status_code == 404:
        return []
    response.raise_for_status()
    return [Update(**one) for one in response.json()]
