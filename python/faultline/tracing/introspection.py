"""Reads a program's objects for the observer and the debugger, without calling any method that the program defines."""

import enum
from types import CoroutineType, GetSetDescriptorType, MemberDescriptorType
from typing import Any

# Python refuses to convert far longer integers to text.
MOST_BITS = 4096


def of_class(kind: type, name: str) -> Any:
    """Bypasses the metaclass."""
    return type.__dict__[name].__get__(kind)


def find_in_class(kind: type, name: str, default: object = None) -> object:
    """Returns what a class or its bases store under a name, without calling a descriptor."""
    namespaces = (of_class(one, "__dict__") for one in of_class(kind, "__mro__"))
    return next((namespace[name] for namespace in namespaces if name in namespace), default)


def name_of(kind: type) -> str:
    return of_class(kind, "__name__")


def read_module_name(kind: type) -> str:
    """Returns '' if the class has no module, or something other than a text in its place."""
    try:
        module = of_class(kind, "__module__")
    except AttributeError:
        return ""
    return module if type(module) is str else ""


def fields_of(value: object) -> dict[str, Any]:
    """Returns an object's own `__dict__`, unless its class computes that."""
    for kind in of_class(type(value), "__mro__"):
        found = of_class(kind, "__dict__").get("__dict__")
        if type(found) is GetSetDescriptorType or type(found) is MemberDescriptorType:
            fields = found.__get__(value)
            return fields if type(fields) is dict else {}
    return {}


def attributes_of(value: object) -> dict[str, Any]:
    """Returns a copy of all that an object stores, including its slots."""
    found = dict(fields_of(value))
    for kind in of_class(type(value), "__mro__"):
        members = of_class(kind, "__dict__")
        for name, slot in members.items() if "__slots__" in members else ():
            if type(slot) is MemberDescriptorType and not name.startswith("__"):
                try:
                    found[name] = slot.__get__(value)
                except AttributeError:
                    continue
    return found


def shortened(text: str, most: int) -> str:
    return text if len(text) <= most else f"{text[: most - 1]}…"


def scalar_text(value: Any) -> str | None:
    """Writes a number, a text, a member of an enum or a coroutine. Returns None for anything else."""
    kind = type(value)
    if value is None or kind is bool or kind is complex or kind is range:
        return repr(value)
    if issubclass(kind, enum.Enum):
        return f"{name_of(kind)}.{fields_of(value).get('_name_')}"
    if kind is CoroutineType:
        return f"<coroutine {value.__qualname__}>"
    if issubclass(kind, int) and int.bit_length(value) > MOST_BITS:
        return f"<int of {int.bit_length(value):,} bits>"
    for base in (int, float, str, bytes):
        if issubclass(kind, base):
            return base.__repr__(value)  # pyright: ignore[reportArgumentType]
    return None
