"""A small change to one definition, and the operations on text from which such changes are made."""

import ast
from collections.abc import Sequence
from typing import NamedTuple

from program import Edit
from project import Definition, Patch
from syntax import Clause, Statement, first_line, indented, last_line, last_line_of_head

#: A longer statement is named by its head.
MAX_SPAN_LINES = 5
#: These bind more tightly than anything that they can be put into.
ATOMS = (
    ast.Name | ast.Constant | ast.Attribute | ast.Call | ast.Subscript | ast.JoinedStr | ast.List | ast.Dict | ast.Set
)
OPERATORS = ast.BinOp | ast.BoolOp | ast.UnaryOp | ast.Compare | ast.Attribute | ast.Subscript | ast.Await | ast.IfExp

Span = tuple[int, int]


class Change(NamedTuple):
    """`prior`: how often mistakes are of this kind, from 0 to 1. `span`: the lines to name. `lines`: the new definition."""

    prior: float
    span: Span
    lines: list[str]
    additions: Sequence[Patch] = ()
    #: It only adds code, between the lines of `span` or after its only one.
    is_addition: bool = False
    #: It changes the order or the nesting of statements.
    is_move: bool = False


def span_of(*nodes: Clause) -> Span:
    first, last = min(map(first_line, nodes)), max(map(last_line, nodes))
    return (first, last) if last - first < MAX_SPAN_LINES else (first, max(map(last_line_of_head, nodes)))


def needs_brackets(node: ast.AST, parent: ast.AST) -> bool:
    if isinstance(parent, ast.BoolOp) and isinstance(node, ast.Compare | ast.UnaryOp):
        return False
    return isinstance(parent, OPERATORS) and not isinstance(node, ATOMS)


class Editor:
    """Each method returns the lines of the definition with one edit."""

    def __init__(self, definition: Definition) -> None:
        self.definition = definition
        self.program = definition.module.program

    def edit(self, *edits: Edit) -> list[str]:
        definition = self.definition
        lines = self.program.edited(list(edits)).split("\n")
        return lines[definition.first - 1 : len(lines) - (len(definition.module.lines) - definition.last)]

    def replace(self, node: ast.expr | ast.stmt | ast.keyword, text: str) -> list[str]:
        return self.edit(Edit(*self.program.place(node), text))

    def splice(self, *parts: tuple[int, int, list[str]]) -> list[str]:
        """Each part replaces the lines from one number to another. To insert before line 7, replace 7 to 6."""
        lines, offset = self.definition.lines, self.definition.first
        for first, last, new in sorted(parts, key=lambda part: part[:2], reverse=True):
            lines[first - offset : last + 1 - offset] = new
        return lines

    def lines_of(self, first: Clause, last: Clause | None = None, column: int | None = None) -> list[str]:
        lines = self.definition.module.lines[first_line(first) - 1 : last_line(last or first)]
        return lines if column is None else indented(lines, column - first.col_offset)

    def removal(self, statement: Statement) -> tuple[int, int, list[str]]:
        node = statement.node
        is_alone = len(statement.body) == 1
        return first_line(node), last_line(node), [" " * node.col_offset + "pass"] if is_alone else []


def before(node: Clause, lines: list[str]) -> tuple[int, int, list[str]]:
    return first_line(node), first_line(node) - 1, lines


def after(node: Clause, lines: list[str]) -> tuple[int, int, list[str]]:
    return last_line(node) + 1, last_line(node), lines
