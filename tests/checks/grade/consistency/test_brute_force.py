"""Compares the search behind assert_consistent with one that tries every order, on seeded random histories."""

import copy
import random
from dataclasses import dataclass

import pytest
from faultline.lab import linearizability
from faultline.lab.wire import ask

KEYS = "abc"


@dataclass
class Request:
    action: str
    key: str
    value: int
    sent: float
    ended: float
    seq: int
    is_uncertain: bool = False
    answer: object = None

    @property
    def method(self):
        return "GET" if self.action.startswith("show") else "POST"


def act(state, action, key, value):
    """A service with the kinds of state that models have. Returns its answer."""
    names, counts, log, boxes = state
    match action:
        case "add":
            is_new = key not in names
            names.add(key)
            return is_new
        case "drop":
            names.discard(key)
        case "put":
            counts[key] = value
        case "take" if counts.get(key, -1) >= value:
            counts[key] -= value
            return True
        case "delete":
            counts.pop(key, None)
        case "append":
            log.append(value)
        case "pop" if log:
            return log.pop()
        case "follow" if key in names:
            # Which part it writes depends on another.
            counts[KEYS[value]] = 2
        case "box":
            boxes.setdefault(key, []).append(value)
        case "share" if key in boxes:
            boxes[KEYS[value]] = boxes[key]
        case "show one":
            return counts.get(key)
        case "show names":
            return sorted(names)
        case "show keys":
            return list(counts)
        case "show counts":
            return sorted(counts.items())
        case "show log":
            return list(log)
        case "show match":
            return log == [1, 0, 2][: value + 1]
        case "show set":
            return set(log), len(log)
        case "show box":
            return [*boxes.get(key, [])]
    return None


ACTIONS = [
    ["add", "drop", "show names"],
    ["put", "take", "take", "delete", "show one", "show counts"],
    ["put", "delete", "show keys"],
    ["append", "append", "pop", "show log", "show set", "show match"],
    ["add", "drop", "follow", "take", "show one"],
    ["box", "box", "share", "show box"],
]


def new_state():
    return set(), {"a": 2}, [], {}


def model(state, request):
    answer = act(state, request.action, request.key, request.value)
    assert request.is_uncertain or answer == request.answer


def draw_history(seed):
    """The service loses some writes and misreports some answers, so most, but not all, of the histories are consistent."""
    chance = random.Random(seed)
    actions = chance.choice(ACTIONS) + chance.choice([[], *ACTIONS])
    state, history, spread = new_state(), [], chance.choice([1, 4, 10])
    for moment in range(chance.randint(3, 8)):
        times = moment - chance.uniform(0.01, spread), moment + chance.uniform(0.01, spread)
        one = Request(chance.choice(actions), chance.choice(KEYS), chance.randrange(3), *times, seq=moment)
        one.is_uncertain = chance.random() < 0.2
        seen = state if chance.random() < 0.75 else new_state()
        one.answer = act(seen, one.action, one.key, one.value)
        history.append(one)
    last = Request(chance.choice([one for one in actions if one.startswith("show")]), "a", 0, 20, 21, seq=20)
    last.answer = act(state if chance.random() < 0.6 else new_state(), last.action, "a", 0)
    return [*history, last]


def has_order(state, left):
    if all(one.is_uncertain for one in left):
        return True
    for one in left:
        if any(other.ended <= one.sent and not other.is_uncertain for other in left):
            continue
        after = copy.deepcopy(state)
        answer = act(after, one.action, one.key, one.value)
        if (one.is_uncertain or answer == one.answer) and has_order(
            after, [other for other in left if other is not one]
        ):
            return True
    return False


def is_accepted(history):
    try:
        linearizability.check(model, new_state(), history, may_go_on=lambda _steps: bool(ask("alive")))
    except AssertionError:
        return False
    return True


@pytest.mark.parametrize("batch", range(30))
def test_agrees(batch):
    for seed in range(batch * 10, batch * 10 + 10):
        ask("alive")
        history = draw_history(seed)
        assert is_accepted(history) == has_order(new_state(), history), f"the answers differ for seed {seed}"


@pytest.mark.parametrize("seed", [530, 706, 2960])
def test_takes_back_assumptions(seed):
    """The first pass over these histories finds no order, because it has not yet seen all that the requests can do."""
    assert is_accepted(draw_history(seed))


def test_follows_one_list_in_two_places():
    steps = [("box", "a", 0, 0, 1), ("share", "a", 1, 2, 3), ("box", "a", 1, 4, 5), ("box", "b", 2, 4, 6)]
    history = [Request(*step, seq=place) for place, step in enumerate(steps)]
    assert is_accepted([*history, Request("show box", "a", 0, 7, 8, seq=9, answer=[0, 2, 1])])
