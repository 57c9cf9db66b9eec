"""Connects the search for races (races.py) with pytest, which runs a check and its fixtures anew for each schedule."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import pytest
from _pytest.runner import runtestprotocol

from .lab import Lab
from .races import Fault, Run, Switch, find_race
from .wire import LabEnded, ask

JITTER = {"type": "latency", "latency": 0.25, "jitter": 0.25, "direction": "upstream"}
NO_BISECTION = "this check fails only when threads switch, and its message already names the lines at which they must"
UNREPEATABLE = "the lines are unknown, because the check differs from run to run. It should take its data from `draw`"


@dataclass
class _Search:
    fault: Fault | None = None
    # A search for the point of no return is repeating the check, and expects one world each time.
    is_steered: bool = False
    has_run: bool = False


_SEARCH = pytest.StashKey[_Search]()
# Set if only the check's outcome matters.
IS_BRIEF = pytest.StashKey[bool]()


def prepare(item: pytest.Item, lab: Lab, is_steered: bool) -> None:
    """Injects the current schedule into a check's fresh world."""
    search = item.stash.get(_SEARCH, None)
    if search is None:
        return
    search.is_steered = is_steered
    if search.fault is not None:
        lab.arm("thread_switches", **search.fault)
        # Requests that are sent together would always arrive in the same order, and in one turn of the event loop.
        if (schedule := search.fault["schedule"]) % 2 == 1:
            ask("arm", id=f"arrivals-{schedule}", spec=JITTER, scope={"from": "client"})


def run(
    item: pytest.Item, nextitem: pytest.Item | None, schedules: int, new_result: Callable[[pytest.Item], dict[str, Any]]
) -> dict[str, Any]:
    """Returns the check's result. `new_result` returns the dict that the plugin fills in during the next run."""
    search = item.stash.setdefault(_SEARCH, _Search())
    result: dict[str, Any] = {}
    reports: list[pytest.TestReport] = []
    failures: list[tuple[dict[str, Any], list[pytest.TestReport]]] = []

    def run_with(fault: Fault | None) -> Run:
        nonlocal result, reports
        if fault is not None and search.is_steered:
            return Run(passed=True, switches=[])
        search.fault, result = fault, new_result(item)
        reports = runtestprotocol(item, log=False, nextitem=nextitem)
        if result["outcome"] != "passed" and not failures:
            failures.append((result, reports))
        return Run(result["outcome"] == "passed", [] if fault is None else _switches())

    race = find_race(run_with, schedules, shrinks=not item.stash.get(IS_BRIEF, False))
    if failures and result["outcome"] == "passed":
        [(result, reports)] = failures
        # The responses that it has looked at are those of a world that is gone.
        result.update(message=f"{result['message'].rstrip('.')}. Threads: {UNREPEATABLE}", looked_at=[])
    elif race is not None and result["outcome"] == "failed":
        result["message"] = f"{result['message'].rstrip('.')}. Threads: {race.words}"
        if race.fault.get("at") != []:
            result["hint"] = f"{result['hint']} {_how_to_provoke(race.fault)}".lstrip()
    if search.is_steered and not search.has_run and result["outcome"] == "passed":
        result.update(outcome="error", message=NO_BISECTION)
    search.has_run = True
    for report in reports:
        item.ihook.pytest_runtest_logreport(report=report)
    return result


def _switches() -> list[Switch]:
    try:
        events = ask("events", kind="thread.switch", since=0)["events"]
    except LabEnded:
        return []
    return [Switch(one["process"], f"{one['file']}:{one['line']}", one["visit"], one["other"]) for one in events]


def _how_to_provoke(fault: Fault) -> str:
    lines = ", ".join(dict.fromkeys(place.partition("#")[0] for place in fault.get("at", [])))
    where = f" only at `{lines}`" if lines else ""
    return f"To see the race in your own lab, inject the fault Thread switches{where}, and send such requests at once."
