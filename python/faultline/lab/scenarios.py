"""Plans generated traffic as lists of steps, and shrinks a list that breaks a promise (SPEC G51)."""

import itertools
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager
from typing import Any, NamedTuple

from .draw import Draw

# Seconds between the requests of a stream: slow calls overlap, but they end one by one.
STREAM_GAP = 0.05
# Learners wait for the shrinking, so it ends after this many runs, or once they have sent this many requests.
MAX_SHRINK_RUNS = 16
MAX_SHRINK_REQUESTS = 300

type Route = Callable[[Any], tuple[Any, ...] | None]


class Send(NamedTuple):
    """`turns`: routes with numbers, of which equal pairs are retries. `gap`: None waits for each response."""

    turns: tuple[tuple[Route, int], ...]
    gap: float | None = None
    waits: bool = True


class Wait(NamedTuple):
    seconds: float


class Injection(NamedTuple):
    """A fault that is active from this step until `Recover`, and for at least `lasts` seconds."""

    words: str
    during: Callable[[], AbstractContextManager[Any]]
    lasts: float = 0
    routes: Sequence[Route] = ()
    # It ends a process, so it should meet requests that are under way.
    interrupts: bool = False


class Recover:
    """Clears the fault."""


class Examine:
    """Awaits the eventual promises before a retry can make up for something that was accepted and then lost."""


type Scenario = list[Send | Wait | Injection | Recover | Examine]


class Planner:
    """Plans the scenarios for a lesson's routes and limits. Each begins in a fresh world."""

    def __init__(self, routes: Sequence[Route], windows: Sequence[float], draw: Draw) -> None:
        self._routes, self._windows, self._draw = routes, sorted(windows), draw
        self._numbers = itertools.count(1)

    def _send(self, routes: Sequence[Route], gap: float | None = None) -> Send:
        return Send(tuple((route, next(self._numbers)) for route in routes), gap)

    def tour(self, routes: Sequence[Route] = ()) -> Send:
        return self._send(routes or self._routes)

    def _across_windows(self, routes: Sequence[Route] = ()) -> Scenario:
        """Visits each route shortly before and after each window ends."""
        moments = sorted(window + side * min(0.3, window / 10) for window in self._windows for side in (-1, 1))
        pauses = [later - earlier for earlier, later in itertools.pairwise([0, *moments])]
        return [step for pause in pauses for step in (Wait(pause), self.tour(routes))]

    def mixed(self, rounds: int) -> Scenario:
        """All routes in a drawn order, then each twice at once, all at once, and a late retry of each."""
        first = self.tour()
        shuffled = self._send(self._draw.shuffled([*self._routes] * rounds))
        twins = [Send((turn, turn), 0) for turn in self.tour().turns]
        return [first, shuffled, *twins, self._send(self._routes, 0), *self._across_windows(), first]

    def crowds(self, size: int, routes: Sequence[Route]) -> Scenario:
        """A crowd for each route in turn. The first meets a service that has had no request yet."""
        return [*(self._send([route] * size, 0) for route in routes or self._routes), self.tour()]

    def across_limit(self, limit: int, routes: Sequence[Route]) -> Scenario:
        """Stops just below the limit, so that the tours reach it and then exceed it."""
        below = [self._send([route] * (limit - 1)) for route in routes or self._routes]
        return [*below, self.tour(), self.tour(), *self._across_windows(routes)]

    def with_fault(self, fault: Injection, limit: int, recovery: float) -> Scenario:
        """A stream that reaches the limit during the fault, and then again. Afterwards, some of its callers retry."""
        routes = fault.routes or self._routes
        before = self.tour(routes)
        stream = self._send(
            list(itertools.islice(itertools.cycle(routes), max(len(routes), 2 * limit + 1))), STREAM_GAP
        )
        during = [stream._replace(waits=False), fault] if fault.interrupts else [fault, stream]
        retries = Send(stream.turns[-len(routes) :])
        after = [*self._across_windows(routes), Wait(recovery), Examine(), retries, self.tour()]
        return [before, *during, Wait(fault.lasts), Recover(), *after]

    def crowds_with_fault(self, fault: Injection, size: int, routes: Sequence[Route], recovery: float) -> Scenario:
        """A pool stays full for long only if what it serves is slow."""
        *crowds, tour = self.crowds(size, routes)
        return [fault, *crowds, Recover(), Wait(recovery), tour]

    def in_a_row(self, faults: Sequence[Injection], recovery: float) -> Scenario:
        """Each fault meets what the earlier ones have left unfinished, because no caller retries. Crashes come last."""
        steps: Scenario = []
        for fault in sorted(faults, key=lambda one: one.interrupts):
            steps += [fault, self.tour(fault.routes), Recover(), Wait(recovery), self.tour(fault.routes)]
        return [*steps, self.tour()]

    def volume(self, count: int, routes: Sequence[Route]) -> Scenario:
        """Exceeds a limit between two tours, and then asks again for what came before it."""
        first = Send(tuple(zip(self._routes, itertools.count(1))))
        return [first, *(self._send([route] * (count + 1)) for route in routes or self._routes), self.tour(), first]

    def with_brief_fault(self, fault: Injection, tour: Send, recovery: float) -> Scenario:
        """For a failure point, of which there are many. `tour`: the requests with which it was found."""
        return [
            fault,
            tour,
            Wait(fault.lasts),
            Recover(),
            Wait(recovery),
            Examine(),
            tour,
            self.tour(fault.routes),
        ]


def shrink(scenario: Scenario, fails: Callable[[Scenario], bool]) -> Scenario:
    """Returns a smaller scenario that still fails. It leaves out steps, the last first, and then requests."""
    runs = requests = 0

    def adopt(candidate: Scenario) -> bool:
        nonlocal scenario, runs, requests
        if runs >= MAX_SHRINK_RUNS or requests >= MAX_SHRINK_REQUESTS:
            return False
        runs += 1
        requests += sum(len(step.turns) for step in candidate if isinstance(step, Send))
        if is_failing := fails(candidate):
            scenario = candidate
        return is_failing

    while len(scenario) > 1 and adopt(scenario[: len(scenario) // 2]):
        pass
    is_calm = not any(isinstance(step, Injection) for step in scenario)
    while is_calm and len(scenario) > 2 and adopt(scenario[len(scenario) // 2 :]):
        pass
    for place in reversed(range(len(scenario))):
        if len(scenario) > 1 and not isinstance(scenario[place], Recover | Examine):
            adopt(scenario[:place] + scenario[place + 1 :])
    for place in range(len(scenario)):
        while any(adopt([*scenario[:place], part, *scenario[place + 1 :]]) for part in _parts(scenario[place])):
            pass
    return scenario


def _parts(step: object) -> Iterator[Send]:
    if isinstance(step, Send) and (count := len(step.turns)) > 1:
        for cut in dict.fromkeys((count // 2, max(1, count // 4))):
            yield step._replace(turns=step.turns[:-cut])
            yield step._replace(turns=step.turns[cut:])
