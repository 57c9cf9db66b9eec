"""Makes each fallible call of a service fail with each of its errors, one after the other (SPEC G52)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .wire import LabError

Functions = Mapping[str, Sequence[str]]

CALLS = {
    "sqlite.read": "a database query",
    "sqlite.write": "a database write",
    "sqlite.commit": "a commit",
    "file.open": "opening a file",
    "file.read": "reading a file",
    "file.write": "writing a file",
    "file.remove": "removing a file",
}
ERRORS = {
    "SQLITE_IOERR": "a disk I/O error",
    "SQLITE_BUSY": '"database is locked"',
    "SQLITE_FULL": "a full disk",
    "EIO": "an I/O error",
    "EMFILE": '"too many open files"',
    "ENOSPC": "a full disk",
}


class FailurePoint:
    """A call that fails within the `with` block.

    number  the number of the round, from 0; use it to give each round its own data
    call    such as "sqlite.commit", or a function's name; None in round 0, in which nothing fails
    error   such as "SQLITE_FULL", or an exception's name
    """

    def __init__(self, lab: Any, service: str, number: int, spec: dict[str, Any]) -> None:
        self._lab, self._service, self._spec = lab, service, spec
        self.number = number
        self.error: str | None = spec.get("error")
        self.call: str | None = self.error and spec["calls"][0]
        self._fault: Any = None

    def __repr__(self) -> str:
        if self.call is None or self.error is None:
            return "nothing failed"
        place = f" at {self._spec['line']}" if self._spec["line"] else ""
        failed = "failed once" if self._spec["times"] else "kept failing"
        what = CALLS.get(self.call, f"the call of {self.call}")
        return f"{what}{place} in {self._service} {failed} with {ERRORS.get(self.error, self.error)}"

    def __enter__(self) -> FailurePoint:
        __tracebackhide__ = True
        self._fault = self._lab.arm("call_error", to=self._service, **self._spec)
        return self

    def __exit__(self, *_error: object) -> None:
        __tracebackhide__ = True
        self._fault.clear()
        for problem in self._lab.events("problem", process=self._service):
            if problem.code == "fallible-error":
                raise LabError(f"failure_points(): {problem.message}")


def survey(lab: Any, service: str, calls: Sequence[str], functions: Functions) -> FailurePoint:
    """Returns the round that only lists the fallible calls."""
    __tracebackhide__ = True
    if isinstance(calls, str) or any(call not in ("sqlite", "file", *CALLS) for call in calls):
        raise LabError(f"failure_points(): `calls` must be a list of some of sqlite, file, {', '.join(CALLS)}")
    is_valid = isinstance(functions, Mapping) and all(
        isinstance(errors, (list, tuple)) and errors and all(isinstance(error, str) for error in errors)
        for errors in functions.values()
    )
    if not is_valid or not (calls or functions):
        raise LabError('failure_points(): name each function\'s errors, as in functions={"shop.pay": ["TimeoutError"]}')
    return FailurePoint(lab, service, 0, {"calls": [*calls, *functions], "times": 0})


def points_after_survey(
    lab: Any, service: str, calls: Sequence[str], functions: Functions, since: float
) -> list[FailurePoint]:
    """As in SQLite's own tests, a call fails both once and persistently. Its errors take turns at these."""
    events = lab.events("process.fallible", process=service, since=since)
    specs = []
    for event in {(one.call, one.file, one.line, one.statement): one for one in events}.values():
        line = f"{event.file}:{event.line}" if event.file else None
        place = {"calls": [event.call], "line": line, "statement": event.statement or None}
        errors = functions.get(event.call, event.errors)
        if event.call == "sqlite.commit" and event.call not in calls:
            # After a busy COMMIT, SQLAlchemy 2.1 pools the connection with its transaction open, which no learner expects.
            errors = [error for error in errors if error != "SQLITE_BUSY"]
        for turn in range(max(2, len(errors))):
            specs.append({**place, "error": errors[turn % len(errors)], "times": None if turn % 2 else 1})
    return [FailurePoint(lab, service, number, spec) for number, spec in enumerate(specs, 1)]


def sweep(lab: Any, service: str, calls: Sequence[str], functions: Functions) -> Iterator[FailurePoint]:
    """See Lab.failure_points."""
    __tracebackhide__ = True
    since = lab.now
    yield from _round(lab, survey(lab, service, calls, functions))
    for point in points_after_survey(lab, service, calls, functions, since):
        yield from _round(lab, point)


def _round(lab: Any, point: FailurePoint) -> Iterator[FailurePoint]:
    __tracebackhide__ = True
    lab._happened = point.call and f"Failure: {point}"
    yield point
    lab._happened = None
    if point._fault is None:
        raise LabError("lab.failure_points(): use each point in a `with point:` block")
