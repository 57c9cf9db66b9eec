"""Describes values for the observer and the debugger, without running any of the program's code.

So no `__repr__`, property, `__getattr__` or metaclass of the project is called, and no iterator is advanced. A class is
only compared by identity, because `==` and hashing would call its metaclass.
"""

import collections
import datetime
import inspect
import itertools
import sys
import types
from collections.abc import Iterable
from typing import Any, NotRequired, TypedDict

from .introspection import (
    attributes_of,
    fields_of,
    find_in_class,
    name_of,
    of_class,
    read_module_name,
    scalar_text,
    shortened,
)

# The most characters of a text in a tree, and of a value that is described in one line.
MAX_TEXT, MAX_LINE = 300, 120

# Modules whose own classes have a `repr` that is short, and calls nothing but the values that it holds.
SIMPLE_MODULES = frozenset({"datetime", "decimal", "fractions", "uuid", "pathlib", "zoneinfo", "ipaddress"})
SEQUENCES: tuple[Any, ...] = (list, tuple, set, frozenset, collections.deque)
BRACKETS = {id(list): "[]", id(tuple): "()", id(set): "{}"}
CODE = (type, types.ModuleType, types.FunctionType, types.BuiltinFunctionType, types.MethodType)
# Attributes that say more about an object of a library than its public ones.
TELLING = {
    "httpx2.Response": ("status_code", "_content"),
    "httpx.Response": ("status_code", "_content"),
    "requests.models.Response": ("status_code", "_content"),
    "starlette.requests.Request": ("_body",),
}
# Py_TPFLAGS_IMMUTABLETYPE, which no class that is written in Python has.
IMMUTABLE = 1 << 8


class Value(TypedDict):
    text: str
    items: NotRequired[list[tuple[str, Value]]]
    # How many items are left out.
    more: NotRequired[int]


def describe(value: object) -> Value:
    """Returns a tree of texts (src/contract/recording.ts)."""
    return _Tree().describe(value)


def show(value: object) -> str:
    """Returns a single line."""
    return shortened(_Line().describe(value)["text"], MAX_LINE)


def show_message(error: BaseException) -> str:
    """Returns what `str(error)` usually is, from the exception's arguments."""
    arguments = read_exception(error, "args")
    if len(arguments) == 1 and type(arguments[0]) is str and not issubclass(type(error), KeyError):
        return shortened(arguments[0].strip().split("\n")[0], MAX_TEXT)
    return shortened(", ".join(map(show, arguments[: _Line.MAX_WIDTH])), MAX_TEXT)


def read_exception(error: BaseException, name: str) -> Any:
    """Returns an attribute that every exception has, even if its class overrides it."""
    return vars(BaseException)[name].__get__(error)


def read_locals(frame: types.FrameType) -> dict[str, Any]:
    names = frame.f_locals
    if frame.f_code.co_flags & inspect.CO_OPTIMIZED:
        return _named(names.items())
    # The namespace of a class's body may be the program's own mapping.
    return _named(dict.items(names)) if issubclass(type(names), dict) else {}


def read_globals(frame: types.FrameType) -> dict[str, Any]:
    """Returns the global variables that a frame's code names."""
    names = frame.f_globals
    return {name: dict.get(names, name) for name in frame.f_code.co_names if dict.__contains__(names, name)}


def is_data(value: object) -> bool:
    """False for code, and for a library's machinery, such as an application or a client."""
    kind = type(value)
    if issubclass(kind, CODE):
        return False
    if issubclass(kind, (dict, bytearray, *SEQUENCES)) or not _is_of_a_library(kind):
        return True
    return _is_simple(kind) or scalar_text(value) is not None


def _named(pairs: Iterable[tuple[Any, Any]]) -> dict[str, Any]:
    return {name: item for name, item in pairs if type(name) is str}


def _is_compiled(kind: type) -> bool:
    return bool(of_class(kind, "__flags__") & IMMUTABLE)


def _is_of_a_library(kind: type) -> bool:
    if _is_compiled(kind):
        return True
    file = fields_of(sys.modules.get(read_module_name(kind))).get("__file__")
    return type(file) is not str or file.startswith(("/usr/", "/lib/"))


def _is_simple(kind: type) -> bool:
    """Any class can claim one of SIMPLE_MODULES, and a project can have a module of the same name."""
    module = read_module_name(kind)
    if module not in SIMPLE_MODULES or not _is_of_a_library(kind):
        return False
    return _is_compiled(kind) or fields_of(sys.modules.get(module)).get(name_of(kind)) is kind


def _holds_own_object(value: Any, depth: int = 3) -> bool:
    """Whether the `repr` of a library's value could reach an object of the project, such as its own time zone."""
    kind = type(value)
    if not _is_of_a_library(kind):
        return True
    if kind is datetime.datetime or kind is datetime.time:
        parts = [value.tzinfo]
    elif kind is datetime.timezone:
        parts = value.__getinitargs__()
    elif kind is getattr(sys.modules.get("_zoneinfo"), "ZoneInfo", None):
        parts = [value.key]
    else:
        parts = value if kind is list else attributes_of(value).values()
    return depth > 0 and any(_holds_own_object(part, depth - 1) for part in parts)


def _is_record(kind: type) -> bool:
    """Whether a class is made to hold data: a dataclass, a Pydantic model or an exception."""
    marks = ("__dataclass_fields__", "__pydantic_fields__")
    return issubclass(kind, BaseException) or any(find_in_class(kind, mark) is not None for mark in marks)


class _Tree:
    # The most items of a collection, levels of a tree, items of a whole tree, and characters that summarise a branch.
    MAX_WIDTH, MAX_DEPTH, MAX_ITEMS, MAX_SUMMARY = 20, 4, 120, 100
    # How the attributes begin that are left out of the project's own objects.
    PRIVATE: tuple[str, ...] = ("__", "_sa_")

    def __init__(self) -> None:
        self._left = self.MAX_ITEMS

    def describe(self, value: object) -> Value:
        try:
            return self._node(value, 0)
        except Exception:
            # Nothing may be raised into the program, as it would be for an object that is still being built.
            return {"text": f"<{name_of(type(value))}>"}

    def _node(self, value: Any, depth: int) -> Value:
        text, kind = self._leaf(value), type(value)
        if text is not None:
            return {"text": text}
        if issubclass(kind, dict):
            level = max(depth + 1, self.MAX_DEPTH - 1)
            pairs = ((self._node(key, level)["text"], item) for key, item in dict.items(value))
            return self._branch("{}", ": ", pairs, dict.__len__(value), depth)
        for base in SEQUENCES:
            if issubclass(kind, base):
                return self._sequence(value, base, depth)
        if issubclass(kind, CODE):
            return {"text": f"<{name_of(kind)}>"}
        return self._object(value, depth)

    def _leaf(self, value: Any) -> str | None:
        kind = type(value)
        if kind is str or kind is bytes or kind is bytearray:
            return repr(value) if len(value) <= MAX_TEXT else f"{value[:MAX_TEXT]!r}… ({len(value):,} in all)"
        if (text := scalar_text(value)) is not None:
            return shortened(text, MAX_TEXT)
        if kind is types.FunctionType or kind is type:
            return f"<{'class' if kind is type else 'function'} {value.__qualname__}>"
        if _is_simple(kind) and not _holds_own_object(value):
            return repr(value)
        if kind is datetime.datetime or kind is datetime.time:
            return f"{repr(value.replace(tzinfo=None))[:-1]}, tzinfo=<{name_of(type(value.tzinfo))}>)"
        return None

    def _sequence(self, value: Any, base: Any, depth: int) -> Value:
        kind, size, items = type(value), base.__len__(value), base.__iter__(value)
        fields = find_in_class(kind, "_fields")
        if type(fields) is tuple and all(type(field) is str for field in fields):
            return self._branch(f"{name_of(kind)}()", "=", zip(fields, items, strict=False), size, depth)
        brackets = BRACKETS.get(id(kind)) if size or kind is not set else None
        return self._numbered(brackets or f"{name_of(kind)}()", items, size, depth)

    def _object(self, value: Any, depth: int) -> Value:
        kind = type(value)
        name, frame = f"{read_module_name(kind)}.{name_of(kind)}", f"{name_of(kind)}()"
        attributes = _named(attributes_of(value).items())
        is_row = name == "sqlite3.Row" and _is_compiled(kind)
        if is_row:
            pairs = list(zip(value.keys(), value, strict=True))
        elif name in TELLING:
            pairs = [(key.lstrip("_"), attributes[key]) for key in TELLING[name] if key in attributes]
            scope = attributes.get("scope")
            if type(scope) is dict:
                pairs += [(key, scope.get(key)) for key in ("method", "path", "query_string", "headers")]
        else:
            hidden = "_" if _is_of_a_library(kind) else self.PRIVATE
            pairs = [(key, item) for key, item in attributes.items() if not key.startswith(hidden)]
        if issubclass(kind, BaseException):
            arguments = read_exception(value, "args")
            if not pairs:
                return self._numbered(frame, arguments, len(arguments), depth)
            pairs = [("args", arguments), *pairs] if arguments else pairs
        if not _is_of_a_library(kind) or _is_record(kind) or name in TELLING or is_row:
            return self._branch(frame, "=", pairs, len(pairs), depth)
        # A library's object refers to much of the library, so it unfolds by one level only.
        shallow = self._branch("()", "=", pairs, len(pairs), self.MAX_DEPTH - 1 if depth == 0 else self.MAX_DEPTH)
        return {**shallow, "text": f"<{name_of(kind)}>"}

    def _numbered(self, frame: str, items: Iterable[Any], size: int, depth: int) -> Value:
        return self._branch(frame, None, ((str(index), item) for index, item in enumerate(items)), size, depth)

    def _branch(self, frame: str, joint: str | None, pairs: Iterable[tuple[str, Any]], size: int, depth: int) -> Value:
        """`frame`: the text around the items. `joint`: what stands between a name and its value, if names are shown."""
        taken = list(itertools.islice(pairs, 0 if depth >= self.MAX_DEPTH else max(0, min(self.MAX_WIDTH, self._left))))
        self._left -= len(taken)
        items = [(name, self._node(item, depth + 1)) for name, item in taken]
        parts = [item["text"] if joint is None else f"{name}{joint}{item['text']}" for name, item in items]
        more = size - len(items)
        inner = shortened(", ".join([*parts, "…"] if more else parts), self.MAX_SUMMARY)
        comma = "," if frame == "()" and size == 1 and joint is None and not more else ""
        value: Value = {"text": f"{frame[:-1]}{inner}{comma}{frame[-1]}", "items": items}
        if more:
            value["more"] = more
        return value


class _Line(_Tree):
    """A finding cannot be unfolded, so it is briefer, and gives only the type of code and of a library's objects."""

    MAX_WIDTH, MAX_DEPTH, MAX_SUMMARY = 8, 3, MAX_LINE
    PRIVATE = ("_",)

    def _leaf(self, value: Any) -> str | None:
        kind = type(value)
        if kind is datetime.datetime or kind is datetime.time:
            return value.replace(tzinfo=None).isoformat()
        return None if issubclass(kind, CODE) else super()._leaf(value)

    def _object(self, value: Any, depth: int) -> Value:
        kind, attributes = type(value), attributes_of(value)
        if type(attributes.get("status_code")) is int:
            body = attributes.get("_content")
            text = " ".join(body[:MAX_LINE].decode(errors="replace").split()) if type(body) is bytes else ""
            return {"text": f"<{name_of(kind)} {attributes['status_code']}{text and ' '}{text}>"}
        return {"text": f"<{name_of(kind)}>"} if _is_of_a_library(kind) else super()._object(value, depth)
