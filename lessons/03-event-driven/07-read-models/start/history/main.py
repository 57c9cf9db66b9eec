"""The history service shows customers their orders and parcels."""

import asyncio
import os
from contextlib import asynccontextmanager

import httpx2
import model
import projector
from fastapi import FastAPI
from sqlmodel import SQLModel


@asynccontextmanager
async def lifespan(app: FastAPI):
    SQLModel.metadata.create_all(model.engine)
    projecting = asyncio.create_task(keep_projecting())
    yield
    projecting.cancel()


async def keep_projecting() -> None:
    """Run the projector, and restart it a second after any failure."""
    while True:
        try:
            await projector.run()
        except Exception as error:
            print(f"the projector failed: {error!r}")
        await asyncio.sleep(1)


app = FastAPI(title="history", lifespan=lifespan)


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.get("/customers/{customer}/orders")
async def show_page(customer: str) -> dict:
    async with httpx2.AsyncClient() as client:
        response = await client.get(
            f"{os.environ['ORDERS_URL']}/orders", params={"customer": customer}
        )
        orders = response.raise_for_status().json()
        entries = [
            {
                "id": order["order"],
                "item": order["item"],
                "status": order["status"],
                "parcel": await parcel_status(client, order["order"]),
            }
            for order in sorted(orders, key=lambda order: order["order"])
        ]
    spent = sum(
        order["price"] for order in orders if order["status"] != "cancelled"
    )
    return {"orders": entries, "spent": spent}


async def parcel_status(client: httpx2.AsyncClient, order: str) -> str | None:
    response = await client.get(f"{os.environ['SHIPPING_URL']}/parcels/{order}")
    if response.status_code == 404:
        return None
    return response.raise_for_status().json()["status"]
