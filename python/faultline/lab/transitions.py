"""Runs a model on single requests for the search in linearizability.py, and learns which requests commute."""

import hashlib
import pickle
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from .draw import READS
from .failure_message import is_mistake
from .footprints import SCALARS, Footprint, Path, noticing_sorts, watch

type Model = Callable[[Any, Any], None]

# Copying this many bytes of a state takes about as long as the rest of a transition.
BYTES_A_STEP = 400


class Transitions:
    """Requests are known by their places in `requests`, and states by numbers. The first state is 0.

    `spend` gets the cost of each transition that is not known yet, in steps.
    """

    def __init__(self, model: Model, state: object, requests: list[Any], spend: Callable[[float], None]) -> None:
        self._model, self._requests, self._spend = model, requests, spend
        self._numbers: dict[bytes, int] = {}
        self._states: list[bytes] = []
        self._with_shared_parts: set[int] = set()
        self._known: dict[tuple[int, int], int | None] = {}
        self._ordered: set[Path] = set()
        self.footprints: dict[int, Footprint] = {}
        # Rises whenever a footprint grows, which may undo what was concluded from the footprints.
        self.revision = 0
        self._number_of(state)

    def after(self, place: int, state: int) -> int | None:
        """Returns the state after a request, or None if the model objects to it."""
        if (place, state) not in self._known:
            self._spend(1 + len(self._states[state]) / BYTES_A_STEP)
            changed = self._load(state)
            error = run_model(self._model, changed, self._requests[place])
            result = self._known[place, state] = None if error else self._number_of(changed)
            self.extend_footprint(place, self._trace(place, state, result, error))
        return self._known[place, state]

    def objection_to(self, place: int, state: int) -> Exception | None:
        __tracebackhide__ = True
        return run_model(self._model, self._load(state), self._requests[place])

    def is_read(self, place: int) -> bool:
        return self._requests[place].method in READS

    def commute(self, one: int, other: int) -> bool:
        return self.footprints[one].commutes_with(self.footprints[other], self._ordered)

    def extend_footprint(self, place: int, more: Footprint) -> None:
        self.revision += self.footprints.setdefault(place, Footprint()).absorb(more)
        self._ordered |= more.ordered

    def _trace(self, place: int, state: int, result: int | None, error: Exception | None) -> Footprint:
        """Runs the model again, on stand-ins. If they cannot tell what it does, it counts as doing anything."""
        footprint, changed = Footprint(), self._load(state)
        with noticing_sorts():
            traced = run_model(self._model, watch(changed, (), footprint), self._requests[place])
        is_faithful = repr(traced) == repr(error) and (error or self._numbers.get(_describe(changed)[0]) == result)
        if not is_faithful or {state, result} & self._with_shared_parts:
            footprint.expose(())
        return footprint

    def _load(self, state: int) -> Any:
        return pickle.loads(self._states[state])

    def _number_of(self, state: object) -> int:
        digest, has_shared_parts = _describe(state)
        if digest not in self._numbers:
            self._numbers[digest] = len(self._states)
            self._states.append(pickle.dumps(state))
        if has_shared_parts:
            self._with_shared_parts.add(self._numbers[digest])
        return self._numbers[digest]


def run_model(model: Model, state: object, request: object) -> Exception | None:
    """Returns the model's objection, if any. In an order that never happened, that need not be an AssertionError."""
    __tracebackhide__ = True
    try:
        model(state, request)
    except Exception as error:
        if is_mistake(error):
            raise
        return error
    return None


@contextmanager
def without_explanations() -> Iterator[None]:
    """pytest explains each failed assertion, which is slow, and reads the whole state to do so."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("_pytest.assertion.util._reprcompare", None)
        patch.setattr("_pytest.assertion.rewrite._saferepr", lambda _value: "")
        patch.setattr("_pytest.assertion.rewrite._should_repr_global_name", lambda _value: False)
        yield


def _describe(state: object) -> tuple[bytes, bool]:
    """Returns a digest that equal states share, and whether the state has one container in two places."""
    places: dict[int, int] = {}
    shared: list[int] = []

    def plain(value: Any) -> object:
        kind = type(value)
        if kind in SCALARS:
            return value
        if kind is tuple:
            return "tuple", [*map(plain, value)]
        if id(value) in places:
            shared.append(id(value))
            return "shared", places[id(value)]
        places[id(value)] = len(places)
        if kind is set:
            return "set", sorted(map(repr, value))
        if kind is dict:
            return {key: plain(item) for key, item in value.items()}
        return [*map(plain, value)] if kind is list else ("other", pickle.dumps(value))

    return hashlib.md5(repr(plain(state)).encode(), usedforsecurity=False).digest(), bool(shared)
