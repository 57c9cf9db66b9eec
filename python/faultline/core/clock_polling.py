"""Lets time pass for a program that polls a clock until a deadline, and switches strands between two readings.

Such a program is never idle, so its clock would stand still, and it would be ended as a livelock (SPEC T4, P6).
"""

import heapq
import sys
from typing import Any

from .errors import is_of_the_machine
from .machine import machine

# In nanoseconds. A pause takes a hundredth of the time for which the program has polled, so that a long wait is cheap.
SHORTEST_PAUSE = 500_000
LONGEST_POLLING = 60_000_000_000


class ClockPolling:
    """Watches a program from shortly before it would count as a livelock, until it is idle."""

    def __init__(self, scheduler: Any, limit: int, window: int, alarm: Any) -> None:
        """`limit`: the segments of a livelock. `window`: those between two pauses, in which a clock has to be read.

        `alarm`: a strand that never runs, for the timer that ends a pause.
        """
        self._scheduler, self._limit, self._window, self._alarm = scheduler, limit, window, alarm
        self._since = machine.now
        self._paused_at = -1
        self._has_read_loop_time = False
        self._loops = list(scheduler.loops)
        for loop in self._loops:
            loop.time = self._loop_time
        machine.host.take_clock_reads()
        scheduler.patience = limit

    def _loop_time(self) -> float:
        caller = sys._getframe(1)
        if not is_of_the_machine(caller) and not caller.f_globals.get("__name__", "").startswith("asyncio."):
            self._has_read_loop_time = True
        return (machine.now + machine.uptime) / 1e9

    def pauses(self) -> bool:
        """Called at the end of a window. Returns whether the program has to wait for a later instant."""
        scheduler, now = self._scheduler, machine.now
        if self._paused_at == now:
            return True
        polls = machine.host.take_clock_reads() > 0 or self._has_read_loop_time
        self._has_read_loop_time = False
        if not polls:
            self.end()
            return False
        if now - self._since > LONGEST_POLLING:
            scheduler.segments = self._limit + 1
            return False
        self._paused_at, scheduler.patience = now, self._window
        until = now + max(SHORTEST_PAUSE, (now - self._since) // 100)
        heapq.heappush(scheduler.timers, (until, next(scheduler.sequence), self._alarm, self._alarm.token))
        return True

    def end(self) -> None:
        for loop in self._loops:
            del loop.time
        self._scheduler.polling, self._scheduler.patience = None, self._limit - self._window
