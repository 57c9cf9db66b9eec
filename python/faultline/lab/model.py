"""Compares a service's responses with those of a small model of it, including for requests that are sent at once."""

from __future__ import annotations

import copy
import itertools
import json
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from .records import Response
from .wire import LabError

# The model is run in every order of the requests that are sent at once.
MAX_AT_ONCE = 5
MAX_JSON_LENGTH = 160
FORMS = 'return a status, alone or with a body or a reason: 404, or 201, {"total": 24}, or 409, "no cups were left"'


class Request(NamedTuple):
    """A request as the model sees it."""

    method: str
    url: str
    json: Any = None
    headers: dict[str, str] | None = None

    @property
    def path(self) -> str:
        """The URL's path, without the query."""
        return urlsplit(self.url).path

    def __str__(self) -> str:
        query = urlsplit(self.url).query
        body = "" if self.json is None else f" with {_short(self.json)}"
        return f"{self.method} {self.path}{query and '?'}{query}{body}"


Model = Callable[[Any, Request], object]


@dataclass(frozen=True)
class _Expected:
    statuses: tuple[int, ...]
    body: object
    reason: str

    def allows(self, response: Response) -> bool:
        if response.status not in self.statuses:
            return False
        try:
            return self.body is None or _contains(json.loads(response.text), self.body)
        except ValueError:
            return False

    def __str__(self) -> str:
        statuses = " or ".join(map(str, self.statuses))
        return statuses if self.body is None else f"{statuses} and {_short(self.body)} in it"


def compare(lab: Any, model: Model, state: object, steps: Iterable[tuple | list[tuple]], **sent: Any) -> list[Response]:
    """See Lab.compare."""
    __tracebackhide__ = True
    # Responses do not always reveal the order in which requests were handled, so several states may be possible.
    states = [state]
    all_responses: list[Response] = []
    before = ""
    for step in steps:
        requests = _requests_of(step)
        responses = lab.at_once(*requests, **sent)
        outcomes = [
            _predict(model, one, requests, order)
            for one in states
            for order in itertools.permutations(range(len(requests)))
        ]
        states = []
        for after, expected in outcomes:
            if _agreeing(expected, responses) == len(responses) and after not in states:
                states.append(after)
        if not states:
            _, closest = max(outcomes, key=lambda one: _agreeing(one[1], responses))
            raise AssertionError(_difference(requests, responses, closest, before))
        all_responses += responses
        if requests[0].method.upper() != "GET" or len(requests) > 1:
            before = f"after {_sent(requests)}"
    return all_responses


def _agreeing(expected: list[_Expected], responses: list[Response]) -> int:
    return sum(one.allows(response) for one, response in zip(expected, responses, strict=True))


def _requests_of(step: tuple | list[tuple]) -> list[Request]:
    __tracebackhide__ = True
    group = step if isinstance(step, list) else [step]
    if not 1 <= len(group) <= MAX_AT_ONCE or not all(isinstance(one, tuple) and 2 <= len(one) <= 4 for one in group):
        raise LabError(
            f'lab.compare(): {step!r} is not a step; write a request such as ("POST", url, json), '
            f"or a list of up to {MAX_AT_ONCE} that are sent at once"
        )
    return [Request(*one) for one in group]


def _predict(
    model: Model, state: object, requests: list[Request], order: Sequence[int]
) -> tuple[object, list[_Expected]]:
    """Returns the state after the requests are handled in this order, and what each should get."""
    __tracebackhide__ = True
    after = copy.deepcopy(state)
    expected = {}
    for place in order:
        try:
            # A later request must not change what an earlier one is expected to get.
            returned = copy.deepcopy(model(after, copy.deepcopy(requests[place])))
        except Exception as error:
            raise LabError(f"lab.compare(): the model raised {error!r} for {requests[place]}") from error
        expected[place] = _expected_of(returned, requests[place])
    return after, [expected[place] for place in range(len(requests))]


def _expected_of(returned: object, request: Request) -> _Expected:
    __tracebackhide__ = True
    status, *rest = returned if isinstance(returned, tuple) and returned else (returned,)
    statuses = sorted(status) if isinstance(status, (set, frozenset)) else [status]
    bodies = [part for part in rest if isinstance(part, (dict, list))]
    reasons = [part for part in rest if isinstance(part, str)]
    numbers = tuple(one for one in statuses if isinstance(one, int))
    if not numbers or len(numbers) != len(statuses) or len(bodies[:1] + reasons[:1]) != len(rest):
        raise LabError(f"lab.compare(): the model returned {returned!r} for {request}; {FORMS}")
    return _Expected(numbers, bodies[0] if bodies else None, "".join(reasons))


def _contains(found: object, expected: object) -> bool:
    """Whether two JSON values are equal, apart from further keys in the objects of `found`."""
    if isinstance(expected, dict):
        return isinstance(found, dict) and all(
            key in found and _contains(found[key], expected[key]) for key in expected
        )
    if isinstance(expected, list):
        if not isinstance(found, list) or len(found) != len(expected):
            return False
        return all(_contains(*pair) for pair in zip(found, expected, strict=True))
    return expected == found


def _sent(requests: list[Request]) -> str:
    if len(requests) == 1:
        return str(requests[0])
    if all(request == requests[0] for request in requests):
        return f"{requests[0]}, sent {'twice' if len(requests) == 2 else f'{len(requests)} times'} at once"
    return f"{' and '.join(map(str, requests))}, sent at once"


def _difference(requests: list[Request], responses: list[Response], expected: list[_Expected], before: str) -> str:
    wrong = next(one for one, response in zip(expected, responses, strict=True) if not one.allows(response))
    context = f"{wrong.reason}, and " if wrong.reason else f"{before}, " if before else ""
    if len(requests) == 1:
        return f"{context}{requests[0]} got {responses[0].summary}, expected {wrong}"
    # The bodies only add to the story if the statuses were right.
    if sorted(one.status for one in responses) != sorted(one.statuses[0] for one in expected):
        got = " and ".join(str(one.status or one.summary) for one in responses)
        wanted = " and ".join(" or ".join(map(str, one.statuses)) for one in expected)
    else:
        got, wanted = " and ".join(one.summary for one in responses), "; and ".join(map(str, expected))
    return f"{context}{_sent(requests)}, got {got}, expected {wanted}"


def _short(value: object) -> str:
    text = json.dumps(value, default=repr, ensure_ascii=False)
    return text if len(text) <= MAX_JSON_LENGTH else f"{text[:MAX_JSON_LENGTH]}..."
