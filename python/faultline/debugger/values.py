"""Describes values as trees of text (src/contract/recording.ts), without running any of the program's code.

So no `__repr__`, property or `__getattr__` of the project is called, and no iterator is advanced.
"""

import collections
import itertools
import sys
import types
from collections.abc import Iterable
from typing import Any, NotRequired, TypedDict

from ..core.introspection import attributes_of, scalar_text, shortened

# The most characters of a text, items of a collection, levels of a tree and items of a whole tree.
LONGEST, WIDEST, DEEPEST, LARGEST = 300, 20, 4, 120
# The most characters of the line that stands for a collection or an object.
SUMMARY = 100

# Modules whose own classes have a `repr` that is short, and calls nothing else.
SIMPLE_MODULES = frozenset({"datetime", "decimal", "fractions", "uuid", "pathlib", "zoneinfo", "ipaddress"})
SEQUENCES: tuple[Any, ...] = (list, tuple, set, frozenset, collections.deque)
BRACKETS: dict[Any, str] = {list: "[]", tuple: "()", set: "{}"}
CODE = (type, types.ModuleType, types.FunctionType, types.BuiltinFunctionType, types.MethodType)
# Attributes that say more about an object of a library than its public ones.
TELLING = {
    "httpx2.Response": ("status_code", "_content"),
    "httpx.Response": ("status_code", "_content"),
    "requests.models.Response": ("status_code", "_content"),
    "starlette.requests.Request": ("_body",),
}


class Value(TypedDict):
    text: str
    items: NotRequired[list[tuple[str, Value]]]
    # How many items are left out.
    more: NotRequired[int]


def is_code(value: object) -> bool:
    return issubclass(type(value), CODE)


def is_of_a_library(kind: type) -> bool:
    file = getattr(sys.modules.get(kind.__module__), "__dict__", {}).get("__file__")
    return type(file) is not str or file.startswith(("/usr/", "/lib/"))


def is_record(kind: type) -> bool:
    """Whether a class is made to hold data: a dataclass, a Pydantic model or an exception."""
    return issubclass(kind, BaseException) or any(
        "__dataclass_fields__" in vars(one) or "__pydantic_fields__" in vars(one) for one in kind.__mro__
    )


def is_data(value: object) -> bool:
    """False for code, and for a library's machinery, such as an application or a client."""
    kind = type(value)
    if is_code(value):
        return False
    return _simple_text(value) is not None or issubclass(kind, (dict, *SEQUENCES)) or not is_of_a_library(kind)


def describe(value: object) -> Value:
    return _Tree().of(value, 0)


def _simple_text(value: Any) -> str | None:
    kind = type(value)
    if kind is str or kind is bytes or kind is bytearray:
        return repr(value) if len(value) <= LONGEST else f"{value[:LONGEST]!r}… ({len(value):,} in all)"
    if (text := scalar_text(value)) is not None:
        return shortened(text, LONGEST)
    if kind.__module__ in SIMPLE_MODULES and is_of_a_library(kind):
        return repr(value)
    if kind is types.FunctionType or kind is type:
        return f"<{'class' if kind is type else 'function'} {value.__qualname__}>"
    return None


class _Tree:
    def __init__(self) -> None:
        self._left = LARGEST

    def of(self, value: Any, depth: int) -> Value:
        text, kind = _simple_text(value), type(value)
        if text is not None:
            return {"text": text}
        if issubclass(kind, dict):
            pairs = ((_simple_text(key) or self.of(key, DEEPEST - 1)["text"], item) for key, item in dict.items(value))
            return self._branch("{}", ": ", pairs, dict.__len__(value), depth)
        for base in SEQUENCES:
            if issubclass(kind, base):
                return self._sequence(value, base, depth)
        if is_code(value):
            return {"text": f"<{kind.__name__}>"}
        return self._object(value, depth)

    def _sequence(self, value: Any, base: Any, depth: int) -> Value:
        kind, size, items = type(value), base.__len__(value), base.__iter__(value)
        fields = next((vars(one)["_fields"] for one in kind.__mro__ if "_fields" in vars(one)), None)
        if type(fields) is tuple:
            return self._branch(f"{kind.__name__}()", "=", zip(map(str, fields), items, strict=False), size, depth)
        brackets = BRACKETS.get(kind) if size or kind is not set else None
        pairs = ((str(index), item) for index, item in enumerate(items))
        return self._branch(brackets or f"{kind.__name__}()", None, pairs, size, depth)

    def _object(self, value: Any, depth: int) -> Value:
        kind = type(value)
        name = f"{kind.__module__}.{kind.__name__}"
        attributes = attributes_of(value)
        if name == "sqlite3.Row":
            pairs = list(zip(value.keys(), value, strict=True))
        elif name in TELLING:
            pairs = [(key.lstrip("_"), attributes[key]) for key in TELLING[name] if key in attributes]
            scope = attributes.get("scope")
            if type(scope) is dict:
                pairs += [(key, scope.get(key)) for key in ("method", "path", "query_string", "headers")]
        else:
            hidden = "_" if is_of_a_library(kind) else ("__", "_sa_")
            pairs = [(key, item) for key, item in attributes.items() if not key.startswith(hidden)]
        if issubclass(kind, BaseException):
            arguments = vars(BaseException)["args"].__get__(value)
            if not pairs:
                numbered = ((str(index), item) for index, item in enumerate(arguments))
                return self._branch(f"{kind.__name__}()", None, numbered, len(arguments), depth)
            pairs = [("args", arguments), *pairs] if arguments else pairs
        if not is_of_a_library(kind) or is_record(kind) or name in TELLING or name == "sqlite3.Row":
            return self._branch(f"{kind.__name__}()", "=", pairs, len(pairs), depth)
        # A library's object refers to much of the library, so it unfolds by one level only.
        shallow = self._branch("()", "=", pairs, len(pairs), DEEPEST - 1 if depth == 0 else DEEPEST)
        return {**shallow, "text": f"<{kind.__name__}>"}

    def _branch(self, frame: str, joint: str | None, pairs: Iterable[tuple[str, Any]], size: int, depth: int) -> Value:
        """`frame`: the text around the items. `joint`: what stands between a name and its value, if names are shown."""
        taken = list(itertools.islice(pairs, 0 if depth >= DEEPEST else max(0, min(WIDEST, self._left))))
        self._left -= len(taken)
        items = [(name, self.of(item, depth + 1)) for name, item in taken]
        parts = [item["text"] if joint is None else f"{name}{joint}{item['text']}" for name, item in items]
        more = size - len(items)
        inner = shortened(", ".join([*parts, "…"] if more else parts), SUMMARY)
        comma = "," if frame == "()" and size == 1 and joint is None and not more else ""
        value: Value = {"text": f"{frame[:-1]}{inner}{comma}{frame[-1]}", "items": items}
        if more:
            value["more"] = more
        return value
