"""Tells an author where traffic or a promise tests nothing, which is usually a typing mistake (SPEC G51)."""

from .history import History, Lookups
from .wire import ask

# FastAPI's response if no route matches. A route's own 404 normally says what is missing.
NO_ROUTE = '{"detail":"Not Found"}'
MAX_NOTES = 3


def note_lost_requests(history: History) -> None:
    """For a world without faults."""
    lost = {
        (one.method, one.to, one.status): one
        for one in reversed(history.requests())
        if not one.is_pending and (one.status in (0, 405) or one.text == NO_ROUTE)
    }
    for one in list(lost.values())[:MAX_NOTES]:
        ask("note", text=f"{one.method} {one.url} got {one.summary} without any fault, so check its address")


def note_empty_lookups(lookups: Lookups) -> None:
    for (routes, from_, to), has_found in lookups.items():
        if not has_found:
            scope = ("" if from_ in ("client", None) else f" from {from_}") + (f" to {to}" if to else "")
            ask(
                "note", text=f"a promise looks for {' or '.join(routes) or 'requests'}{scope}, but the traffic has none"
            )
