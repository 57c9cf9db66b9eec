"""Decides which call of `lab.hint` applies to the assertion that failed (SPEC G65)."""

from __future__ import annotations

import ast
import dis
import inspect
import linecache
import sys
from collections.abc import Iterator
from types import CodeType, FrameType, FunctionType
from typing import Any

# A running function, and the offset of the call that it was making.
Call = tuple[FrameType, int]

_LIBRARIES = {*sys.stdlib_module_names, "_pytest", __name__.partition(".")[0]}
# The lab's and pytest's own ways to assert.
_ASSERTING_NAMES = {"compare", "objective", "fail", "raises"}
_ASSERTING_PREFIXES = ("assert_", "must_")


class Hints:
    """The hints that a check has set. Most checks pass, so their code is examined only after a failure."""

    def __init__(self, default: str | None = None) -> None:
        self._default = default
        # Oldest first, and one for each chain of calls, so that a loop does not pile them up.
        self._given: dict[tuple[tuple[CodeType, int], ...], tuple[str | None, list[Call]]] = {}

    def add(self, text: str | None, frame: FrameType | None) -> None:
        calls = list(_calls_from(frame))
        chain = tuple((caller.f_code, offset) for caller, offset in calls)
        self._given.pop(chain, None)
        self._given[chain] = text, calls

    def current(self) -> str | None:
        """Returns the latest hint that has not ended. With None, the check's marker applies."""
        return next((text for text, calls in reversed(self._given.values()) if not _has_ended(calls)), self._default)


def _calls_from(frame: FrameType | None) -> Iterator[Call]:
    while frame is not None and not _is_library(frame.f_globals):
        yield frame, frame.f_lasti
        frame = frame.f_back


def _is_library(namespace: dict[str, Any]) -> bool:
    return namespace.get("__name__", "").partition(".")[0] in _LIBRARIES


def _has_ended(calls: list[Call]) -> bool:
    """A hint belongs to the innermost function that still had an assertion to make, and ends when that returns."""
    owner = next((frame for frame, offset in calls if _asserts_after(frame, offset)), None)
    # A frame stays at its last instruction, which tells a return from an exception.
    has_returned = owner is not None and dis.opname[owner.f_code.co_code[owner.f_lasti]].startswith("RETURN_")
    return has_returned and _ties_hints(calls[0][0].f_code.co_filename)


def _ties_hints(file: str) -> bool:
    """Whether a file gives any hint a condition. Checks that were written without them may rely on lasting hints."""
    nodes = ast.walk(ast.parse("".join(linecache.getlines(file))))
    hints = (one for one in nodes if isinstance(one, ast.Call) and getattr(one.func, "attr", "") == "hint")
    return any(keyword.arg == "when" for one in hints for keyword in one.keywords)


def _asserts_after(frame: FrameType, offset: int) -> bool:
    code = frame.f_code
    line = list(code.co_positions())[offset // 2][1] or 0
    for instruction in dis.get_instructions(code):
        end = instruction.positions and instruction.positions.end_lineno or 0
        # An `assert` may contain the call itself, but a function that is named on the call's line has already run.
        is_later = end >= line if instruction.opname == "RAISE_VARARGS" else end > line
        if is_later and _asserts(instruction, frame.f_globals, set()):
            return True
    return False


def _asserts(instruction: dis.Instruction, namespace: dict[str, Any], seen: set[FunctionType]) -> bool:
    """Whether the instruction is part of an `assert` or a `raise`, or names a function that asserts."""
    name = instruction.argval
    if instruction.opname in ("LOAD_ATTR", "LOAD_METHOD"):
        return name in _ASSERTING_NAMES or name.startswith(_ASSERTING_PREFIXES)
    if instruction.opname == "LOAD_GLOBAL" and isinstance(namespace.get(name), FunctionType):
        function = inspect.unwrap(namespace[name])
        if not isinstance(function, FunctionType) or function in seen or _is_library(function.__globals__):
            return False
        seen.add(function)
        return any(_asserts(one, function.__globals__, seen) for one in dis.get_instructions(function))
    return instruction.opname == "RAISE_VARARGS"
