"""Derives requests that no route's author wrote from those that the traffic has sent (SPEC G53)."""

from collections.abc import Iterator, Sequence
from typing import Any
from urllib.parse import parse_qsl, quote, urlencode, urlsplit

from .model import Request
from .scenarios import Route
from .wire import LabError

MAX_READS = 2
MAX_EDITS = 3
KINDS = ("empty", "blank", "case", "unicode", "long", "zero", "negative", "huge", "repeated", "null", "missing")
MISSING = object()


class Samples:
    """The requests that each route has made in one scenario."""

    def __init__(self, sent: dict[tuple[Route, int], Any]) -> None:
        self._by_route: dict[Route, list[Request]] = {}
        for (route, _), request in sent.items():
            if request is not None:
                self._by_route.setdefault(route, []).append(Request(*request))

    def life_cycles(self) -> Iterator[list[Route]]:
        """Reads each resource before and after it is written, and again after each edit of a single field."""
        for first, *others in self._by_route.values():
            if first.method != "GET":
                reads = self._reads_of(first)
                yield from map(_routes_of, (reads, [first, *reads]))
                for edit in list(_edits(first, others))[:MAX_EDITS]:
                    yield _routes_of([edit, *reads[:1]])

    def edges(self, route: Route, field: str, kinds: Sequence[str]) -> Iterator[list[Route]]:
        """Routes that give a field each of its edge values, and then read the result."""
        __tracebackhide__ = True
        sample = next((one for one in self._by_route.get(route, []) if _variants(one, field)), None)
        if sample is None:
            raise LabError(f"traffic.edges(): the route has sent no JSON field, parameter or header called {field!r}")
        fitting = [kind for kind in kinds if kind in _variants(sample, field)]
        if not fitting:
            raise LabError(f"traffic.edges(): for {field!r}, the kinds are {', '.join(_variants(sample, field))}")
        for kind in fitting:
            yield list(self._edge(route, sample, field, kind))

    def _edge(self, route: Route, sample: Request, field: str, kind: str) -> Iterator[Route]:
        latest = sample

        def write(turn: Any) -> Request:
            nonlocal latest
            fresh = Request(*made) if (made := route(turn)) else sample
            latest = _variants(fresh, field).get(kind) or _variants(sample, field)[kind]
            return latest

        yield write
        if sample.method != "GET" and self._reads_of(sample):
            yield lambda _turn: self._reads_of(latest)[0]

    def _reads_of(self, write: Request) -> list[Request]:
        """The reads whose paths share the most with the write's, aimed at the same ID."""
        written = _segments(write)
        reads = [_aimed(one[0], written) for one in self._by_route.values() if one[0].method == "GET"]
        return sorted(reads, key=lambda read: -len({*_segments(read)} & {*written}))[:MAX_READS]


def _routes_of(requests: list[Request]) -> list[Route]:
    return [lambda _turn, request=request: request for request in requests]


def _segments(request: Request) -> list[str]:
    return urlsplit(request.url).path.split("/")[1:]


def _aimed(read: Request, written: list[str]) -> Request:
    """After PUT /orders/7, GET /v2/orders/3 becomes GET /v2/orders/7. What follows an ID is no ID."""
    segments = _segments(read)
    if len(written) > 1 and segments[-2:-1] == written[-2:-1] and written[-2].replace("-", "").isalpha():
        url = urlsplit(read.url)
        return read._replace(url=url._replace(path="/".join(["", *segments[:-1], written[-1]])).geturl())
    return read


def _edits(request: Request, others: list[Request]) -> Iterator[Request]:
    """Changes one field after another to a value that it had in another request of the route."""
    for field, value in request.json.items() if isinstance(request.json, dict) else ():
        values = [one.json[field] for one in others if isinstance(one.json, dict) and field in one.json]
        if different := [other for other in values if other != value]:
            request = request._replace(json={**request.json, field: different[0]})
            yield request


def _variants(request: Request, field: str) -> dict[str, Request]:
    """By kind of edge value. Empty if the request has no such field."""
    url = urlsplit(request.url)
    query = dict(parse_qsl(url.query, keep_blank_values=True))
    if isinstance(request.json, dict) and field in request.json:
        values = {**_json_edges(request.json[field]), "null": None, "missing": MISSING}
        return {kind: request._replace(json=_with(request.json, field, value)) for kind, value in values.items()}
    if field in query:
        values = {**_json_edges(query[field]), **_text_edges(query[field])}
        queries = {kind: urlencode(_with(query, field, value), quote_via=quote) for kind, value in values.items()}
        return {kind: request._replace(url=url._replace(query=text).geturl()) for kind, text in queries.items()}
    if request.headers and field in request.headers:
        values = _text_edges(str(request.headers[field]))
        return {kind: request._replace(headers=_with(request.headers, field, value)) for kind, value in values.items()}
    return {}


def _with(fields: dict[str, Any], name: str, value: object) -> dict[str, Any]:
    return {key: one for key, one in {**fields, name: value}.items() if one is not MISSING}


def _json_edges(value: object) -> dict[str, object]:
    match value:
        case str():
            return {"empty": "", "blank": " ", "case": value.swapcase(), "unicode": f"{value}é☕", "long": "x" * 300}
        case bool():
            return {"zero": False}
        case int() | float():
            return {"zero": 0, "negative": -1, "huge": 2**63}
        case list():
            return {"empty": [], "repeated": value * 2}
        case dict():
            return {"empty": {}}
    return {}


def _text_edges(text: str) -> dict[str, object]:
    """For a header or a query parameter, whose numbers are text. No float can hold the huge one."""
    numbers = {"zero": "0", "negative": "-1", "huge": "9" * 400} if text.isdigit() else {"case": text.swapcase()}
    return {"empty": "", "long": "x" * 300, "missing": MISSING, **numbers}
