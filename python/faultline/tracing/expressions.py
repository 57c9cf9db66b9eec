"""Finds the value of a name, an attribute or a subscript, if that takes none of the program's code (SPEC DB12)."""

import ast
import collections
import datetime
import enum
import sys
from types import FrameType, GetSetDescriptorType, MemberDescriptorType, NoneType, WrapperDescriptorType
from typing import Any

from .introspection import fields_of, find_in_class, read_module_name
from .values import read_locals

# Every key of a dictionary is examined before a look-up, so a larger one is not read.
MAX_KEYS = 2000
# Keys that are hashed and compared like these run no code of the program.
PLAIN_KEYS = (object, NoneType, str, bytes, int, float, datetime.date, enum.Enum)
TUPLE_FIELD = type(vars(collections.namedtuple("Pair", "first"))["first"])
MISSING = object()


class Unreadable(Exception):
    """The value does not exist, or only the program could compute it."""


def read(node: ast.expr, frame: FrameType) -> Any:
    """Raises Unreadable for anything but literals, names, stored attributes and the items of built-in collections."""
    match node:
        case ast.Constant(value):
            return value
        case ast.UnaryOp(ast.USub(), ast.Constant(int(value))):
            return -value
        case ast.Tuple(items):
            return tuple(read(item, frame) for item in items)
        case ast.Name(name):
            return _read_name(name, frame)
        case ast.Attribute(owner, name):
            return _read_attribute(read(owner, frame), name)
        case ast.Subscript(owner, key):
            return _read_item(read(owner, frame), read(key, frame))
    raise Unreadable


def _found(value: object) -> object:
    if value is MISSING:
        raise Unreadable
    return value


def _read_name(name: str, frame: FrameType) -> object:
    code, own = frame.f_code, read_locals(frame)
    # A local variable hides a global even before it has a value.
    is_local = name in own or name in (*code.co_varnames, *code.co_cellvars, *code.co_freevars)
    return _found(dict.get(own if is_local else frame.f_globals, name, MISSING))


def _read_attribute(owner: Any, name: str) -> object:
    """Follows the order of `object.__getattribute__`: data descriptors, the object's fields, then its class."""
    kind = type(owner)
    if type(find_in_class(kind, "__getattribute__")) is not WrapperDescriptorType:
        raise Unreadable
    shared: Any = find_in_class(kind, name, MISSING)
    if _is_field(shared):
        try:
            return shared.__get__(owner)
        except AttributeError:
            raise Unreadable from None
    # SQLAlchemy keeps a loaded column in the object's fields.
    if _defines(shared, "__set__") and read_module_name(type(shared)) != "sqlalchemy.orm.attributes":
        raise Unreadable
    if issubclass(kind, type):
        shared = find_in_class(owner, name, MISSING)
    elif name in fields_of(owner):
        return fields_of(owner)[name]
    if _defines(shared, "__get__"):
        raise Unreadable
    return _found(shared)


def _defines(value: object, method: str) -> bool:
    return find_in_class(type(value), method) is not None


def _is_field(descriptor: Any) -> bool:
    """Whether a descriptor only fetches what an object stores, as a slot or the year of a date does."""
    kind = type(descriptor)
    if kind is GetSetDescriptorType:
        return descriptor.__objclass__ is BaseException or read_module_name(descriptor.__objclass__) == "datetime"
    return kind is MemberDescriptorType or kind is TUPLE_FIELD


def _read_item(owner: Any, key: Any) -> object:
    kind = type(owner)
    getter = find_in_class(kind, "__getitem__")
    if getter is dict.__getitem__ and dict.__len__(owner) <= MAX_KEYS and _are_plain([key, *dict.keys(owner)]):
        return _found(dict.get(owner, key, MISSING))
    for base in (list, tuple, str, bytes, collections.deque):
        if getter is base.__getitem__ and type(key) is int and -base.__len__(owner) <= key < base.__len__(owner):
            return base.__getitem__(owner, key)
    raise Unreadable


def _are_plain(keys: list[Any]) -> bool:
    """Whether a look-up among these keys calls no `__hash__` or `__eq__` of the program."""
    kinds = list(map(type, keys))
    for kind in dict(zip(map(id, kinds), kinds, strict=True)).values():
        if kind is tuple:
            is_plain = _are_plain([part for key in keys if type(key) is tuple for part in key])
        elif kind is fields_of(sys.modules.get("uuid")).get("UUID"):
            is_plain = _are_plain([key.int for key in keys if type(key) is kind])
        else:
            is_plain = all(_inherits(kind, method) for method in ("__hash__", "__eq__"))
        if not is_plain:
            return False
    return True


def _inherits(kind: type, method: str) -> bool:
    found = find_in_class(kind, method)
    return any(found is find_in_class(plain, method) for plain in PLAIN_KEYS)
