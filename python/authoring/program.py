"""A program's source and syntax tree, and the edits that introduce a mistake."""

import ast
import re
from typing import NamedTuple

# Calls that only print or log: callers do not notice if one is missing.
OUTPUT = {"print", "debug", "info", "warning", "error", "exception"}


class Edit(NamedTuple):
    """An edit of the source: the range in bytes, and the new text."""

    start: int
    end: int
    text: str


class Mistake(NamedTuple):
    """A mistake: its description, its line, and the edits that introduce it."""

    what: str
    line: int
    edits: list[Edit]


class Program:
    """A source, and the places of its syntax tree in the text."""

    def __init__(self, source: str) -> None:
        self.source = source.encode()
        self.tree = ast.parse(source)
        self._scopes = [
            node
            for node in ast.walk(self.tree)
            if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef)
        ]
        self._lines = [0]
        for line in self.source.splitlines(keepends=True):
            self._lines.append(self._lines[-1] + len(line))

    def place(self, node: ast.expr | ast.stmt | ast.keyword | ast.arg | ast.ExceptHandler) -> tuple[int, int]:
        """Returns the start and end of a node."""
        end_line, end_column = node.end_lineno or node.lineno, node.end_col_offset or node.col_offset
        return self._lines[node.lineno - 1] + node.col_offset, self._lines[end_line - 1] + end_column

    def text(self, node: ast.expr | ast.stmt) -> str:
        """Returns the source of a node."""
        start, end = self.place(node)
        return self.source[start:end].decode()

    def replace(self, node: ast.expr | ast.stmt, text: str) -> Edit:
        """Replaces a node with another text."""
        return Edit(*self.place(node), text)

    def between(self, left: ast.expr, right: ast.expr, text: str) -> Edit:
        """Returns the text between two operands."""
        return Edit(self.place(left)[1], self.place(right)[0], text)

    def keyword_before(self, first: ast.stmt, keyword: str) -> tuple[int, int]:
        """Returns the offset and line of the keyword that opens the block of a statement, such as `finally`."""
        *_, found = re.finditer(rb"(?m)^[ \t]*(%b)\s*:" % keyword.encode(), self.source[: self.place(first)[0]])
        return found.start(1), self.source.count(b"\n", 0, found.start(1)) + 1

    def code_at(self, line: int) -> str:
        """Returns a line without its indentation."""
        return self.source[self._lines[line - 1] : self._lines[line]].decode().strip()

    def scope_at(self, line: int) -> str:
        """Returns the name of the innermost function or class around a line, decorators included."""
        names = [
            node.name
            for node in self._scopes
            if min(one.lineno for one in (node, *node.decorator_list)) <= line <= (node.end_lineno or 0)
        ]
        return names[-1] if names else "<module>"

    def edited(self, edits: list[Edit]) -> str:
        """Returns the whole source with these edits."""
        source = self.source
        for start, end, text in sorted(edits, reverse=True):
            source = source[:start] + text.encode() + source[end:]
        return source.decode()


def name_of(node: ast.expr) -> str:
    """Returns the last part of the called name."""
    return node.attr if isinstance(node, ast.Attribute) else node.id if isinstance(node, ast.Name) else ""


def is_call_of(node: ast.stmt, names: set[str]) -> bool:
    """Returns whether a statement consists only of a call to one of these."""
    call = node.value if isinstance(node, ast.Expr) else None
    call = call.value if isinstance(call, ast.Await) else call
    return isinstance(call, ast.Call) and name_of(call.func) in names
