"""Questions about syntax trees."""

import ast
from collections.abc import Iterator
from typing import NamedTuple

Function = ast.FunctionDef | ast.AsyncFunctionDef
Loop = ast.For | ast.AsyncFor | ast.While
Jump = ast.Return | ast.Raise | ast.Break | ast.Continue
Clause = ast.stmt | ast.ExceptHandler
BODIES = ("body", "handlers", "orelse", "finalbody")


class Statement(NamedTuple):
    """A statement or an `except` clause, its neighbours, and the block that it is in."""

    node: Clause
    body: list[Clause]
    parent: Statement | None

    @property
    def position(self) -> int:
        return self.body.index(self.node)

    def blocks(self) -> Iterator[Statement]:
        """Yields the statements around it, innermost first."""
        if self.parent is not None:
            yield self.parent
            yield from self.parent.blocks()


def first_line(node: Clause) -> int:
    """Counts decorators as part of a definition."""
    return min(one.lineno for one in (node, *getattr(node, "decorator_list", [])))


def last_line(node: Clause | ast.expr | ast.keyword) -> int:
    return node.end_lineno or node.lineno


def bodies_of(node: Clause) -> list[list[Clause]]:
    if isinstance(node, ast.Match):
        return [list(case.body) for case in node.cases]
    return [body for field in BODIES if (body := getattr(node, field, None))]


def last_line_of_head(node: Clause) -> int:
    """A block's head ends before its first statement."""
    if not bodies_of(node):
        return last_line(node)
    return max([node.lineno, *(getattr(one, "end_lineno", None) or 0 for one in walk_head(node) if one is not node)])


def is_docstring(node: Clause) -> bool:
    return isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)


def statements_in(node: Clause) -> list[Statement]:
    """Returns a statement and all those within it, in the order of the text."""

    def visit(statement: Statement) -> Iterator[Statement]:
        yield statement
        for body in bodies_of(statement.node):
            for inner in body:
                if not is_docstring(inner):
                    yield from visit(Statement(inner, body, statement))

    return list(visit(Statement(node, [node], None)))


def children_of(node: ast.AST) -> Iterator[tuple[str, ast.AST]]:
    """Yields the parts of a node with their fields, without nested statements and operators."""
    for field in node._fields:
        value = getattr(node, field, None)
        for one in value if isinstance(value, list) else (value,):
            if isinstance(one, ast.expr | ast.keyword | ast.arguments | ast.arg | ast.withitem | ast.comprehension):
                yield field, one


def walk_head(node: ast.AST) -> list[ast.AST]:
    """Returns a node and its expressions."""
    found = [node]
    for one in found:
        found.extend(child for _, child in children_of(one))
    return found


def bound_by(node: ast.AST) -> str | None:
    """Returns the name that this very node binds."""
    match node:
        case ast.Name(name, ast.Store()) | ast.arg(name):
            return name
        case ast.FunctionDef(name) | ast.AsyncFunctionDef(name) | ast.ClassDef(name):
            return name
        case ast.ExceptHandler(name=name):
            return name
        case ast.alias(name, alias):
            return alias or name.partition(".")[0]
        case _:
            return None


def locals_of(node: ast.stmt) -> set[str]:
    """Returns the names that are local anywhere in a statement of a module or a class."""
    own = (*getattr(node, "targets", ()), getattr(node, "target", None), node)
    inner = list(ast.walk(node))
    shared = {name for one in inner if isinstance(one, ast.Global) for name in one.names}
    return {name for one in inner if one not in own and (name := bound_by(one))} - shared


def literal_of(node: ast.AST | None) -> str | None:
    """Returns a constant's value in a form that is equal for 5 and 5.0. Sentences count as alike."""
    if not isinstance(node, ast.Constant):
        return None
    value = node.value
    if isinstance(value, float) and value.is_integer():
        return repr(int(value))
    return "text" if isinstance(value, str) and value.count(" ") > 1 else repr(value)


def indented(lines: list[str], by: int) -> list[str]:
    """Moves lines to the right, or to the left if `by` is negative."""
    if by >= 0:
        return [" " * by + line if line.strip() else line for line in lines]
    return [line[min(-by, len(line) - len(line.lstrip())) :] for line in lines]


def parse_lines(lines: list[str]) -> ast.stmt | None:
    """Parses one statement, which may be indented. Its first line has the number 2."""
    is_indented = lines[0][:1].isspace()
    try:
        [first, *_] = ast.parse("\n".join(["if True:" if is_indented else "", *lines])).body
    except SyntaxError, ValueError:
        return None
    return first.body[0] if is_indented and isinstance(first, ast.If) else first
