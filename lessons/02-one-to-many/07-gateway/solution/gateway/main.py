"""The API gateway: the only address that the shop's app needs."""

import os
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from urllib.parse import quote

import httpx2
import jwt
from fastapi import FastAPI, HTTPException, Request, Response

KEY = os.environ["TOKEN_KEY"]

# The first segment of the path determines the upstream service.
SERVICES = {
    "orders": os.environ["ORDERS_URL"],
    "payments": os.environ["PAYMENTS_URL"],
    "products": os.environ["STOCK_URL"],
}

# These headers apply to one connection only (RFC 9110, section 7.6.1).
HOP_BY_HOP = {
    "connection",
    "keep-alive",
    "proxy-connection",
    "te",
    "transfer-encoding",
    "upgrade",
}
# HTTPX2 decompresses the body, and uvicorn adds its own Date and Server.
REPLACED = {"content-encoding", "content-length", "date", "server"}

client = httpx2.AsyncClient()


@asynccontextmanager
async def lifespan(_app: FastAPI) -> AsyncIterator[None]:
    async with client:
        yield


app = FastAPI(title="gateway", lifespan=lifespan)


def find_address(path: str) -> str:
    """Return the upstream URL for this path."""
    parts = path.split("/")
    # With `..`, a path could reach a service's internal endpoints.
    if parts[0] not in SERVICES or ".." in parts:
        raise HTTPException(404, f"the shop has no /{path}")
    return f"{SERVICES[parts[0]]}/{quote(path)}"


def read_customer(request: Request) -> str | None:
    """Return the customer's name, or None if there is no valid token."""
    sent = request.headers.get("Authorization", "")
    try:
        token = sent.removeprefix("Bearer ")
        return jwt.decode(
            token,
            KEY,
            algorithms=["HS256"],
            options={"require": ["exp", "sub"]},
        )["sub"]
    except jwt.InvalidTokenError:
        return None


def end_to_end(headers: Mapping[str, str]) -> dict[str, str]:
    """Return the headers that a proxy may forward."""
    listed = headers.get("connection", "").lower().split(",")
    dropped = HOP_BY_HOP | {name.strip() for name in listed}
    return {name: headers[name] for name in headers if name not in dropped}


@app.get("/health")
async def health() -> dict:
    return {"status": "ok"}


@app.api_route("/{path:path}", methods=["GET", "POST", "PUT", "DELETE"])
async def forward(path: str, request: Request) -> Response:
    """Forward a request to its upstream service."""
    headers = end_to_end(request.headers)
    # Only the gateway may say who is asking.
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
            # Starlette decoded them as Latin-1, and HTTPX2 assumes ASCII.
            headers=httpx2.Headers(headers, encoding="latin-1"),
        )
    except httpx2.TimeoutException:
        raise HTTPException(504, "the service timed out") from None
    except httpx2.HTTPError:
        raise HTTPException(502, "the service is unreachable") from None
    returned = end_to_end(response.headers)
    for name in REPLACED:
        returned.pop(name, None)
    return Response(response.content, response.status_code, returned)
