"""Plays a lesson's generated traffic as a shift: customers come, a trigger strikes, and the promises are judged (SPEC IN2).

src/checks/incident/shift.ts puts this folder among the lesson's checks, with `trigger.json`, which is null for a calm
shift. The check fails with its report, because only the log of a failed check is kept.
"""

import copy
import itertools
import json
from collections.abc import Generator, Sequence
from pathlib import Path
from typing import Any

import pytest
from faultline.lab.failure_message import is_mistake, one_line
from faultline.lab.history import Exchange, History
from faultline.lab.playback import Client, Playback
from faultline.lab.scenarios import Recover, Route, Scenario, Send, Wait
from faultline.lab.traffic import Traffic
from faultline.lab.wire import LabEnded

from .triggers import Trigger, injection_of

Report = dict[str, Any]

# Customers. Most come before the trigger, so that it does not hurt them.
BEFORE = 20
AFTER = 6
CROWD = 12
RIVALS = 6
# Seconds between two customers, and before the promises are judged.
GAP = 0.2
SETTLING = 5


@pytest.hookimpl(wrapper=True, specname="pytest_runtest_call")
def pytest_runtest_call_as_a_shift(item: pytest.Function) -> Generator[None]:
    traffic = item.funcargs["_generated"]
    assert isinstance(traffic, Traffic)

    def run(rounds: int = 0, recovery: float = 0, timeout: float = 10, **_options: bool) -> None:
        trigger = json.loads(Path(__file__).with_name("trigger.json").read_text("utf-8"))
        pytest.fail(json.dumps(Shift(traffic, recovery, timeout).play(trigger)), pytrace=False)

    traffic.run = run  # type: ignore[method-assign, assignment]
    return (yield)


class Shift:
    def __init__(self, traffic: Traffic, recovery: float, timeout: float) -> None:
        self._traffic, self._lab, self._recovery = traffic, traffic._lab, recovery
        self._client = Client(traffic._setup, traffic._probes, timeout)
        self._numbers = itertools.count(1)
        self._times: list[int] = []

    def play(self, trigger: Trigger | None) -> Report:
        self._lab._ask("open", seed=self._lab.seed)
        report: Report = {"problem": "", "broken": [], "words": "", "scarce": [], "faults": len(self._traffic._faults)}
        try:
            report["words"], before, during = self._plan(trigger)
            playback = Playback(self._lab, self._client)
            after: Scenario = [Wait(self._recovery), self._customers(self._traffic._routes, AFTER), Wait(SETTLING)]
            for part in (before, during, after):
                self._times.append(self._lab._now)
                playback.play(part, None)
            self._times.append(self._lab._now)
            report["scarce"] = [] if trigger else self._find_scarce(playback)
            report["broken"] = self._judge()
        except (Exception, LabEnded) as error:
            report["problem"] = one_line(str(error)) or type(error).__name__
        return report | {"times": self._times}

    def _customers(self, routes: Sequence[Route], count: int = 0, gap: float = GAP) -> Send:
        """The routes take turns. By default, each has one."""
        turns = itertools.islice(itertools.cycle(routes), count or len(routes))
        return Send(tuple((route, next(self._numbers)) for route in turns), gap)

    def _plan(self, trigger: Trigger | None) -> tuple[str, Scenario, Scenario]:
        """Returns the trigger in words, and what happens before it and during it."""
        routes = self._traffic._routes
        # What a crowd wants must not be gone when it comes.
        wanted = [routes[place] for place in (trigger or {}).get("routes", [])]
        others = [route for route in routes if route not in wanted] or routes
        before: Scenario = [self._customers(others, BEFORE)]
        if trigger is None:
            return "", before, [self._customers(routes)]
        if trigger.get("kind") == "crowd":
            # The first wave fills the pools: a request that has to connect to the database comes too late for a race.
            waves = [self._customers(others, CROWD, gap=0), *(self._customers([one], RIVALS, gap=0) for one in wanted)]
            return (
                "crowds of customers came at the same moment",
                before,
                [step for one in waves for step in (one, Wait(1))],
            )
        if trigger.get("kind") == "resend":
            twins: Scenario = [Send((turn, turn), 0) for turn in self._customers(routes).turns]
            return "impatient customers sent their requests twice", before, twins
        fault = injection_of(trigger, self._lab, self._traffic._faults)
        stream = self._customers(fault.routes or routes)._replace(waits=False)
        return (
            fault.words,
            before,
            [*([stream, fault] if fault.interrupts else [fault, stream]), Wait(fault.lasts), Recover()],
        )

    def _find_scarce(self, playback: Playback) -> list[int]:
        """Returns the places of the routes whose writes have succeeded. If some have also run out, only those."""
        writes = [one for one in History(self._lab).requests() if one.method != "GET"]

        def responses_to(route: Route) -> list[Exchange]:
            made = [(*one, None)[:3] for (maker, _), one in playback.requests.items() if maker is route and one]
            return [one for one in writes if (one.method, one.url, one.request_json) in made]

        responses = dict(enumerate(map(responses_to, self._traffic._routes)))
        served = [place for place, own in responses.items() if any(one.ok for one in own)]
        return [place for place in served if any(one.status == 409 for one in responses[place])] or served

    def _judge(self) -> list[dict[str, str]]:
        """Returns every broken promise. Once one is broken, the time that it has had counts for the others too."""
        lab, broken = self._lab, []
        promises, closed = lab._promises, lab.now
        try:
            for promise in map(copy.copy, sorted(promises, key=lambda one: one.within is not None)):
                if broken and promise.within:
                    promise.within = max(0, closed + promise.within - lab.now)
                lab._promises = [promise]
                try:
                    lab._watch()
                except Exception as error:
                    if is_mistake(error):
                        raise
                    broken.append({"title": promise.title, "message": one_line(str(error).partition("\nassert ")[0])})
        finally:
            lab._promises = promises
        return broken
