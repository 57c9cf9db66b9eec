"""Runs a check that is marked `races` under several thread schedules, and shrinks a failure to its fewest switches."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

# The most runs that shrinking may take. What is left after them still fails, but may not be minimal.
MAX_SHRINKING_RUNS = 80
# The search ends after this many schedules if no two threads have ever been in the project's code at once.
WITHOUT_THREADS = 4

type Fault = dict[str, Any]


@dataclass(frozen=True)
class Switch:
    """A pause of one thread. `other`: where another ran meanwhile, or ''. Lines are written FILE:LINE."""

    process: str
    line: str
    visit: int
    other: str

    @property
    def place(self) -> str:
        return f"{self.line}#{self.visit}"


@dataclass(frozen=True)
class Run:
    passed: bool
    switches: list[Switch]


@dataclass(frozen=True)
class Race:
    """`fault` has the parameters of `thread_switches` that make the check fail."""

    fault: Fault
    words: str


def find_race(run: Callable[[Fault | None], Run], schedules: int, shrinks: bool = True) -> Race | None:
    """Returns None if the check always passes, or fails without any switch. The last run is the one to report.

    Without `shrinks`, the search ends at the first failure and describes nothing.
    """
    if not run(None).passed:
        return None
    has_switched = False
    for schedule in range(schedules):
        tried = run({"schedule": schedule})
        if not tried.passed:
            return _Shrinker(run, schedule).shrink(tried) if shrinks else None
        has_switched = has_switched or any(switch.other for switch in tried.switches)
        if not has_switched and schedule + 1 >= WITHOUT_THREADS:
            break
    return None


class _Shrinker:
    def __init__(self, run: Callable[[Fault | None], Run], schedule: int) -> None:
        self._run = run
        self._schedule = schedule
        self._failures: dict[tuple[str, ...], Run | None] = {}

    def shrink(self, failed: Run) -> Race:
        lines = list(dict.fromkeys(switch.line for switch in failed.switches))
        fault: Fault = {"schedule": self._schedule}
        window: list[str] = []
        if self._schedule > 0 and self._fails([]):
            fault["at"] = []
            self._run(fault)
            return Race(fault, "none was interrupted, but requests that were sent together arrived in another order")
        if lines and self._fails(lines):
            needed = self._fewest(lines)
            window = self._window(needed[0], lines) if len(needed) == 1 else []
            places = [switch.place for switch in (self._fails(needed) or failed).switches]
            places = list(dict.fromkeys(places))
            fault["at"] = self._fewest(places) if places and self._fails(places) else needed
        return Race(fault, _describe([switch for switch in self._run(fault).switches if switch.other], window))

    def _fails(self, at: Sequence[str]) -> Run | None:
        key = tuple(at)
        if key not in self._failures and len(self._failures) < MAX_SHRINKING_RUNS:
            tried = self._run({"schedule": self._schedule, "at": list(at)})
            self._failures[key] = None if tried.passed else tried
        return self._failures.get(key)

    def _fewest(self, places: list[str]) -> list[str]:
        """Delta debugging: removes ever smaller groups of places, as long as the check still fails."""
        size = len(places)
        while size > 1:
            size = (size + 1) // 2
            start = 0
            while start < len(places):
                rest = places[:start] + places[start + size :]
                if rest and self._fails(rest):
                    places = rest
                else:
                    start += size
        return places

    def _window(self, line: str, lines: list[str]) -> list[str]:
        """The lines around this one, in the order of their execution, at each of which a switch is enough."""
        first = last = lines.index(line)
        while first > 0 and self._fails([lines[first - 1]]):
            first -= 1
        while last + 1 < len(lines) and self._fails([lines[last + 1]]):
            last += 1
        return lines[first : last + 1]


def _describe(switches: list[Switch], window: list[str]) -> str:
    if not switches:
        return "the check fails when a thread is delayed for a few milliseconds"
    process = switches[0].process
    if len(window) > 1:
        other = switches[0].other
        meanwhile = "the same lines" if other in window else other
        return f"in {process}, one thread was interrupted between {window[0]} and {window[-1]}, while another ran {meanwhile}"
    pairs = list(dict.fromkeys((switch.line, switch.other) for switch in switches))
    told = [
        f"interrupted at {line}, while another ran {'the same line' if other == line else other}"
        for line, other in pairs[:3]
    ]
    more = f"; and at {len(pairs) - 3} more lines" if len(pairs) > 3 else ""
    return f"in {process}, one thread was " + "; then one was ".join(told) + more
