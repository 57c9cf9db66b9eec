"""Follows a program with `sys.monitoring`, and lets its hot loops run at full speed."""

import sys
from collections import Counter
from collections.abc import Callable
from types import CodeType, FrameType
from typing import Any

from ..core.machine import machine

EVENTS = sys.monitoring.events
DISABLE = sys.monitoring.DISABLE
BRANCHES = EVENTS.BRANCH_LEFT | EVENTS.BRANCH_RIGHT
# Exceptions with which Python itself ends iterations and generators.
ROUTINE = (StopIteration, StopAsyncIteration, GeneratorExit)


class Tracer:
    def __init__(self, tool: int, max_visits: int, local_events: int = 0) -> None:
        """`max_visits`: how often a place is followed in one step of the process.

        `local_events` are reported only for watched code, and the other events for all code.
        """
        self._tool = tool
        self._max_visits = max_visits
        self._local_events = local_events
        self._visits: Counter[tuple[object, ...]] = Counter()
        # By id, because code objects that are equal may still be different objects.
        self._hot: dict[int, CodeType] = {}

    @property
    def is_started(self) -> bool:
        return sys.monitoring.get_tool(self._tool) is not None

    def start(
        self, name: str, callbacks: dict[int, Callable[..., object]], on_send: Callable[[FrameType], None]
    ) -> None:
        """`on_send` gets the frame that is about to send bytes on a connection."""
        emit = machine.emit

        def report_and_emit(kind: str, *rest: Any) -> None:
            if kind == "send":
                on_send(sys._getframe(1))
            emit(kind, *rest)

        machine.emit = report_and_emit
        sys.monitoring.use_tool_id(self._tool, name)
        for event, callback in callbacks.items():
            sys.monitoring.register_callback(self._tool, event, callback)
        sys.monitoring.set_events(self._tool, sum(callbacks) & ~self._local_events)

    def watch(self, code: CodeType) -> None:
        sys.monitoring.set_local_events(self._tool, code, self._local_events)

    def refresh(self, code: CodeType) -> None:
        """Python updates the code of running frames by itself, but cannot see parked ones (src/process/parked-frames.ts)."""
        sys.monitoring.set_local_events(self._tool, code, (self._local_events ^ EVENTS.LINE) & ~BRANCHES)
        self.watch(code)

    def is_hot(self, code: CodeType, *place: object) -> bool:
        """Counts a visit. A callback returns DISABLE for a hot place, which then costs nothing until the next step."""
        key = (id(code), *place)
        self._visits[key] += 1
        if self._visits[key] <= self._max_visits:
            return False
        self._hot[id(code)] = code
        return True

    def begin_step(self) -> None:
        # Refreshing turns only local events on again.
        if self._hot and not self._local_events:
            sys.monitoring.restart_events()
        while self._hot:
            self.refresh(self._hot.popitem()[1])
        self._visits.clear()
