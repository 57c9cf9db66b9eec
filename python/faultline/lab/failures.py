"""Makes each dependency of a service fail in each way, one after the other."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from .wire import LabError

Way = str | int

# For each way to fail: what the dependency does, and the arguments of `lab.arm` that cause it.
LINK_WAYS: dict[Way, tuple[str, dict[str, Any]]] = {
    "refused": ("refused connections from {caller}", {"type": "down"}),
    "reset": ("reset its connections with {caller}", {"type": "reset_peer"}),
    "silent": ("never received what {caller} sent", {"type": "timeout", "direction": "upstream"}),
    "lost-response": (
        "received what {caller} sent, but its responses were lost",
        {"type": "timeout", "direction": "downstream"},
    ),
    "slow": ("took 2 s to respond to {caller}", {"type": "latency", "latency": 2000, "direction": "downstream"}),
}
OK = {"type": "http_abort", "httpStatus": 200}
BODY_WAYS: dict[Way, tuple[str, dict[str, Any]]] = {
    "garbage": ("responded to {caller} with 200 and a body that is not JSON", OK),
    "empty": ("responded to {caller} with 200 and an empty JSON object", {**OK, "json": "{}"}),
}
# Proxies report these in plain text. Services report their own errors in JSON, which a careless caller takes for data.
PROXY_STATUSES = (502, 503, 504)
ERROR_BODY = '{"detail": "The request failed"}'
# Latency would also delay the handshake, and a caller without an open connection would wait twice as long.
SLOW_HTTP = {"type": "http_delay", "fixedDelay": 2000}
HTTP_WAYS: list[Way] = [400, 429, 500, 503, "garbage"]


def effect_of(way: Way) -> tuple[str, dict[str, Any]]:
    """Returns the description of a way to fail, and its fault."""
    if isinstance(way, int) and 400 <= way <= 599:
        body = {} if way in PROXY_STATUSES else {"json": ERROR_BODY}
        return f"responded to {{caller}} with {way}", {"type": "http_abort", "httpStatus": way, **body}
    named = LINK_WAYS | BODY_WAYS
    if way in named:
        return named[way]
    known = ", ".join(repr(name) for name in named)
    raise LabError(f"lab.every_failure(): {way!r} is not a way to fail; use {known}, or a status from 400 to 599")


class Failure:
    """One dependency that fails in one way for the duration of the `with` block.

    number  the number of the round, from 0; use it to give each round its own data
    to      the dependency; None in round 0, in which nothing fails
    way     how it fails, such as "refused" or 503; None in round 0
    """

    def __init__(
        self, lab: Any, number: int, caller: str, to: str | None = None, way: Way | None = None, is_http: bool = False
    ) -> None:
        self.number, self.to, self.way = number, to, way
        self._lab, self._caller, self._is_http = lab, caller, is_http
        self._fault: Any = None
        self.entered = False

    def __repr__(self) -> str:
        if self.way is None:
            return "nothing failed"
        return f"{self.to} {effect_of(self.way)[0].format(caller=self._caller)}"

    def __enter__(self) -> Failure:
        __tracebackhide__ = True
        self.entered = True
        if self.way is not None:
            fault = SLOW_HTTP if self.way == "slow" and self._is_http else effect_of(self.way)[1]
            self._fault = self._lab.arm(**fault, from_=self._caller, to=self.to)
        return self

    def __exit__(self, error: type[BaseException] | None, *_: object) -> None:
        __tracebackhide__ = True
        if self._fault is None:
            return
        self._fault.clear()
        if error is None and self.way in ("silent", "lost-response"):
            # A connection that has lost bytes cannot recover, and would spoil the next round.
            self._lab.arm("down", from_=self._caller, to=self.to).clear()


def dependencies_of(lab: Any, caller: str) -> dict[str, bool]:
    """Returns everything that the caller has connected to so far, and whether it speaks HTTP there."""
    found: dict[str, bool] = {}
    for kind in ("net.connect", "http.request"):
        for event in lab.events(kind, from_=caller):
            found[event.to] = kind == "http.request"
    if any(name.rpartition("-")[2].isdigit() for name in found):
        # All replicas of a service fail together.
        services = {start.process: start.service for start in lab.events("process.start")}
        found = {services.get(name, name): is_http for name, is_http in sorted(found.items(), key=lambda one: one[1])}
    found.pop(caller, None)
    return found


def sweep(lab: Any, caller: str, to: str | Sequence[str] | None, ways: Way | Sequence[Way] | None) -> Iterator[Failure]:
    """See Lab.every_failure."""
    __tracebackhide__ = True
    chosen = [ways] if isinstance(ways, str | int) else ways
    for way in chosen or []:
        effect_of(way)
    yield from _round(lab, Failure(lab, 0, caller))
    speaks_http = dependencies_of(lab, caller)
    names = sorted(speaks_http) if to is None else [to] if isinstance(to, str) else to
    if not names:
        raise AssertionError(f"{caller} called no other service, expected at least one call")
    pairs = [
        (name, way)
        for name in names
        for way in chosen or [*LINK_WAYS, *HTTP_WAYS]
        if way in LINK_WAYS or speaks_http.get(name, True)
    ]
    if not pairs:
        raise LabError(f"lab.every_failure(): {caller} does not speak HTTP to {', '.join(names)}; choose other `ways`")
    for number, (name, way) in enumerate(pairs, 1):
        yield from _round(lab, Failure(lab, number, caller, name, way, speaks_http.get(name, False)))


def _round(lab: Any, failure: Failure) -> Iterator[Failure]:
    __tracebackhide__ = True
    lab._happened = None if failure.way is None else f"Failure: {failure}"
    yield failure
    lab._happened = None
    if not failure.entered:
        raise LabError("lab.every_failure(): use each failure in a `with failure:` block")
