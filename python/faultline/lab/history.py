"""What a promise examines: the requests and faults of one world so far. Reading it never changes that world."""

import json
import math
import re
from collections.abc import Callable, Iterable
from functools import cached_property
from typing import Any, NamedTuple
from urllib.parse import parse_qsl, unquote, urlsplit

from .lab import Lab
from .records import Event, Headers, Response
from .wire import LabError, ask

ROUTE = re.compile(r"(?:([A-Z|]+) )?(/[^\s?]*)")
PARAMETER = re.compile(r"\{\w+\}")
# How far the search for an order goes. Once a check is undecided, only a quick failure can still change that.
MAX_STEPS = 30_000
STEPS_ONCE_UNDECIDED = 2_000


class Disturbance(NamedTuple):
    """A fault, or a "crash" or "stop" until the service is back. While it lasts, `end` is infinite."""

    type: str
    from_: str | None
    to: str | None
    start: float
    end: float


class Exchange(Response):
    """A request with its response. Besides the members of a Response, it has:

    from_, to, process  the caller, the service, and the replica that the request reached
    sent, ended         virtual seconds; for a request that `is_pending`, `ended` is now
    request_text        the request's body
    is_cut              whether the response's body exceeds the 16 KiB that the log keeps
    """

    def __init__(self, history: History, fields: dict[str, Any]) -> None:
        super().__init__(fields["method"], fields["url"], fields)
        self._history, self._fields = history, fields
        self.from_, self.to, self.process = fields["from"], fields["to"], fields["process"]
        self.sent: float = fields["sent"] / 1e9
        self.ended: float = (fields["sent"] + fields["elapsed"]) / 1e9
        self.request_text: str = fields["requestText"]
        self.is_pending: bool = fields["isPending"]
        self.is_cut: bool = fields["isCut"]

    @cached_property
    def path(self) -> str:
        return urlsplit(self.url).path

    @cached_property
    def segments(self) -> list[str]:
        """The decoded parts of the path: ["orders", "o-1"]."""
        return [unquote(part) for part in self.path.split("/")[1:]]

    @cached_property
    def query(self) -> dict[str, str]:
        return dict(parse_qsl(urlsplit(self.url).query, keep_blank_values=True))

    @cached_property
    def request_headers(self) -> Headers:
        return Headers(self._fields["requestHeaders"])

    @cached_property
    def request_json(self) -> Any:
        """The request's body, or None if it is not JSON."""
        try:
            return json.loads(self.request_text)
        except ValueError, RecursionError:
            return None

    def json(self) -> Any:
        __tracebackhide__ = True
        if self.is_cut:
            raise LabError(f"the log has only the first 16 KiB of the response to {self}; skip it if `is_cut`")
        return super().json()

    @property
    def is_uncertain(self) -> bool:
        """Whether the caller cannot tell if the request has taken effect."""
        return self.status == 0 or self.status >= 500

    @property
    def calls(self) -> list[Exchange]:
        """The HTTP requests that the service sent for this one, and that arrived."""
        return self._history._calls_by_cause.get(self._fields["id"], [])

    def faults(self, before: float = 0) -> list[Disturbance]:
        """Returns what disturbed the lab during the request, or in the seconds before it."""
        return [one for one in self._history.faults if one.start <= self.ended and one.end >= self.sent - before]

    def __str__(self) -> str:
        query = urlsplit(self.url).query
        return f"{self.method} {self.path}{query and '?'}{query}"


# Whether `History.requests` has ever found anything, by its routes, `from_` and `to`.
type Lookups = dict[tuple[tuple[str, ...], str | None, str | None], bool]


class History:
    """Everything that has happened in a world, up to `now`."""

    def __init__(self, lab: Lab, lookups: Lookups | None = None) -> None:
        self._lab = lab
        self._lookups = {} if lookups is None else lookups
        self.now: float = lab.now
        self._known: dict[tuple[str | None, str], list[Exchange]] = {}

    def __repr__(self) -> str:
        return "<history>"

    def requests(self, *routes: str, from_: str | None = "client", to: str | None = None) -> list[Exchange]:
        """Returns the requests for routes such as "GET /orders/{id}", "PUT|POST /orders" or "/v2/*", oldest first."""
        __tracebackhide__ = True
        key = from_, "|".join(map(_pattern_of, routes)) or ".*"
        if key not in self._known:
            found = ask("exchanges", route=key[1], **{"from": from_})["exchanges"]
            self._known[key] = sorted((Exchange(self, one) for one in found), key=lambda one: one.sent)
        requests = [one for one in self._known[key] if to in (None, one.to)]
        if routes or to:
            self._lookups[routes, from_, to] = bool(requests) or self._lookups.get((routes, from_, to), False)
        return requests

    @cached_property
    def _calls_by_cause(self) -> dict[int, list[Exchange]]:
        calls: dict[int, list[Exchange]] = {}
        for call in self.requests(from_=None):
            calls.setdefault(call._fields["cause"], []).append(call)
        return calls

    @cached_property
    def faults(self) -> list[Disturbance]:
        return [
            Disturbance(one["type"], one["from"], one["to"], one["start"] / 1e9, _seconds(one["end"]))
            for one in ask("disturbances")["disturbances"]
        ]

    def events(self, kind: str, **wanted: Any) -> list[Event]:
        """See Lab.events."""
        return self._lab.events(kind, **wanted)

    def messages(self, broker: str, channel: str | None = None) -> list[Event]:
        """See Lab.messages."""
        return self._lab.messages(broker, channel)

    def logs(self, service: str) -> str:
        """See Lab.logs."""
        return self._lab.logs(service)

    def assert_no_leak(self, *secrets: str) -> None:
        """See Lab.assert_no_leak."""
        __tracebackhide__ = True
        from .invariants import assert_no_leak_in, read_long_body

        for one in self.requests():
            if one.status >= 400 or secrets:
                sent = [one.url, one.request_text, *one.request_headers.values()]
                text = read_long_body(one.seq, str(one)) if one.is_cut else ""
                assert_no_leak_in(str(one), sent, one.status, [text or one.text, *one.headers.values()], secrets)

    def assert_within(self, seconds: float, *routes: str, to: str | None = None) -> None:
        """Fails if a caller waited longer, unless a fault was holding up that service itself or the caller's link."""
        __tracebackhide__ = True
        for one in self.requests(*routes, to=to):
            if one.elapsed > seconds and not any(_holds_up(fault, one) for fault in one.faults()):
                came = f"took {one.elapsed:.2f} s" if one.status else f"had no response after {one.elapsed:.2f} s"
                raise AssertionError(f"{one} {came}, expected a response within {seconds:g} s")

    def assert_consistent(
        self, model: Callable[[Any, Exchange], None], state: object, requests: Iterable[Exchange]
    ) -> None:
        """Fails unless the requests can be put in an order that `model(state, request)` accepts.

        The model asserts that the response fits the state, and updates the state. Requests that overlap are tried in any
        order. A write that `is_uncertain` is tried both with and without its effect, so apply it without assertions.
        If there are too many orders to try, the check is undecided.
        """
        __tracebackhide__ = True
        from . import linearizability

        history = list(requests)
        try:
            linearizability.check(model, state, history, _may_go_on)
        except linearizability.GaveUp:
            ask(
                "undecided",
                reason=f"so many of {len(history)} requests overlapped or got no definite response that the lab could not try "
                "all their orders, and none of those that it tried explains the responses",
            )


def _may_go_on(steps: float) -> bool:
    """Asking also renews the check's budget of instructions."""
    return steps < (STEPS_ONCE_UNDECIDED if ask("alive")["isUndecided"] else MAX_STEPS)


def _seconds(ns: int | None) -> float:
    return math.inf if ns is None else ns / 1e9


def _holds_up(fault: Disturbance, request: Exchange) -> bool:
    return fault.from_ in (None, "client") and fault.to in (None, request.to)


def _pattern_of(route: str) -> str:
    __tracebackhide__ = True
    if not isinstance(route, str) or not (found := ROUTE.fullmatch(route)):
        raise LabError(f'{route!r} is not a route; write one such as "GET /orders/{{id}}", without a host or a query')
    path = "[^/]+".join(map(re.escape, PARAMETER.split(found[2]))).replace(r"\*", ".*")
    return f"(?:{found[1] or '[A-Z]+'}) {path}"
