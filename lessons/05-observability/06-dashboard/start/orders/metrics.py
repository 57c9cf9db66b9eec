"""What this service measures, and how Prometheus reads it."""

import time

from fastapi import Request, Response
from prometheus_client import (
    CONTENT_TYPE_LATEST,
    Counter,
    Histogram,
    generate_latest,
)

REQUESTS = Counter(
    "http_requests_total",
    "Requests, by method, route and status.",
    ["method", "route", "status"],
)
DURATION = Histogram(
    "http_request_duration_seconds",
    "How long requests took, by method, route and status.",
    ["method", "route", "status"],
)
# These requests do not come from customers.
INTERNAL = ("/health", "/metrics", "/release")


async def measure(request: Request, call_next) -> Response:
    """Count and time the request, even if it raises an exception."""
    if request.url.path in INTERNAL:
        return await call_next(request)
    start = time.monotonic()
    status = 500
    try:
        response = await call_next(request)
        status = response.status_code
        return response
    finally:
        route = request.scope.get("route")
        path = route.path if route else "unknown"
        REQUESTS.labels(request.method, path, status).inc()
        took = time.monotonic() - start
        DURATION.labels(request.method, path, status).observe(took)


async def metrics() -> Response:
    return Response(generate_latest(), media_type=CONTENT_TYPE_LATEST)
