"""Spares httpcore2 work for each request, with the same results (tests/process/http-client.test.ts).

Its pool would ask every connection seven questions at the start and at the end of a request, and select.poll whether a
kept connection can be used again.
"""

import time
from typing import Any

import httpcore2
import httpcore2._backends.anyio as backend
from httpcore2 import _async, _models, _sync

from ..core.machine import machine
from ..eventloop.transport import SimSocket

_is_readable, _enforce_headers = backend.is_socket_readable, _models.enforce_headers


def install() -> None:
    backend.is_socket_readable = is_socket_readable
    _models.enforce_headers = enforce_headers
    _speed_up(httpcore2.AsyncConnectionPool, httpcore2.AsyncHTTPConnection, _async.http11.AsyncHTTP11Connection, _async)
    _speed_up(httpcore2.ConnectionPool, httpcore2.HTTPConnection, _sync.http11.HTTP11Connection, _sync)


def is_socket_readable(sock: object) -> bool:
    if not isinstance(sock, SimSocket):
        return _is_readable(sock)
    end = machine.ends.get(sock.fd)
    return end is None or end.readable


def enforce_headers(value: Any = None, *, name: str) -> list[tuple[bytes, bytes]]:
    if type(value) is list:
        plain = [(key, text) for key, text in value if type(key) is bytes and type(text) is bytes]
        if len(plain) == len(value):
            return plain
    return _enforce_headers(value, name=name)


def _speed_up(pool_class: Any, direct: type, http11: type, package: Any) -> None:
    """Lets a pool of direct HTTP/1.1 connections look at each of them once. Other pools work as published."""
    published = pool_class._assign_requests_to_connections
    states = package.http11.HTTPConnectionState
    idle, closed = states.IDLE, states.CLOSED

    def assign_requests_to_connections(pool: Any) -> list[Any]:
        reserved = {request.connection for request in pool._requests}
        closing, kept, free, now = [], [], [], None
        for connection in pool._connections:
            if type(connection) is not direct or connection._http2:
                return published(pool)
            inner = connection._connection
            if inner is None:
                if connection in reserved and not connection._connect_failed:
                    kept.append(connection)
            elif type(inner) is not http11:
                return published(pool)
            elif inner._state is closed:
                continue
            elif connection in reserved:
                kept.append(connection)
            elif inner._expire_at is not None and (now := now or time.monotonic()) > inner._expire_at:
                closing.append(connection)
            else:
                kept.append(connection)
                if inner._state is idle:
                    free.append(connection)
        while free and len(free) > pool._max_keepalive_connections:
            kept.remove(free[0])
            closing.append(free.pop(0))
        pool._connections = kept
        if None in reserved:
            _serve_queue(pool, free, closing)
        return closing

    pool_class._assign_requests_to_connections = assign_requests_to_connections


def _serve_queue(pool: Any, free: list[Any], closing: list[Any]) -> None:
    """Gives each waiting request a free connection to its origin, else a new one, if need be in place of a free one."""
    connections = pool._connections
    for request in pool._requests:
        if request.connection is not None:
            continue
        is_full = len(connections) >= pool._max_connections
        if is_full and not free:
            return
        origin = request.request.url.origin
        for connection in free:
            if connection.can_handle_request(origin):
                free.remove(connection)
                break
        else:
            if is_full:
                connections.remove(free[0])
                closing.append(free.pop(0))
            connection = pool.create_connection(origin)
            connections.append(connection)
        request.assign_to_connection(connection)
