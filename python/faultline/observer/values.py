"""Describes values and exceptions in a line. It never calls a method that the program has defined, such as `__repr__`."""

import sys
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from itertools import islice
from types import FrameType
from typing import Any

from ..core.errors import is_own_file
from ..core.introspection import attributes_of, fields_of, name_of, of_class, scalar_text, shortened

LONGEST = 120
ITEMS = 8
DEPTH = 3
VARIABLES = 30

# By identity, because comparing or hashing a class would call its metaclass.
_PLAIN = {id(kind) for kind in (Decimal, date, timedelta)}
_BRACKETS = {list: "[]", tuple: "()", set: "{}", frozenset: "{}"}


def cut(text: str) -> str:
    return shortened(text, LONGEST)


def show(value: Any, depth: int = 0) -> str:
    kind = type(value)
    if kind is str or kind is bytes:
        return cut(repr(value[:LONGEST]))
    if (text := scalar_text(value)) is not None:
        return cut(text)
    if id(kind) in _PLAIN:
        return cut(repr(value))
    if kind is datetime or kind is time:
        # A time zone may be the program's own class.
        return value.replace(tzinfo=None).isoformat()
    if kind is tuple and len(value) == 1 and depth < DEPTH:
        return cut(f"({show(value[0], depth + 1)},)")
    if (kind is set or kind is frozenset) and not value:
        return repr(value)
    if issubclass(kind, dict):
        items = (f"{show(key, depth + 1)}: {show(item, depth + 1)}" for key, item in dict.items(value))
        return _listed("{}", items, dict.__len__(value), depth)
    for base, brackets in _BRACKETS.items():
        if issubclass(kind, base):
            items = (show(item, depth + 1) for item in base.__iter__(value))
            return _listed(brackets, items, base.__len__(value), depth)
    return _object(value, depth)


def _listed(brackets: str, items: Any, count: int, depth: int) -> str:
    shown = list(islice(items, ITEMS if depth < DEPTH else 0))
    return cut(brackets[0] + ", ".join([*shown, "…"] if count > len(shown) else shown) + brackets[1])


def _object(value: object, depth: int) -> str:
    kind = type(value)
    fields = {} if issubclass(kind, type) else attributes_of(value)
    if type(fields.get("status_code")) is int:
        body = fields.get("_content")
        text = " ".join(body[:LONGEST].decode(errors="replace").split()) if type(body) is bytes else ""
        return cut(f"<{name_of(kind)} {fields['status_code']}{text and ' '}{text}>")
    if not _is_own_class(kind):
        return f"<{name_of(kind)}>"
    public = [(name, item) for name, item in fields.items() if type(name) is str and not name.startswith("_")]
    items = (f"{name}={show(item, depth + 1)}" for name, item in public)
    return name_of(kind) + _listed("()", items, len(public), depth)


def _is_own_class(kind: type) -> bool:
    module = of_class(kind, "__module__")
    file = fields_of(sys.modules.get(module)).get("__file__") if type(module) is str else None
    return type(file) is str and is_own_file(file)


def variables_of(frame: FrameType) -> list[tuple[str, str]]:
    """Returns a frame's variables, and the global ones that its code names, without those of which only the type is known."""
    used = {name: frame.f_globals[name] for name in frame.f_code.co_names if name in frame.f_globals}
    own = {} if frame.f_code.co_name == "<module>" else dict(frame.f_locals)
    named = [(name, value) for name, value in {**own, **used}.items() if type(name) is str]
    shown = [(name, show(value), value) for name, value in named]
    return [(name, text) for name, text, value in shown if text != f"<{name_of(type(value))}>"][:VARIABLES]


def message_of(error: BaseException) -> str:
    """Returns what `str(error)` usually is, from the exception's arguments."""
    arguments = BaseException.__dict__["args"].__get__(error)
    if len(arguments) == 1 and type(arguments[0]) is str and not issubclass(type(error), KeyError):
        return shortened(arguments[0].strip().split("\n")[0], 300)
    return shortened(", ".join(show(argument) for argument in arguments[:ITEMS]), 300)
