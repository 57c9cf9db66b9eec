"""Finds out which parts of its state a model uses for a request, by giving it stand-ins for dicts, sets and lists."""

import builtins
from collections.abc import Callable, Iterable, Iterator, MappingView, MutableMapping, MutableSet
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

# The keys that lead to a part of the state.
type Path = tuple[object, ...]


@dataclass
class Footprint:
    """What a request has done to the state, in any of the orders that have been tried."""

    read: set[Path] = field(default_factory=set)
    written: set[Path] = field(default_factory=set)
    # Containers of which it has read everything, and those in which it has written something.
    scanned: set[Path] = field(default_factory=set)
    changed: set[Path] = field(default_factory=set)
    # Dicts and lists that it has added to, and those whose order it can see, with the order of everything in them.
    extended: set[Path] = field(default_factory=set)
    ordered: set[Path] = field(default_factory=set)

    def absorb(self, other: Footprint) -> bool:
        """Adds another footprint, and returns whether this one has grown."""
        has_grown = False
        for own, more in zip(vars(self).values(), vars(other).values(), strict=True):
            has_grown |= not more <= own
            own |= more
        return has_grown

    def commutes_with(self, other: Footprint, ordered: set[Path]) -> bool:
        """Whether the order of two requests makes no difference. `ordered`: that of all requests."""
        if not (self._is_unseen_by(other) and other._is_unseen_by(self)):
            return False
        return not any(path[:end] in ordered for path in self.extended & other.extended for end in range(len(path) + 1))

    def _is_unseen_by(self, other: Footprint) -> bool:
        return (
            self.written.isdisjoint(other.read)
            and self.written.isdisjoint(other.written)
            and self.changed.isdisjoint(other.scanned)
        )

    def write(self, path: Path) -> None:
        self.written.add(path)
        self.changed.update(path[:end] for end in range(len(path) + 1))

    def expose(self, path: Path) -> None:
        """Notes that the model may do anything to this part."""
        self.write(path)
        self.scanned.add(path)
        self.ordered.add(path)


def watch(value: Any, path: Path, footprint: Footprint) -> Any:
    """Returns a stand-in that acts on `value`, and notes how in `footprint`."""
    footprint.read.add(path)
    if type(value) in _STAND_INS:
        return _STAND_INS[type(value)](value, path, footprint)
    if type(value) is tuple:
        return tuple(watch(item, (*path, place), footprint) for place, item in enumerate(value))
    if type(value) not in SCALARS:
        footprint.expose(path)
    return value


class _StandIn:
    """It is no subclass of what it stands for, because the built-in functions would bypass its methods."""

    def __init__(self, value: Any, path: Path, footprint: Footprint) -> None:
        self._value, self._path, self._footprint = value, path, footprint
        self._is_order_lost = False

    def _scanned(self) -> Any:
        self._footprint.scanned.add(self._path)
        return self._value

    def _exposed(self) -> Any:
        self._footprint.expose(self._path)
        return self._value

    def _in_order(self) -> Any:
        if not self._is_order_lost:
            self._footprint.ordered.add(self._path)
        return self._scanned()

    @contextmanager
    def _losing_order(self) -> Iterator[None]:
        self._is_order_lost = True
        try:
            yield
        finally:
            self._is_order_lost = False

    def __len__(self) -> int:
        return len(self._scanned())

    def __repr__(self) -> str:
        return repr(self._in_order())

    def __getattr__(self, name: str) -> Any:
        return getattr(self._exposed(), name)

    def __reduce_ex__(self, protocol: Any) -> Any:
        return self._exposed().__reduce_ex__(protocol)

    @property
    def __class__(self) -> type:  # pyright: ignore[reportIncompatibleMethodOverride]
        """Lets `isinstance` give the usual answer."""
        return type(self._value)


class _Dict(_StandIn, MutableMapping[Any, Any]):
    def __contains__(self, key: object) -> bool:
        self._footprint.read.add((*self._path, key))
        return key in self._value

    def __getitem__(self, key: object) -> Any:
        if key not in self:
            raise KeyError(key)
        return watch(self._value[key], (*self._path, key), self._footprint)

    def __setitem__(self, key: object, value: object) -> None:
        if key not in self:
            self._footprint.extended.add(self._path)
        self._footprint.write((*self._path, key))
        self._value[key] = value._exposed() if isinstance(value, _StandIn) else value

    def __delitem__(self, key: object) -> None:
        self._footprint.write((*self._path, key))
        self._footprint.read.add((*self._path, key))
        del self._value[key]

    def __iter__(self) -> Iterator[Any]:
        return iter(self._in_order())

    def __eq__(self, other: object) -> bool:
        return {key: self[key] for key in self._scanned()} == other


class _Set(_StandIn, MutableSet[Any]):
    @classmethod
    def _from_iterable(cls, it: Iterable[Any]) -> set[Any]:
        return {*it}

    def __contains__(self, item: object) -> bool:
        self._footprint.read.add((*self._path, item))
        return item in self._value

    def __iter__(self) -> Iterator[Any]:
        return iter(self._scanned())

    def add(self, value: object) -> None:
        self._footprint.write((*self._path, value))
        self._value.add(value)

    def discard(self, value: object) -> None:
        self._footprint.write((*self._path, value))
        self._value.discard(value)

    def update(self, *others: Iterable[object]) -> None:
        for item in [item for other in others for item in other]:
            self.add(item)


class _List(_StandIn):
    def append(self, item: object) -> None:
        self._footprint.extended.add(self._path)
        self._footprint.changed.update(self._path[:end] for end in range(len(self._path) + 1))
        self._value.append(item._exposed() if isinstance(item, _StandIn) else item)

    def __contains__(self, item: object) -> bool:
        return item in self._scanned()

    def __iter__(self) -> Iterator[Any]:
        # The model gets the items themselves, and could change those that are containers.
        is_plain = all(type(item) in SCALARS for item in self._value)
        return iter(self._in_order() if is_plain else self._exposed())

    def __getitem__(self, place: Any) -> Any:
        return self._exposed()[place]

    def __eq__(self, other: object) -> bool:
        # Lists with different items differ in every order.
        if type(other) is list and (len(other) != len(self) or any(item not in other for item in self._plain_items())):
            return False
        return self._in_order() == other

    def _plain_items(self) -> list[Any]:
        return [item for item in self._scanned() if type(item) in SCALARS]


_STAND_INS: dict[type, type[_StandIn]] = {dict: _Dict, set: _Set, list: _List}
SCALARS = {str, int, float, bool, bytes, type(None)}


@contextmanager
def noticing_sorts() -> Iterator[None]:
    """Meanwhile, `sorted(state)` and `set(state)` do not count as seeing the order of a stand-in."""
    originals = builtins.sorted, builtins.set
    builtins.sorted, builtins.set = map(_without_order, originals)  # pyright: ignore[reportAttributeAccessIssue]
    try:
        yield
    finally:
        builtins.sorted, builtins.set = originals


def _without_order(function: Callable[..., Any]) -> Callable[..., Any]:
    def call(items: Any = (), /, **options: Any) -> Any:
        owner = getattr(items, "_mapping", None) if isinstance(items, MappingView) else items
        # Items with the same sort key keep their order.
        if "key" in options or not isinstance(owner, _StandIn):
            return function(items, **options)
        with owner._losing_order():
            return function(items, **options)

    return call
