"""Finds the functions that are marked `promise`, and watches them in a check's worlds (SPEC G50)."""

import inspect
import math
import re
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from _pytest.pathlib import import_path

from .failure_message import is_mistake
from .hints import Hints
from .history import History, Lookups
from .lab import Lab
from .playback import Client, Playback
from .scenarios import Route, Scenario
from .traffic_notes import note_empty_lookups
from .wire import LabError

MARKED = re.compile(r"^@pytest\.mark\.promise\b", re.MULTILINE)
FIRST_PAUSE = 0.2


class Promise:
    """A property of every world. With `within`, it may use the lab, and has that long to come true."""

    def __init__(self, function: Callable[..., None], place: str, checks: set[str]) -> None:
        marks = {mark.name: mark for mark in function.pytestmark}  # pyright: ignore[reportFunctionMemberAccess]
        options = dict(marks["promise"].kwargs)
        self.function = function
        self.title = (function.__doc__ or function.__name__).strip().splitlines()[0]
        self.hint: str = marks["hint"].args[0] if "hint" in marks else ""
        self.within: float | None = options.pop("within", None)
        self.except_in: list[str] = options.pop("except_in", [])
        wanted = ["history"] if self.within is None else ["history", "lab"]
        if options or marks["promise"].args or not isinstance(self.within, int | float | None):
            problem = "takes only within=SECONDS and except_in=[CHECKS]"
        elif not isinstance(self.except_in, list | tuple):
            problem = 'needs a list for except_in, such as ["test_outage"]'
        elif unknown := [name for name in self.except_in if name not in checks]:
            problem = f"names {unknown[0]} in except_in, but there is no such check"
        elif others := sorted(marks.keys() - {"promise", "hint"}):
            problem = f"cannot be combined with `{others[0]}`: a broken promise fails the check in which it happens"
        elif inspect.iscoroutinefunction(function):
            problem = "needs a plain `def`, without `async`"
        elif list(inspect.signature(function).parameters) != wanted:
            problem = f"needs `def {function.__name__}({', '.join(wanted)})`. Only a promise with within= gets the lab"
        else:
            return
        raise pytest.UsageError(f"{place}:{function.__code__.co_firstlineno}: @pytest.mark.promise {problem}")


def find(folder: Path, root: Path) -> list[Promise]:
    """Returns the promises of one folder's files, whether or not pytest has collected them."""
    sources = {path: path.read_text("utf-8", "replace") for path in sorted(folder.glob("*.py"))}
    checks = {name for text in sources.values() for name in re.findall(r"def (test\w*)", text)}
    promises = []
    for path in (path for path, text in sources.items() if MARKED.search(text)):
        module = import_path(path, root=root, consider_namespace_packages=False)
        for name, function in vars(module).items():
            if inspect.isfunction(function) and function.__module__ == module.__name__:
                place = path.relative_to(root).as_posix()
                if problem := _why_unwatched(function, path, sources):
                    raise pytest.UsageError(f"{place}:{function.__code__.co_firstlineno}: {name} {problem}")
                if _is_marked(function) and not name.startswith("test"):
                    promises.append(Promise(function, place, checks))
    return promises


def _is_marked(function: Callable[..., None]) -> bool:
    return any(mark.name == "promise" for mark in getattr(function, "pytestmark", []))


def _why_unwatched(function: Callable[..., None], path: Path, sources: dict[Path, str]) -> str:
    """Says why a function that looks like a promise would never be called."""
    name = function.__name__
    if function.__code__.co_varnames[: function.__code__.co_argcount][:1] != ("history",):
        return ""
    if name.startswith("test"):
        return "is a promise, so its name must not begin with `test`" if _is_marked(function) else ""
    if sources[path].count(f"\ndef {name}(") > 1:
        return "is defined twice, so the first is never watched. Rename one"
    if not _is_marked(function) and sum(text.count(name) for text in sources.values()) == 1:
        return "takes `history`, but nothing calls it. Mark it with @pytest.mark.promise"
    return ""


class Outcome(NamedTuple):
    """How a scenario went. `requests`: what each route made for each of its turns."""

    error: Exception | None
    broken: Promise | None
    requests: dict[tuple[Route, int], Any]

    def fails_like(self, other: Outcome) -> bool:
        return type(self.error) is type(other.error) and self.broken is other.broken


class WatchedLab(Lab):
    """A lab whose worlds have to keep promises."""

    _happened: str | None

    def __init__(self, seed: int, now: int, promises: list[Promise]) -> None:
        super().__init__(seed, now)
        self._promises = promises
        self._broken: Promise | None = None
        self._lookups: Lookups = {}

    def every_order(self, *requests: Any, **options: Any) -> Iterator[Any]:  # pyright: ignore[reportIncompatibleMethodOverride]
        return self._watch_each(super().every_order(*requests, **options))

    def random_faults(self, *arguments: Any, **options: Any) -> Iterator[Any]:  # pyright: ignore[reportIncompatibleMethodOverride]
        return self._watch_each(super().random_faults(*arguments, **options))

    def experiment(self, file: str, on: str | None = None) -> Any:
        __tracebackhide__ = True
        if on is not None:
            # From here on, the services are not the learner's.
            self._promises = []
        return super().experiment(file, on)

    @property
    def _has_promises(self) -> bool:
        return bool(self._promises)

    def _play(self, scenario: Scenario, client: Client) -> Outcome:
        """Plays a scenario in a fresh world, and stays in that world. Only a mistake in the check is raised."""
        __tracebackhide__ = True
        self._ask("open", seed=self.seed)
        self._broken = self._happened = None
        self._hints = Hints()
        playback = Playback(self, client)
        has_eventual = any(promise.within is not None for promise in self._promises)
        try:
            playback.play(scenario, partial(self._watch, eventual_only=True) if has_eventual else None)
            self._watch()
        except Exception as error:
            if is_mistake(error):
                raise
            return Outcome(error, self._broken, playback.requests)
        finally:
            self._happened = f"What happened: {playback.story}" if playback.story else None
        return Outcome(None, None, playback.requests)

    def _note_empty_lookups(self) -> None:
        note_empty_lookups(self._lookups)

    def _stop_watching(self) -> None:
        """After the last scenario, whatever else fails in the check has nothing to do with the traffic."""
        self._happened, self._promises = None, []

    def _watch_each(self, worlds: Iterator[Any]) -> Iterator[Any]:
        __tracebackhide__ = True
        for world in worlds:
            yield world
            self._watch()

    def _watch(self, eventual_only: bool = False) -> None:
        """Fails if the present world has broken a promise."""
        __tracebackhide__ = True
        history = History(self, self._lookups)
        watched = [one for one in self._promises if one.within is not None or not eventual_only]
        for promise in sorted(watched, key=lambda one: one.within is not None):
            self._broken, hints, self._hints = promise, self._hints, Hints(promise.hint)
            if promise.within is None:
                _expect_none(promise, promise.function(history))
            # Nothing has to come true while a fault is active or a service is stopped.
            elif all(fault.end < math.inf for fault in history.faults):
                self._await(promise, self.now + promise.within)
            self._broken, self._hints = None, hints

    def _await(self, promise: Promise, deadline: float) -> None:
        __tracebackhide__ = True
        pause = FIRST_PAUSE
        while True:
            is_last = deadline - self.now < 1e-6
            self._hints = Hints(promise.hint)
            try:
                return _expect_none(promise, promise.function(History(self, self._lookups), self))
            except AssertionError:
                if is_last:
                    raise
            self.sleep(max(0, min(pause, deadline - self.now)))
            pause *= 2


def _expect_none(promise: Promise, result: object) -> None:
    if result is not None:
        raise LabError(f"the promise {promise.function.__name__} returned {result!r}; use `assert` instead")
