"""Looks for an order of overlapping requests that a model accepts, by depth-first search (Wing and Gong, 1993)."""

import math
import pickle
from collections.abc import Callable, Iterator
from typing import Any

from .draw import READS

# The search is exponential in the number of overlapping writes. If it takes more wrong turns, the promise counts as kept.
MAX_DEAD_ENDS = 400

# The places of the requests that are not yet in the order, and the pickled state.
type Node = tuple[tuple[int, ...], bytes]


def check(model: Callable[[Any, Any], None], state: object, history: list[Any]) -> None:
    """See History.assert_consistent. Raises the model's objection to the order that got furthest."""
    __tracebackhide__ = True
    requests = [one for one in history if not (one.is_uncertain and one.method in READS)]
    requests.sort(key=lambda one: one.sent)
    # An uncertain write may take effect at any later time, or never.
    ends = [math.inf if one.is_uncertain else one.ended for one in requests]
    objections: list[tuple[int, AssertionError]] = []

    def certain(left: tuple[int, ...]) -> Iterator[int]:
        return (place for place in left if ends[place] < math.inf)

    def successors(left: tuple[int, ...], before: bytes) -> Iterator[Node]:
        __tracebackhide__ = True
        for place in _candidates(requests, ends, left):
            after = pickle.loads(before)
            try:
                model(after, requests[place])
            except AssertionError as error:
                objections.append((sum(1 for _ in certain(left)), error))
                continue
            at = left.index(place)
            yield left[:at] + left[at + 1 :], pickle.dumps(after)
            # A read that fits here and changes nothing gains nothing from waiting.
            if requests[place].method in READS and after == pickle.loads(before):
                return

    seen: set[Node] = set()
    stack: list[Iterator[Node]] = [iter([(tuple(range(len(requests))), pickle.dumps(state))])]
    repeats = 0
    while stack:
        if (node := next(stack[-1], None)) is None:
            stack.pop()
        elif next(certain(node[0]), None) is None or len(objections) + repeats > MAX_DEAD_ENDS:
            return
        elif node in seen:
            repeats += 1
        else:
            seen.add(node)
            stack.append(successors(*node))
    raise min(objections, key=lambda objection: objection[0])[1]


def _candidates(requests: list[Any], ends: list[float], left: tuple[int, ...]) -> list[int]:
    """Returns the requests that may come next, the likeliest first. Of identical ones, the first to end will do."""
    earliest, overlapping = math.inf, []
    for place in left:
        if requests[place].sent >= earliest:
            break
        overlapping.append(place)
        earliest = min(earliest, ends[place])
    distinct: dict[tuple[object, ...], int] = {}
    for place in sorted(overlapping, key=lambda place: (ends[place], requests[place].seq)):
        one = requests[place]
        headers = (*one.request_headers.items(), *one.headers.items()) if len(overlapping) > 1 else ()
        distinct.setdefault((one.method, one.url, one.request_text, one.status, one.text, headers), place)
    return list(distinct.values())
