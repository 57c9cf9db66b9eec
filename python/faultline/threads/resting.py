"""Threads that wait for their next round without a stack, so that their service can have checkpoints (decision 6)."""

import contextvars
import heapq
import threading
from collections.abc import Callable
from typing import Any

from ..core.strands import Strand, scheduler, spawn, wake
from .handles import _call
from .locks import deadline_of
from .workers import WorkerThread


class Alarm(threading.Event):
    """An event that can also wake a resting thread."""

    resting: Strand | None = None

    def set(self) -> None:
        super().set()
        if self.resting is not None:
            wake(self.resting)


class RestingThread(WorkerThread):
    """A daemon thread that does the same as `while work(alarm.wait(seconds)): pass`. Each round has a new stack."""

    def repeat(self, work: Callable[[bool], bool], alarm: Alarm, seconds: float) -> None:
        self._work, self._alarm, self._seconds = work, alarm, seconds
        self._variables = contextvars.Context()
        spawn(lambda: self._resume(is_due=False), self.identity)

    def _resume(self, is_due: bool = True) -> None:
        self._alarm.resting = None
        try:
            self._variables.run(_call, self._run_rounds, is_due)
        finally:
            if self._alarm.resting is None:
                del threading._active[self.ident]  # pyright: ignore[reportAttributeAccessIssue]
                self._os_thread_handle._set_done()  # pyright: ignore[reportAttributeAccessIssue]

    def _run_rounds(self, is_due: bool) -> None:
        strand: Any = scheduler.current
        if is_due and not self._work(strand.woken):
            return
        while self._alarm.is_set():
            if not self._work(True):
                return
        # A parked strand without a stack calls `run` when it is woken.
        strand.run, strand.parked, strand.woken = self._resume, True, False
        self._alarm.resting = strand
        heapq.heappush(scheduler.timers, (deadline_of(self._seconds), next(scheduler.sequence), strand, strand.token))
