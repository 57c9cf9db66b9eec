"""The `traffic` fixture: an author names the routes, limits and faults, and the lab combines them (SPEC G51)."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from . import failure_points, failures
from .draw import Draw
from .history import History
from .lab import Lab
from .playback import Client, Probe
from .promises import Outcome, WatchedLab
from .scenarios import Injection, Planner, Route, Scenario, Send, Wait, shrink
from .traffic_notes import note_lost_requests
from .variations import KINDS, Samples
from .wire import LabError, ask

NO_BISECTION = "this check generates its traffic, and has already shrunk it to the steps in its message"
READY_WITHIN = 60


class Traffic:
    """Describe the traffic, and then call `run`. Where a method takes routes, the default is all of them."""

    def __init__(self, lab: WatchedLab) -> None:
        self._lab = lab
        self._setup: Callable[[Lab], Any] = lambda _lab: None
        self._routes: list[Route] = []
        self._probes: list[Probe] = []
        self._crowds: list[tuple[int, Sequence[Route]]] = []
        self._fault_crowds: list[tuple[int, Sequence[Route]]] = []
        self._limits: list[tuple[int, Sequence[Route]]] = []
        self._windows: list[float] = []
        self._faults: list[Injection] = []
        self._fallible: list[tuple[str, Sequence[str], failure_points.Functions, float, Sequence[Route]]] = []
        self._volumes: list[tuple[int, Sequence[Route]]] = []
        self._edges: list[tuple[Route, str, Sequence[str]]] = []
        self._sent: dict[tuple[Route, int], Any] = {}
        # False again if something is described after `run`.
        self._has_run = False

    def __repr__(self) -> str:
        return "<traffic>"

    def setup(self, prepare: Callable[[Lab], Any]) -> None:
        """Calls `prepare(lab)` at the start of each world. Routes get its result as `turn.given`."""
        self._setup = prepare

    def route(
        self, method: str | Route, url: str = "", json: object = None, headers: dict[str, str] | None = None
    ) -> Route:
        """Adds a request, or a function that makes one for each `turn`. List writes before the reads that show them."""
        __tracebackhide__ = True
        if not callable(method) and not url:
            raise LabError('traffic.route(): give a method and a URL, as in route("GET", url), or a function')
        self._add(self._routes, method if callable(method) else lambda _turn: (method, url, json, headers))
        return self._routes[-1]

    def probe(self, url: str, every: float = 0.5, headers: dict[str, str] | None = None) -> None:
        """Sends a GET at a steady rate, whatever else is happening."""
        self._add(self._probes, Probe(url, headers, _positive("probe", every)))

    def crowd(self, size: int, routes: Sequence[Route] = (), *, during_faults: bool = False) -> None:
        """Sends this many requests at once to each route. Choose more than a pool or a queue holds."""
        crowds = self._fault_crowds if during_faults else self._crowds
        self._add(crowds, (int(_positive("crowd", size)), _listed(routes)))

    def limit(self, count: int, routes: Sequence[Route] = ()) -> None:
        """Reaches and exceeds this number of requests, such as a page, a batch or a quota, also during each fault."""
        self._add(self._limits, (int(_positive("limit", count)), _listed(routes)))

    def find_limit(self, path: str, above: int = 10, most: int = 500) -> int:
        """Returns the largest limit in the learner's file or folder, such as a batch's size, or 0 if it has none."""
        __tracebackhide__ = True
        return max((limit for limit in ask("limits", path=path)["limits"] if above < limit <= most), default=0)

    def exceed(self, count: int, routes: Sequence[Route] = ()) -> None:
        """Sends one request more than this to each route, without faults. For 0, it sends none."""
        if count:
            self._add(self._volumes, (int(_positive("exceed", count)), _listed(routes)))

    def edges(self, route: Route, field: str, kinds: Sequence[str] = KINDS) -> None:
        """Gives a JSON field, a query parameter or a header of a route each edge value that fits its type."""
        __tracebackhide__ = True
        if not set(kinds) <= set(KINDS):
            raise LabError(f"traffic.edges(): `kinds` must be a list with some of {', '.join(KINDS)}, not {kinds!r}")
        self._add(self._edges, (_listed([route])[0], field, kinds))

    def window(self, seconds: float) -> None:
        """Sends requests shortly before and after this much time has passed, such as a cache's lifetime."""
        self._add(self._windows, _positive("window", seconds))

    def outage(
        self,
        service: str,
        to: str,
        ways: Sequence[failures.Way] = ("refused", "lost-response"),
        for_: float = 0,
        routes: Sequence[Route] = (),
    ) -> None:
        """Makes a dependency fail in each of the `ways` of `lab.every_failure`, and stay so `for_` more seconds."""
        for way in [ways] if isinstance(ways, str | int) else ways:

            def during(way: failures.Way = way) -> failures.Failure:
                is_http = way == "slow" and failures.dependencies_of(self._lab, service).get(to, False)
                return failures.Failure(self._lab, 0, service, to, way, is_http)

            words = f"{to} {failures.effect_of(way)[0].format(caller=service)}"
            self._add(self._faults, Injection(words, during, for_, _listed(routes)))

    def fault(self, words: str, type: str, *, for_: float = 0, routes: Sequence[Route] = (), **parameters: Any) -> None:
        """Injects a fault of `lab.fault`. `words` describe it in a failure: "the database slowed down"."""
        self._add(self._faults, Injection(words, lambda: self._lab.fault(type, **parameters), for_, _listed(routes)))

    def trouble(
        self, words: str, cause: Callable[[Lab], Iterator[None]], for_: float = 0, routes: Sequence[Route] = ()
    ) -> None:
        """Causes any other fault. `cause(lab)` begins it, yields, and ends it."""
        self._add(self._faults, Injection(words, lambda: contextmanager(cause)(self._lab), for_, _listed(routes)))

    def restart(self, *services: str, for_: float = 0, routes: Sequence[Route] = ()) -> None:
        """Crashes these services together while requests are under way, and restarts them."""

        @contextmanager
        def during() -> Iterator[None]:
            for service in services:
                self._lab.crash(service)
            yield
            for service in services:
                self._lab.restart(service)
            for service in services:
                self._lab.wait_ready(service, within=READY_WITHIN)

        self._add(self._faults, Injection(f"{' and '.join(services)} crashed", during, for_, _listed(routes), True))

    def failure_points(
        self,
        service: str,
        calls: Sequence[str] = ("sqlite", "file"),
        functions: failure_points.Functions | None = None,
        for_: float = 0.5,
        routes: Sequence[Route] = (),
    ) -> None:
        """Tries each of `lab.failure_points` that the routes reach, or that the service reaches within `for_` seconds."""
        self._add(self._fallible, (service, calls, functions or {}, for_, _listed(routes)))

    def run(
        self, rounds: int = 3, recovery: float = 0, timeout: float = 10, *, vary: bool = True, in_a_row: bool = False
    ) -> None:
        """Plays each scenario in a fresh world, and fails at the first that breaks a promise.

        `rounds`: how often each route occurs in the random sequence. `recovery`: the pause after a fault.
        `vary`: also read resources early, and edit single fields. `in_a_row`: also cause all faults in one world.
        """
        __tracebackhide__ = True
        if not self._routes or not self._lab._has_promises:
            raise LabError("traffic.run() needs a traffic.route(...), and a function marked @pytest.mark.promise")
        if (in_a_row or self._fault_crowds) and not self._faults:
            raise LabError("traffic: `in_a_row` and `during_faults` need a fault, such as traffic.outage(...)")
        client = Client(self._setup, self._probes, _positive("run", timeout))
        self._has_run = True
        mode = ask("generate")
        if mode["isSteered"]:
            raise LabError(NO_BISECTION)
        for place, planned in enumerate(self._scenarios(rounds, recovery, vary, in_a_row)):
            scenario = [step for step in planned if step not in (Wait(0), Send(()))]
            outcome = self._lab._play(scenario, client)
            self._sent = outcome.requests
            if place == 0 and mode["takesNotes"]:
                note_lost_requests(History(self._lab))
            if outcome.error:
                self._lab._note_empty_lookups()
                raise self._shrunk(scenario, client, outcome) if mode["shrinks"] else outcome.error
        self._lab._note_empty_lookups()
        self._lab._stop_watching()

    def _add[T](self, parts: list[T], part: T) -> None:
        parts.append(part)
        self._has_run = False

    def _scenarios(self, rounds: int, recovery: float, vary: bool, in_a_row: bool) -> Iterator[Scenario]:
        plan = Planner(self._routes, self._windows, Draw(self._lab.seed, "traffic"))
        yield plan.mixed(rounds)
        samples = Samples(self._sent)
        for count, routes in self._limits:
            yield plan.across_limit(count, routes)
        for size, routes in self._crowds:
            yield plan.crowds(size, routes)
        for fault in self._faults:
            yield plan.with_fault(fault, max((count for count, _ in self._limits), default=0), recovery)
        yield from self._failing_calls(plan, recovery)
        edges = [routes for edge in self._edges for routes in samples.edges(*edge)]
        if varied := [*(samples.life_cycles() if vary else ()), *edges]:
            yield [plan.tour(routes) for routes in varied if routes]
        for size, routes in self._fault_crowds:
            for fault in self._faults:
                yield plan.crowds_with_fault(fault, size, routes, recovery)
        if in_a_row:
            yield plan.in_a_row(self._faults, recovery)
        for count, routes in self._volumes:
            yield plan.volume(count, routes)

    def _failing_calls(self, plan: Planner, recovery: float) -> Iterator[Scenario]:
        for service, calls, functions, lasts, routes in self._fallible:
            survey, tour = failure_points.survey(self._lab, service, calls, functions), plan.tour(routes)
            yield [Injection(str(survey), lambda survey=survey: survey), tour, Wait(lasts)]
            points = failure_points.points_after_survey(self._lab, service, calls, functions, 0)
            unseen = [name for name in functions if all(point.call != name for point in points)]
            if unseen or not points:
                ask("note", text=f"the traffic reaches no call of {' or '.join(unseen or calls)} in {service}")
            for point in points:
                yield plan.with_brief_fault(Injection(str(point), lambda p=point: p, lasts, routes), tour, recovery)

    def _shrunk(self, scenario: Scenario, client: Client, failure: Outcome) -> Exception:
        """Returns the error of the smallest scenario that fails in the same way, and leaves the lab in its world."""
        __tracebackhide__ = True
        latest = failure.error

        def fails(candidate: Scenario) -> bool:
            nonlocal latest
            outcome = self._lab._play(candidate, client)
            latest = outcome.error if outcome.fails_like(failure) else None
            return latest is not None

        smallest = shrink(scenario, fails)
        error = latest or self._lab._play(smallest, client).error
        return error or LabError("the traffic does not repeat: take its data from `turn`")


def _positive(method: str, number: float) -> float:
    __tracebackhide__ = True
    if not isinstance(number, int | float) or number <= 0:
        raise LabError(f"traffic.{method}(): {number!r} must be a number above 0")
    return number


def _listed(routes: Sequence[Route]) -> Sequence[Route]:
    __tracebackhide__ = True
    if not isinstance(routes, list | tuple) or not all(map(callable, routes)):
        raise LabError(f"traffic: `routes` must be a list of what traffic.route() has returned, not {routes!r}")
    return routes
