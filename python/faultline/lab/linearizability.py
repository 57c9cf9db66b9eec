"""Looks for an order of overlapping requests that a model accepts (Wing and Gong, 1993).

Trying every order takes exponential time, so the search leaves out orders that cannot end differently (SPEC G86):

- Requests that use different parts of the state commute, so only one of their orders is tried. This splits the history
  by resource, even if a later request reads them all (persistent sets: Godefroid, 1996).
- Of requests that do the same to every state, the first to end will do.

The model is a black box, so both facts are assumed from what it has done so far. A pass that finds no order proves that
there is none only if it has contradicted no assumption. Otherwise the search starts again with what it has learnt.
"""

import heapq
import itertools
import math
import pickle
from collections import defaultdict
from collections.abc import Callable, Iterator
from typing import Any

from .draw import READS
from .transitions import Model, Transitions, run_model, without_explanations

# Visiting a node, or comparing two footprints, costs this share of a step.
NODE_COST = 0.05
COMPARISON_COST = 0.01
STEPS_A_QUESTION = 100
# An order that has got past the furthest dead end is probably right so far, which outweighs this many deviations.
BREAKTHROUGH = 3
# A detour only reveals footprints, so it waits until nothing else is left.
DETOUR = 1_000_000

# The places of the requests that are not yet in the order, as bits, and the number of the state.
type Node = tuple[int, int]


class GaveUp(Exception):
    """Raised if the search has taken all its steps without an answer."""


def check(model: Model, state: object, history: list[Any], may_go_on: Callable[[float], bool]) -> None:
    """See History.assert_consistent. Raises the model's objection to the order that got furthest, or GaveUp.

    A long search asks `may_go_on` now and then, with the number of steps that it has taken.
    """
    __tracebackhide__ = True
    requests = [one for one in history if not (one.is_uncertain and one.method in READS)]
    requests.sort(key=lambda one: (_end_of(one), one.seq))
    likeliest = pickle.loads(pickle.dumps(state))
    if not any(run_model(model, likeliest, one) for one in requests if not one.is_uncertain):
        return
    search = _Search(model, state, requests, may_go_on)
    with without_explanations():
        if search.has_order():
            return
    raise search.find_objection()


def _end_of(request: Any) -> float:
    """An uncertain write may take effect at any later time, or never."""
    return math.inf if request.is_uncertain else request.ended


def _places_in(bits: int) -> Iterator[int]:
    while bits:
        yield (bits & -bits).bit_length() - 1
        bits &= bits - 1


class _Queue:
    """Yields nodes with their deviations from the likeliest order: the fewest first, and of those the latest."""

    def __init__(self) -> None:
        self._heap: list[tuple[int, int, Iterator[Node]]] = []
        self._countdown = itertools.count(step=-1)

    def add(self, deviations: int, nodes: Iterator[Node]) -> None:
        """Each of the nodes deviates once more than the one before it."""
        heapq.heappush(self._heap, (deviations, next(self._countdown), nodes))

    def __iter__(self) -> Iterator[tuple[int, Node]]:
        while self._heap:
            deviations, _, nodes = heapq.heappop(self._heap)
            if node := next(nodes, None):
                self.add(deviations + 1, nodes)
                yield deviations, node


class _Search:
    """`requests` are sorted by their ends, so the lowest place that is left is the most urgent."""

    def __init__(self, model: Model, state: object, requests: list[Any], may_go_on: Callable[[float], bool]) -> None:
        self._requests, self._may_go_on = requests, may_go_on
        self._steps = 0.0
        self._transitions = Transitions(model, state, requests, self._spend)
        self._certain = sum(1 << place for place, one in enumerate(requests) if not one.is_uncertain)
        self._overlapping: dict[int, int] = {}
        self._tried_in: defaultdict[int, set[int]] = defaultdict(set)
        # Pairs of requests that this pass takes to do the same, and pairs that are known not to.
        self._alike: set[tuple[int, int]] = set()
        self._unlike: set[tuple[int, int]] = set()
        # Of the furthest objection: how many certain requests were left, the request and the state.
        self._furthest = (len(requests) + 1, 0, 0)

    def has_order(self) -> bool:
        while True:
            revision = self._transitions.revision
            if self._explore():
                return True
            if self._confirm_alike() and self._transitions.revision == revision:
                return False

    def find_objection(self) -> Exception:
        __tracebackhide__ = True
        _, place, state = self._furthest
        error = self._transitions.objection_to(place, state)
        assert error, "the model must depend only on its state and the request"
        return error

    def _spend(self, steps: float) -> None:
        before, self._steps = self._steps, self._steps + steps
        if self._steps // STEPS_A_QUESTION > before // STEPS_A_QUESTION and not self._may_go_on(self._steps):
            raise GaveUp

    def _explore(self) -> bool:
        """Most orders follow the responses, so those that deviate least come first (Harvey and Ginsberg, 1995)."""
        self._alike.clear()
        seen: set[Node] = set()
        queue, stuck_at, is_stuck = _Queue(), 0, False
        queue.add(0, iter([((1 << len(self._requests)) - 1, 0)]))
        for deviations, node in queue:
            if node[0] & self._certain == 0:
                return True
            if node in seen:
                continue
            seen.add(node)
            self._spend(NODE_COST)
            urgent = next(_places_in(node[0]))
            if is_stuck and urgent > stuck_at:
                deviations, is_stuck = deviations - BREAKTHROUGH, False
            groups = self._group_candidates(node)
            successors = self._try_each(node, next(groups))
            if first := next(successors, None):
                queue.add(deviations, itertools.chain([first], successors))
            else:
                queue.add(deviations + DETOUR, self._detour(node, groups))
                if urgent >= stuck_at:
                    stuck_at, is_stuck = urgent, True
        return False

    def _detour(self, node: Node, groups: Iterator[list[int]]) -> Iterator[Node]:
        """Goes on with another group, one of whose requests may yet turn out to help the one that is stuck."""
        for group in groups:
            if successors := list(self._try_each(node, group)):
                yield from successors
                return

    def _group_candidates(self, node: Node) -> Iterator[list[int]]:
        """Splits the requests that may come next into groups that commute with each other, the most urgent first."""
        left, state = node
        rest = list(_places_in(left & self._overlapping_with(next(_places_in(left)))))
        for place in rest:
            if place not in self._transitions.footprints:
                self._transitions.after(place, state)
        while rest:
            group = [rest.pop(0)]
            for member in group:
                self._spend(len(rest) * COMPARISON_COST)
                joining = [place for place in rest if not self._transitions.commute(member, place)]
                group += joining
                rest = [place for place in rest if place not in joining] if joining else rest
            yield sorted(group)

    def _overlapping_with(self, urgent: int) -> int:
        """Returns the requests that were sent before this one ended, as bits."""
        if urgent not in self._overlapping:
            end = self._requests[urgent].ended
            places = {urgent, *(place for place, one in enumerate(self._requests) if one.sent < end)}
            self._overlapping[urgent] = sum(1 << place for place in places)
        return self._overlapping[urgent]

    def _try_each(self, node: Node, group: list[int]) -> Iterator[Node]:
        left, state = node
        # A read that fits here and changes nothing gains nothing from waiting.
        for place in filter(self._transitions.is_read, group):
            if self._try(place, node) == state:
                yield left ^ 1 << place, state
                return
        leading_to: defaultdict[int, list[int]] = defaultdict(list)
        for place in group:
            after = self._try(place, node)
            if after is None or (after == state and self._requests[place].is_uncertain):
                continue
            twin = next((other for other in leading_to[after] if (other, place) not in self._unlike), None)
            if twin is None:
                leading_to[after].append(place)
                yield left ^ 1 << place, after
            else:
                self._alike.add((twin, place))

    def _try(self, place: int, node: Node) -> int | None:
        left, state = node
        self._tried_in[place].add(state)
        after = self._transitions.after(place, state)
        if after is None and not self._requests[place].is_uncertain:
            self._furthest = min(self._furthest, ((left & self._certain).bit_count(), place, state))
        return after

    def _confirm_alike(self) -> bool:
        """Whether each request that stood in for another would have done the same wherever the other was tried."""
        transitions, known = self._transitions, len(self._unlike)
        for twin, place in sorted(self._alike):
            states = sorted(self._tried_in[place])
            self._spend(len(states) * COMPARISON_COST)
            if any(transitions.after(twin, state) != transitions.after(place, state) for state in states):
                self._unlike.add((twin, place))
            else:
                transitions.extend_footprint(place, transitions.footprints[twin])
        return len(self._unlike) == known
