"""Plays one scenario of generated traffic in a fresh world, and tells what it did."""

import math
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from .draw import Draw
from .history import History
from .lab import Lab, _content
from .scenarios import Examine, Injection, Recover, Route, Scenario, Send, Wait
from .wire import LabError

MAX_NAMED_REQUESTS = 3
MAX_CLAUSES = 7
MAX_BODY = 60
# Long enough for a request to arrive, and too short for a service to finish one that calls another.
IN_FLIGHT = 0.002
# Publishing takes no time, so consumers get this long before the promises are examined.
CONSUMING = 0.5


class Turn(Draw):
    """What a route's function gets: the members of `draw`, and these.

    number  differs for each request of a scenario; use it for new IDs
    given   what the `setup` function returned in this world
    lab     for a route that publishes a message or takes several requests, and then returns None
    """

    def __init__(self, lab: Lab, number: int, given: Any) -> None:
        super().__init__(lab.seed, f"turn {number}")
        self.lab, self.number, self.given = lab, number, given

    @property
    def history(self) -> History:
        """What has happened so far, for example to find the ID of an earlier order."""
        return History(self.lab)

    def near(self, *limits: int) -> int:
        """Returns one of the limits, or a neighbour of it."""
        return self.choice(limits) + self.integer(-1, 1)


class Probe(NamedTuple):
    url: str
    headers: dict[str, str] | None
    every: float


class Client(NamedTuple):
    """What all scenarios of a check have in common. `timeout`: the seconds for which a request waits."""

    setup: Callable[[Lab], Any]
    probes: Sequence[Probe]
    timeout: float


class Playback:
    """Sends the steps' requests, and meanwhile those of the probes."""

    def __init__(self, lab: Lab, client: Client) -> None:
        self._lab, self._probes, self._timeout = lab, client.probes, client.timeout
        self._given = client.setup(lab)
        self._due = [lab.now + probe.every for probe in client.probes]
        self.requests: dict[tuple[Route, int], Any] = {}
        self._clauses: list[str] = []
        self._consumed_at = 0.0

    @property
    def story(self) -> str:
        clauses = self._clauses
        if len(clauses) > MAX_CLAUSES:
            clauses = [*clauses[: MAX_CLAUSES - 1], f"{len(clauses) - MAX_CLAUSES + 1} more steps followed"]
        return "; ".join(clauses)

    def play(self, scenario: Scenario, examine: Callable[[], None] | None) -> None:
        """`examine` awaits the eventual promises, if there are any."""
        __tracebackhide__ = True
        fault = None
        with ExitStack() as active:
            for step in scenario:
                match step:
                    case Send():
                        self._send(step)
                    case Wait(seconds):
                        self._clauses.append(f"{seconds:.4g} s passed")
                        self._wait(seconds)
                    case Injection():
                        fault = step
                        self._clauses.append(step.words)
                        active.enter_context(step.during())
                    case Recover() if fault is not None:
                        self._clauses.append("it was restarted" if fault.interrupts else "the fault was cleared")
                        active.close()
                    case Examine() if examine is not None:
                        self._settle()
                        examine()
        self._settle()

    def _settle(self) -> None:
        self._drain()
        self._wait(self._consumed_at - self._lab.now)

    def _send(self, step: Send) -> None:
        __tracebackhide__ = True
        names = []
        for place, (route, number) in enumerate(step.turns):
            if place > 0 and step.gap is None:
                self._drain()
            elif place > 0 and step.gap:
                self._wait(step.gap)
            began = self._lab.now
            request = self.requests.get((route, number)) or route(Turn(self._lab, number, self._given))
            self.requests[route, number] = request
            if request is not None:
                self._dispatch(request, is_awaited=True)
            elif self._lab.now == began:
                self._consumed_at = began + CONSUMING
            names.append(_name_of(route, request))
        self._clauses.append(_describe(names, step.gap))
        if step.gap == 0 and len(names) > 2:
            # A crowd may be gone before a probe is due.
            self._due = [min(due, self._lab.now + IN_FLIGHT) for due in self._due]
        if step.waits:
            self._drain()
        else:
            self._wait(IN_FLIGHT)

    def _dispatch(self, request: Any, is_awaited: bool) -> None:
        __tracebackhide__ = True
        if not isinstance(request, tuple) or not 2 <= len(request) <= 4:
            raise LabError(
                f'a route returned {request!r}; return a request such as ("POST", url, json, headers), or None'
            )
        method, url, body, headers = (*request, None, None)[:4]
        content = _content(None, body, headers) if isinstance(body, bytes) else _content(body, None, headers)
        self._lab._ask("dispatch", method=method, url=url, **content, timeout=self._timeout, isAwaited=is_awaited)

    def _probe(self) -> float:
        """Sends the probes that are due, and returns the seconds until the next."""
        now = self._lab.now
        for place, (url, headers, every) in enumerate(self._probes):
            if self._due[place] - now < 1e-6:
                self._dispatch(("GET", url, None, headers), is_awaited=False)
                self._due[place] = now + every
        return min(self._due, default=math.inf) - now

    def _wait(self, seconds: float) -> None:
        end = self._lab.now + seconds
        while (left := end - self._lab.now) > 1e-6:
            self._lab.sleep(min(left, self._probe()))

    def _drain(self) -> None:
        while not self._lab._ask("drain", within=min(self._timeout, self._probe()))["isDrained"]:
            pass


def _name_of(route: Route, request: tuple[Any, ...] | None) -> str:
    if request is None:
        return (route.__doc__ or route.__name__.replace("_", " ")).strip()
    url = urlsplit(request[1])
    name = f"{request[0]} {url.path}{url.query and '?'}{url.query}"
    body = request[2] if len(request) > 2 and not isinstance(request[2], bytes) else None
    text = str(_content(body, None, None)["body"])
    return f"{name} with {text}" if 0 < len(text) <= MAX_BODY else name


def _describe(names: list[str], gap: float | None) -> str:
    if len(names) == 1:
        return f"{names[0]} was sent"
    how = "in turn" if gap is None else "at once" if gap == 0 else f"{gap:g} s apart"
    if len(set(names)) == 1:
        return f"{names[0]} was sent {'twice' if len(names) == 2 else f'{len(names)} times'}{',' if gap else ''} {how}"
    if len(names) <= MAX_NAMED_REQUESTS:
        return f"{', '.join(names[:-1])} and {names[-1]} were sent {how}"
    return f"{len(names)} requests were sent {how}, ending with {names[-1]}"
