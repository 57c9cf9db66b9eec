"""Finds the conditions of `if`, `elif` and `while` in a file, and the branches that enter their bodies (SPEC DB12)."""

import ast
import dis
import warnings
from collections.abc import Iterator
from functools import cached_property
from types import CodeType

from .condition_values import Reader

# The first and last line of an instruction, and its first and last column.
type Position = tuple[int | None, int | None, int | None, int | None]


class Condition:
    def __init__(self, statement: ast.If | ast.While, class_name: str) -> None:
        test, first, last = statement.test, statement.body[0], statement.body[-1]
        self.lines = range(statement.lineno, (test.end_lineno or test.lineno) + 1)
        # A definition begins at its first decorator.
        first = next(iter(getattr(first, "decorator_list", ())), first)
        self._body = ((first.lineno, first.col_offset), (last.end_lineno or 0, last.end_col_offset or 0))
        self._test = test
        self._class_name = class_name

    @cached_property
    def reader(self) -> Reader:
        return Reader(self._test, self._class_name)

    def is_in_body(self, position: Position) -> bool:
        start, end = self._body
        return start <= (position[0] or 0, position[2] or 0) < end

    def has_body_line(self, line: int) -> bool:
        return line not in self.lines and self._body[0][0] <= line <= self._body[1][0]


class Conditions:
    """The conditions of the recorded files. A file is parsed when its first line is recorded."""

    def __init__(self, sources: dict[str, str]) -> None:
        self._sources = sources
        self._by_file: dict[str, dict[int, Condition]] = {}
        # By id, because code objects that are equal may still be different objects.
        self._positions: dict[int, tuple[CodeType, list[Position]]] = {}

    def at(self, code: CodeType, line: int) -> Condition | None:
        file = code.co_filename
        if file not in self._by_file:
            self._by_file[file] = {line: one for one in _parse(self._sources[file]) for line in one.lines}
        return self._by_file[file].get(line)

    def entered_by(self, code: CodeType, source: int, target: int) -> Condition | None:
        """Returns the condition that is true if the branch between these two offsets is taken."""
        if id(code) not in self._positions:
            self._positions[id(code)] = code, list(code.co_positions())
        positions = self._positions[id(code)][1]
        condition = self.at(code, positions[source // 2][0] or 0)
        is_entered = condition and any(condition.is_in_body(positions[at // 2]) for at in _landing(code, target))
        return condition if is_entered else None


def _landing(code: CodeType, offset: int) -> Iterator[int]:
    """Yields the offsets from a branch's target to the first instruction that does more than tidy up or jump ahead."""
    extension = 0
    while True:
        yield offset
        name, argument = dis.opname[code.co_code[offset]], extension | code.co_code[offset + 1]
        if name not in ("NOT_TAKEN", "NOP", "POP_TOP", "EXTENDED_ARG", "JUMP_FORWARD"):
            return
        extension = argument << 8 if name == "EXTENDED_ARG" else 0
        offset += 2 + (2 * argument if name == "JUMP_FORWARD" else 0)


def _parse(source: str) -> list[Condition]:
    try:
        with warnings.catch_warnings(action="ignore"):
            return list(_conditions_in(ast.parse(source.removeprefix("\ufeff")), ""))
    except SyntaxError, ValueError, RecursionError:
        return []


def _conditions_in(node: ast.AST, class_name: str) -> Iterator[Condition]:
    if isinstance(node, ast.If | ast.While) and not isinstance(node.test, ast.Constant):
        yield Condition(node, class_name)
    for child in ast.iter_child_nodes(node):
        if isinstance(child, ast.stmt | ast.ExceptHandler | ast.match_case):
            yield from _conditions_in(child, node.name if isinstance(node, ast.ClassDef) else class_name)
