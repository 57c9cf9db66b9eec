"""The `draw` fixture: test data that the seed chooses, so that a solution cannot know it in advance."""

import random
from collections.abc import Iterable, Sequence
from typing import TypeVar

from .wire import LabError

T = TypeVar("T")

SYLLABLES = ("ba", "be", "bo", "do", "fe", "fi", "ka", "ke", "la", "lo", "lu", "mi")
SYLLABLES += ("mo", "na", "no", "ri", "ro", "sa", "ta", "te", "tu", "va", "vi", "zo")
# Far below the number of different words and IDs, so that finding an unused one stays quick.
MAX_UNIQUE = 5000
READS = ("GET", "HEAD", "OPTIONS")


class Draw:
    """Draws one check's data. The same seed gives the same values, whichever other checks run.

    seed  the seed of the data
    """

    def __init__(self, seed: int, check: str) -> None:
        self.seed = seed
        # Only `random()` is promised to give the same numbers in every version of Python.
        self._random = random.Random(f"{seed} {check}").random
        self._used: set[str] = set()

    def __repr__(self) -> str:
        return "<draw>"

    def integer(self, low: int, high: int) -> int:
        """Returns a whole number from `low` to `high`, both included."""
        __tracebackhide__ = True
        _require_range("integer", low, high)
        return low + min(int(self._random() * (high - low + 1)), high - low)

    def integers(self, low: int, high: int, count: int = 4) -> list[int]:
        """Returns `count` different whole numbers in a drawn order. `low` and `high` are always among them."""
        __tracebackhide__ = True
        _require_range("integers", low, high)
        found = dict.fromkeys((low, high))
        if not len(found) <= count <= high - low + 1:
            raise LabError(
                f"draw.integers({low}, {high}, count={count}): count must be from {len(found)} to {high - low + 1}"
            )
        while len(found) < count:
            found[self.integer(low, high)] = None
        return self.shuffled(found)

    def choice(self, values: Iterable[T]) -> T:
        """Returns one of the values."""
        __tracebackhide__ = True
        return self.sample(values, 1)[0]

    def sample(self, values: Iterable[T], count: int) -> list[T]:
        """Returns `count` of the values in a drawn order, each at most once."""
        __tracebackhide__ = True
        # The order of a set differs from one interpreter to the next.
        left = sorted(values, key=repr) if isinstance(values, (set, frozenset)) else list(values)
        if not 0 <= count <= len(left):
            raise LabError(f"draw: cannot take {count} of {len(left)} values")
        for place in range(count):
            other = self.integer(place, len(left) - 1)
            left[place], left[other] = left[other], left[place]
        return left[:count]

    def shuffled(self, values: Iterable[T]) -> list[T]:
        """Returns all the values in a drawn order."""
        kept = values if isinstance(values, (set, frozenset)) else list(values)
        return self.sample(kept, len(kept))

    def word(self) -> str:
        """Returns a made-up word of six small letters, such as "kalomi". A check never gets the same one twice."""
        __tracebackhide__ = True
        while not self._is_new(word := "".join(self.choice(SYLLABLES) for _ in range(3))):
            pass
        return word

    def name(self) -> str:
        """Returns a `word` with a capital, such as "Kalomi"."""
        __tracebackhide__ = True
        return self.word().capitalize()

    def id(self, prefix: str = "") -> str:
        """Returns `prefix` and five digits: id("o-") may be "o-48213". A check never gets the same digits twice."""
        __tracebackhide__ = True
        while not self._is_new(digits := str(self.integer(10_000, 99_999))):
            pass
        return prefix + digits

    def sequence(self, requests: Sequence[tuple], twice: int = 1) -> list[tuple | list[tuple]]:
        """Returns steps for `lab.compare`: the requests in a drawn order, with `twice` writes sent twice at once."""
        __tracebackhide__ = True
        order = self.shuffled(requests)
        writes = [place for place, request in enumerate(order) if request[0].upper() not in READS]
        if twice > len(writes):
            raise LabError(f"draw.sequence(): twice={twice}, but {len(writes)} of the requests are writes; lower it")
        doubled = self.sample(writes, twice)
        return [[request, request] if place in doubled else request for place, request in enumerate(order)]

    def _is_new(self, value: str) -> bool:
        __tracebackhide__ = True
        if len(self._used) >= MAX_UNIQUE:
            raise LabError(f"draw: a check can draw at most {MAX_UNIQUE:,} words, names and IDs")
        is_new = value not in self._used
        self._used.add(value)
        return is_new


def _require_range(method: str, low: object, high: object) -> None:
    __tracebackhide__ = True
    if type(low) is not int or type(high) is not int or low > high:
        raise LabError(f"draw.{method}({low!r}, {high!r}): give two whole numbers, the smaller one first")
