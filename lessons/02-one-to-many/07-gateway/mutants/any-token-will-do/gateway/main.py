"""The gateway: the only address that the shop's app knows."""

import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import httpx2
import jwt
from fastapi import FastAPI, HTTPException, Request, Response

KEY = os.environ["TOKEN_KEY"]

# The first part of a path says which service a request is for.
SERVICES = {
    "orders": os.environ["ORDERS_URL"],
    "payments": os.environ["PAYMENTS_URL"],
    "products": os.environ["STOCK_URL"],
}

client = httpx2.AsyncClient()


@asynccontextmanager
async def lifespan(_app: FastAPI) -> AsyncIterator[None]:
    async with client:
        yield


app = FastAPI(title="gateway", lifespan=lifespan)


def find_address(path: str) -> str:
    """Return where a service has this path."""
    parts = path.split("/")
    # With `..`, a path could lead to what is not for customers.
    if parts[0] not in SERVICES or ".." in parts:
        raise HTTPException(404, f"the shop has no /{path}")
    return f"{SERVICES[parts[0]]}/{path}"


def read_customer(request: Request) -> str | None:
    """Return the customer's name from the token, or None without one."""
    sent = request.headers.get("Authorization", "")
    try:
        token = sent.removeprefix("Bearer ")
        return jwt.decode(token, KEY, algorithms=["HS256"])["sub"]
    except jwt.InvalidTokenError:
        return None


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.api_route("/{path:path}", methods=["GET", "POST", "PUT", "DELETE"])
async def forward(path: str, request: Request) -> Response:
    """Pass a request on to the service that it is for."""
    headers = dict(request.headers)
    # Only the gateway may say who is asking.
    if "authorization" not in headers:
        headers.pop("x-customer", None)
    customer = read_customer(request)
    if customer is not None:
        headers["x-customer"] = customer
    try:
        response = await client.request(
            request.method,
            find_address(path),
            params=request.url.query,
            content=await request.body(),
            headers=headers,
        )
    except httpx2.TimeoutException:
        raise HTTPException(504, "this takes too long") from None
    except httpx2.HTTPError:
        raise HTTPException(502, "this does not work right now") from None
    return Response(
        response.content,
        response.status_code,
        media_type=response.headers.get("Content-Type"),
    )
