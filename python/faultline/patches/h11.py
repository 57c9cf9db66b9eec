"""Gives h11 short cuts for ordinary messages. Its results and errors stay the same (tests/process/h11.test.ts).

h11 checks the same few headers again for each request, searches them for each event, and runs its state machine
several times for each. Here its own functions do each of these once, and the results are kept. Anything unusual goes
to the published code.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from functools import cache, cached_property, lru_cache
from typing import Any

from h11 import _abnf, _connection, _events, _headers, _readers, _writers
from h11._connection import Connection
from h11._events import ConnectionClosed, Data, EndOfMessage, Request, Response
from h11._headers import Headers
from h11._receivebuffer import ReceiveBuffer
from h11._state import CLIENT, IDLE, SEND_BODY, SEND_RESPONSE, SERVER, ConnectionState
from h11._util import LocalProtocolError

# How many heads of messages are kept, and how many single headers.
HEADS, HEADERS = 64, 256
# These change the course of an exchange.
UNUSUAL = frozenset((b"expect", b"transfer-encoding", b"upgrade"))

LINES = r"\r\n(?P<lines>(?:[^\r\n]+\r\n)*)\r\n"
REQUEST = re.compile((_abnf.request_line + LINES).encode())
RESPONSE = re.compile((_abnf.status_line + LINES).encode())

_normalize, _find, _write = _headers.normalize_and_validate, _headers.get_comma_header, _writers.write_headers
_framing, _process = _connection._body_framing, Connection._process_event
_clean_up = Connection._clean_up_response_headers_for_sending
# Events are frozen.
_set = object.__setattr__


def install() -> None:
    _headers.normalize_and_validate = _events.normalize_and_validate = normalize_and_validate
    _writers.write_headers = write_headers
    _readers.READERS[CLIENT, IDLE] = read_request
    _readers.READERS[SERVER, IDLE] = _readers.READERS[SERVER, SEND_RESPONSE] = read_response
    _connection._body_framing = body_framing
    Connection._process_event = process_event
    Connection._clean_up_response_headers_for_sending = clean_up_response
    Headers.__iter__ = _pairs
    ReceiveBuffer.__bool__ = lambda buffer: bool(buffer._data)


# -- headers -----------------------------------------------------------------------------------------------------------
class Items(tuple[tuple[bytes, bytes, bytes], ...]):
    """The checked headers of a message (name as given, name in lower case, value), and what follows from them."""

    def __init__(self, _items: Iterable[Any]) -> None:
        self.pairs = [(name, value) for _, name, value in self]
        fields = dict(self.pairs)
        self.has_repeats = len(fields) < len(self)
        self.is_usual = UNUSUAL.isdisjoint(fields)
        self.hosts = sum(name == b"host" for name, _ in self.pairs) if self.has_repeats else b"host" in fields
        self.closes = b"connection" in fields and b"close" in _find(Headers(self), b"connection")
        self.length = int(fields[b"content-length"]) if b"content-length" in fields else None

    @cached_property
    def written(self) -> bytes:
        parts: list[bytes] = []
        _write(Headers(self), parts.append)
        return b"".join(parts)


def normalize_and_validate(headers: Iterable[Any], _parsed: bool = False) -> Headers:
    given = tuple(headers)
    try:
        known = None if _parsed else _checked_head(given)
    except Exception:  # the published function says what is wrong, and accepts values without a hash
        known = None
    return _normalize(given, _parsed) if known is None else known


@lru_cache(HEADS)
def _checked_head(headers: tuple[Any, ...]) -> Headers:
    return _combined(map(_checked_header, headers))


@lru_cache(HEADERS)
def _checked_header(header: Any) -> tuple[bytes, bytes, bytes]:
    return _normalize([header])._full_items[0]


@lru_cache(HEADS)
def _parsed_head(lines: bytes) -> Headers | None:
    """Returns None if the lines are not valid, or not valid one by one."""
    try:
        return _combined(map(_parsed_header, lines.split(b"\r\n")[:-1]))
    except LocalProtocolError:
        return None


@lru_cache(HEADERS)
def _parsed_header(line: bytes) -> tuple[bytes, bytes, bytes]:
    return _normalize(_readers._decode_header_lines([line]), True)._full_items[0]


def _combined(checked: Iterable[tuple[bytes, bytes, bytes]]) -> Headers:
    items = Items(checked)
    if items.has_repeats:  # some headers must not be repeated, or only with the same value
        items = Items(_normalize(Headers(items).raw_items(), True)._full_items)
    return Headers(items)


def _pairs(headers: Headers) -> Iterator[tuple[bytes, bytes]]:
    items = headers._full_items
    return iter(items.pairs if type(items) is Items else [(name, value) for _, name, value in items])


def write_headers(headers: Headers, write: Callable[[bytes], Any]) -> None:
    items = headers._full_items
    if type(items) is Items:
        write(items.written)
    else:
        _write(headers, write)


# -- heads that arrive in one piece ------------------------------------------------------------------------------------
def read_request(buffer: ReceiveBuffer) -> Request | None:
    head = None if buffer._multiple_lines_search else REQUEST.match(buffer._data)
    headers = head and _parsed_head(head["lines"])
    if headers is None or headers._full_items.hosts != 1:
        return _readers.maybe_read_from_IDLE_client(buffer)
    request = object.__new__(Request)
    _set(request, "headers", headers)
    _set(request, "method", head["method"])
    _set(request, "target", head["target"])
    _set(request, "http_version", head["http_version"])
    buffer._extract(head.end())
    return request


def read_response(buffer: ReceiveBuffer) -> Any:
    head = None if buffer._multiple_lines_search else RESPONSE.match(buffer._data)
    headers = head and _parsed_head(head["lines"])
    if headers is None or (status := int(head["status_code"])) < 200:
        return _readers.maybe_read_from_SEND_RESPONSE_server(buffer)
    response = object.__new__(Response)
    _set(response, "headers", headers)
    _set(response, "status_code", status)
    _set(response, "reason", head["reason"] or b"")
    _set(response, "http_version", head["http_version"])
    buffer._extract(head.end())
    return response


# -- the connection ----------------------------------------------------------------------------------------------------
def body_framing(method: bytes | None, event: Request | Response) -> tuple[str, tuple[int, ...]]:
    items = event.headers._full_items
    if type(items) is Items and items.is_usual:
        if type(event) is Request:
            return "content-length", (items.length or 0,)
        if items.length is not None and event.status_code not in (204, 304) and method not in (b"HEAD", b"CONNECT"):
            return "content-length", (items.length,)
    return _framing(method, event)


def clean_up_response(self: Connection, response: Response) -> Response:
    items = response.headers._full_items
    if self._cstate.keep_alive and type(items) is Items and items.is_usual and items.length is not None:
        return response
    return _clean_up(self, response)


def process_event(self: Connection, role: Any, event: Any) -> None:
    kind, state = type(event), self._cstate
    is_head = kind is Request or kind is Response
    if is_head:
        items = event.headers._full_items
        is_usual = type(items) is Items and items.is_usual and event.http_version == b"1.1"
        is_usual = is_usual and (kind is Response or event.method != b"CONNECT")
    else:
        is_usual = kind is Data or kind is EndOfMessage or kind is ConnectionClosed
    if not is_usual or state.pending_switch_proposals:
        return _process(self, role, event)
    before = state.states
    after = _state_after(before[CLIENT], before[SERVER], state.keep_alive, role, kind, is_head and items.closes)
    if after is None:
        return _process(self, role, event)
    states = state.states = after.states.copy()
    state.keep_alive = after.keep_alive
    ours, theirs = self.our_role, self.their_role
    if kind is Request:
        self._request_method = event.method
    if is_head and role is theirs:
        self.their_http_version = event.http_version
    if kind is Response or (role is CLIENT and (kind is Data or kind is EndOfMessage)):
        self.client_is_waiting_for_100_continue = False
    if states[ours] is not before[ours]:
        self._writer = _io_object(self, _writers.WRITERS, ours, states[ours], event)
    if states[theirs] is not before[theirs]:
        self._reader = _io_object(self, _readers.READERS, theirs, states[theirs], event)


@cache
def _state_after(
    client: Any, server: Any, keep_alive: bool, role: Any, kind: type, closes: bool
) -> ConnectionState | None:
    """The state to which an event leads by h11's rules; None if they forbid it."""
    state = ConnectionState()
    state.states, state.keep_alive = {CLIENT: client, SERVER: server}, keep_alive
    try:
        state.process_event(role, kind)
    except LocalProtocolError:
        return None
    if closes:
        state.process_keep_alive_disabled()
    return state


def _io_object(connection: Connection, table: dict[Any, Any], role: Any, state: Any, event: Any) -> Any:
    """The reader or writer for a state."""
    if state is not SEND_BODY:
        return table.get((role, state))
    framing, arguments = body_framing(connection._request_method, event)
    return table[SEND_BODY][framing](*arguments)
