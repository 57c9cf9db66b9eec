"""Kills a service at every possible point, one after the other."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from .wire import LabError, ask

# The kinds of crash points (docs/SPEC.md, F17), in the order in which they are tried.
KINDS = ("step", "file")


class CrashPoint:
    """A point at which the service is killed within the `with` block. At its end, the service is restarted.

    struck  whether the service reached the point within the block
    """

    def __init__(self, lab: Any, service: str, at: str, nth: int) -> None:
        self._lab, self._service, self.at, self.nth = lab, service, at, nth
        self._fault: Any = None
        self.struck = False

    def __repr__(self) -> str:
        # The number of a step means nothing to a learner. The failure's finding names the lines instead (G60).
        return f"{self._service} was killed" if self.struck else f"{self._service} was not killed"

    def __enter__(self) -> CrashPoint:
        __tracebackhide__ = True
        self._fault = self._lab.arm("crash", to=self._service, at=self.at, nth=self.nth)
        return self

    def __exit__(self, error: type[BaseException] | None, *_: object) -> None:
        __tracebackhide__ = True
        self._fault.clear()
        if error is not None:
            return
        self.struck = any(hit.id == self._fault.id for hit in self._lab.events("fault.hit", process=self._service))
        if self.struck:
            self._lab.restart(self._service)
            self._lab.wait_ready(self._service, within=60)


def sweep(lab: Any, service: str, most: int) -> Iterator[CrashPoint]:
    """Yields CrashPoints of each kind, until the service does not reach one."""
    has_struck = False
    for at in KINDS:
        for nth in range(1, most + 1):
            point = CrashPoint(lab, service, at, nth)
            yield point
            if point._fault is None:
                raise LabError("lab.crash_points(): use each point in a `with point:` block")
            if not point.struck:
                break
            has_struck = True
        else:
            raise AssertionError(
                f"{service} was killed at {most} points and still had more steps to take: it never becomes idle"
            )
    if not has_struck:
        ask("undecided", reason=f"{service} did nothing while it was to be killed, so no crash was tried")
