"""One file's syntax tree, with the edits that a person would make to its text."""

import ast
import builtins
import keyword
import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import count

from change import ATOMS, OPERATORS
from program import Edit, Program
from syntax import Function, bound_by, first_line, indented, is_docstring, last_line

With = ast.With | ast.AsyncWith
Item = ast.expr | ast.keyword
#: Libraries that have the same interface.
ALIASES = {"httpx2": "httpx", "sqlmodel": "sqlalchemy"}


class Code:
    def __init__(self, program: Program, taken: Iterable[str] = ()) -> None:
        """`taken`: more words that no new name may be."""
        self.program = program
        self.text = program.text
        self.replace = program.replace
        self.nodes = list(ast.walk(program.tree))
        self.parents = {child: node for node in self.nodes for child in ast.iter_child_nodes(node)}
        self.words = {*re.findall(r"\w+", program.source.decode()), *taken, *keyword.kwlist, *dir(builtins)}
        self._lines = program.source.decode().split("\n")
        self._imports: dict[str, str] = {}
        for node in program.tree.body:
            if isinstance(node, ast.Import):
                self._imports |= {
                    bound_by(one) or "": one.name if one.asname else one.name.partition(".")[0] for one in node.names
                }
            elif isinstance(node, ast.ImportFrom) and not node.level:
                self._imports |= {bound_by(one) or "": f"{node.module}.{one.name}" for one in node.names}

    def is_free(self, name: str) -> bool:
        return name.isidentifier() and not name.startswith("_") and name not in self.words

    def around(self, node: ast.AST) -> Iterator[ast.AST]:
        """Yields the nodes that contain it, innermost first."""
        while node in self.parents:
            node = self.parents[node]
            yield node

    def function_of(self, node: ast.AST) -> Function | None:
        return next((one for one in self.around(node) if isinstance(one, Function)), None)

    def statement_of(self, node: ast.AST) -> ast.stmt:
        return next(one for one in (node, *self.around(node)) if isinstance(one, ast.stmt))

    def block_of(self, node: ast.stmt) -> list[ast.stmt]:
        """Returns the statement with its neighbours."""
        blocks = (getattr(self.parents[node], field, None) for field in ("body", "orelse", "finalbody"))
        return next(one for one in blocks if isinstance(one, list) and node in one)

    def origin(self, node: ast.expr) -> str:
        """Returns the full name of something imported, such as `httpx.AsyncClient`; '' for anything else."""
        match node:
            case ast.Attribute(owner, name) if prefix := self.origin(owner):
                return f"{prefix}.{name}"
            case ast.Name(name) if name in self._imports:
                library, dot, rest = self._imports[name].partition(".")
                return ALIASES.get(library, library) + dot + rest
            case _:
                return ""

    def library(self, name: str) -> tuple[str, list[Edit]] | None:
        """Returns how the file can name a library from which it imports, and the import that this takes."""
        real = next((one for one in self._imports.values() if self._library_of(one) == name), None)
        return self.module(real.partition(".")[0]) if real else None

    def module(self, name: str) -> tuple[str, list[Edit]]:
        """Returns how the file can name a module, and the import that this takes."""
        if known := next((alias for alias, full in self._imports.items() if full == name), None):
            return known, []
        alias = f"{name}_module" if any(bound_by(one) == name for one in self.nodes) else name
        return alias, [self.add_import(f"import {name}" if alias == name else f"import {name} as {alias}")]

    @staticmethod
    def _library_of(full: str) -> str:
        library = full.partition(".")[0]
        return ALIASES.get(library, library)

    def add_import(self, text: str) -> Edit:
        """Inserts it among the first group of imports, in the usual order."""
        line, is_first = 0, True
        for node in self.program.tree.body:
            if not (is_docstring(node) or isinstance(node, ast.ImportFrom) and node.module == "__future__"):
                if not isinstance(node, ast.Import | ast.ImportFrom) or (node.lineno > line + 1 and not is_first):
                    break
                own, is_first = self.text(node), False
                if (own[0] == "f", own) > (text[0] == "f", text):
                    line = node.lineno - 1
                    break
            line = last_line(node)
        return self._splice(line + 1, line, [text])

    def fresh(self, *names: str) -> str:
        """Returns the first name that the file does not have yet."""
        numbered = (f"{names[0]}_{number}" for number in count(2))
        return next(one for choices in (names, numbered) for one in choices if self.is_free(one))

    def has_own_lines(self, node: ast.stmt) -> bool:
        """A statement can also follow a colon or a semicolon."""
        before = self._lines[node.lineno - 1].encode()[: node.col_offset]
        after = self._lines[last_line(node) - 1].encode()[node.end_col_offset :].strip()
        return not before.strip() and after[:1] in (b"", b"#") and not self.text(node).startswith("elif")

    def indent(self, node: ast.stmt | ast.ExceptHandler) -> str:
        line = self._lines[node.lineno - 1]
        return line[: len(line) - len(line.lstrip())]

    def step(self, node: ast.stmt) -> str:
        """Returns one more level of indentation."""
        return "\t" if "\t" in self.indent(node) else "    "

    def lines(self, first: ast.stmt, last: ast.stmt | None = None) -> list[str]:
        """Returns the lines of some neighbours, without their indentation."""
        return indented(self._lines[first_line(first) - 1 : last_line(last or first)], -len(self.indent(first)))

    def head(self, node: With) -> list[str]:
        """Returns the lines up to the colon."""
        return self.lines(node)[: self._with_comments(node.body[0]) - node.lineno]

    def _with_comments(self, node: ast.stmt) -> int:
        line = first_line(node)
        while line > 1 and self._lines[line - 2].lstrip().startswith("#"):
            line -= 1
        return line

    def _splice(self, first: int, last: int, lines: Sequence[str], indent: str = "") -> Edit:
        start, end = (sum(len(line.encode()) + 1 for line in self._lines[:number]) for number in (first - 1, last))
        is_beyond = start > len(self.program.source)
        return Edit(start, end, "\n" * is_beyond + "".join(f"{indent}{line}\n" if line else "\n" for line in lines))

    def rewrite(self, node: ast.stmt, lines: Sequence[str], last: ast.stmt | None = None) -> Edit:
        """Replaces statements with lines, to which it gives their indentation."""
        return self._splice(first_line(node), last_line(last or node), lines, self.indent(node))

    def remove(self, node: ast.stmt) -> Edit:
        """The comments above it go too, because they would point at the gap."""
        first, is_alone = self._with_comments(node), len(self.block_of(node)) == 1
        if is_alone and self._lines[first - 2].strip() == "else:":
            return self._splice(first - 1, last_line(node), [])
        return self._splice(first, last_line(node), ["pass"] if is_alone else [], self.indent(node))

    def remove_comments(self, node: ast.stmt) -> Edit:
        return self._splice(self._with_comments(node), first_line(node) - 1, [])

    def insert_before(self, node: ast.stmt, lines: Sequence[str]) -> Edit:
        line = self._with_comments(node)
        return self._splice(line, line - 1, lines, self.indent(node))

    def insert_after(self, node: ast.stmt, lines: Sequence[str], beside: ast.stmt | None = None) -> Edit:
        """`beside`: an outer statement whose indentation the lines get instead."""
        return self._splice(last_line(node) + 1, last_line(node), lines, self.indent(beside or node))

    def move_before(self, nodes: Sequence[ast.stmt], other: ast.stmt) -> list[Edit]:
        lines = [line for node in nodes for line in self.lines(node)]
        return [self.insert_before(other, lines), *map(self.remove, nodes)]

    def substitute(self, node: ast.expr, pattern: str, replacement: str) -> Edit | None:
        """Changes the first match in a node's text, such as a part of some SQL."""
        text, found = re.subn(pattern, replacement, self.text(node), count=1)
        return self.replace(node, text) if found else None

    def scale(self, node: ast.expr, factor: float) -> Edit:
        """Multiplies a number, as a person would write it."""
        if isinstance(node, ast.Constant) and isinstance(node.value, int | float):
            return self.replace(node, f"{node.value * factor:g}")
        text = (
            f"({self.text(node)})" if isinstance(node, OPERATORS) and not isinstance(node, ATOMS) else self.text(node)
        )
        return self.replace(node, f"{text} * {factor:g}")

    def quoted_alike(self, node: ast.expr) -> str:
        """Returns an expression of any file with the quotes that this one prefers. Others would mark it as foreign."""
        text, source = ast.unparse(node), self.program.source
        return text.replace("'", '"') if '"' not in text and source.count(b'"') > source.count(b"'") else text

    def interpolated(self, node: ast.expr) -> str:
        """Returns an expression as a part of an f-string."""
        plain = re.fullmatch(r'f"([^"]*)"|"([^"{}]*)"', self.text(node))
        return plain[1] or plain[2] or "" if plain else f"{{{ast.unparse(node)}}}"

    def leave_with(self, node: With, item: ast.withitem) -> Edit:
        """Removes one context manager."""
        if len(node.items) == 1:
            return self.rewrite(node, self.lines(node.body[0], node.body[-1]))
        spans = [(one.context_expr, one.optional_vars or one.context_expr) for one in node.items]
        return drop(self.program, spans, node.items.index(item))

    def drop_argument(self, call: ast.Call, argument: Item) -> Edit:
        arguments = sorted([*call.args, *call.keywords], key=self.program.place)
        if len(arguments) == 1:
            return Edit(self.program.place(call.func)[1], self.program.place(call)[1], "()")
        return drop(self.program, [(one, one) for one in arguments], arguments.index(argument))

    def set_keyword(self, call: ast.Call, name: str, value: str) -> Edit:
        if given := keyword_of(call, name):
            return self.replace(given.value, value)
        end = self.program.place(call)[1] - 1
        last = max([*call.args, *call.keywords], key=self.program.place, default=None)
        if last is None:
            return Edit(end, end, f"{name}={value}")
        start, end = self.program.place(last)
        before = self.program.source[start - last.col_offset : start].decode()
        is_alone = not before.strip() and last.lineno > call.lineno
        return Edit(end, end, f",\n{before}{name}={value}" if is_alone else f", {name}={value}")


def drop(program: Program, items: Sequence[tuple[Item, Item]], index: int) -> Edit:
    """Removes one of several items that commas separate. Each is given by its first and its last node."""
    places = [(program.place(first)[0], program.place(last)[1]) for first, last in items]
    start, end = (places[0][0], places[1][0]) if index == 0 else (places[index - 1][1], places[index][1])
    return Edit(start, end, "")


def keyword_of(call: ast.Call, name: str) -> ast.keyword | None:
    return next((one for one in call.keywords if one.arg == name), None)


def call_in(node: ast.AST) -> ast.Call | None:
    """Returns the call that an expression, or a statement's whole value, consists of."""
    while isinstance(node, ast.Expr | ast.Assign | ast.AnnAssign | ast.Return | ast.Await) and node.value:
        node = node.value
    return node if isinstance(node, ast.Call) else None


def names_in(node: ast.AST, context: type[ast.expr_context] = ast.Load) -> set[str]:
    return {one.id for one in ast.walk(node) if isinstance(one, ast.Name) and isinstance(one.ctx, context)}
