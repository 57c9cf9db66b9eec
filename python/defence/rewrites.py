"""Edits that cannot change what a program does. Each states the conditions under which that holds."""

import ast
import re
from collections.abc import Iterator
from typing import NamedTuple

from editing import Code
from naming import name_constant, name_result
from program import Edit, name_of
from syntax import Function, Jump, bound_by, first_line, last_line

MIRRORED: dict[type[ast.cmpop], str] = {
    ast.Lt: ">",
    ast.LtE: ">=",
    ast.Gt: "<",
    ast.GtE: "<=",
    ast.Eq: "==",
    ast.NotEq: "!=",
}
#: Only these pairs are opposites for every object. `a < b` and `a >= b` can both be false.
NEGATED: dict[type[ast.cmpop], str] = {ast.Is: "is not", ast.IsNot: "is", ast.In: "not in", ast.NotIn: "in"}
#: With these, a program can see the names of its variables.
REFLECTION = {"locals", "vars", "globals", "dir", "eval", "exec", "currentframe", "_getframe"}
#: The order of their keyword arguments means nothing.
DECLARATIONS = {"Field", "Query", "Path", "Header", "Body", "HTTPException", "JSONResponse"}
FRAMEWORKS = {"fastapi", "fastapi.exceptions", "starlette.exceptions", "pydantic", "sqlmodel", "fastapi.responses"}


class Rewrite(NamedTuple):
    kind: str
    weight: float
    first: int
    last: int
    edits: list[Edit]

    def distance(self, line: int) -> int:
        return max(0, self.first - line, line - self.last)


class Rewrites:
    def __init__(self, code: Code) -> None:
        self._code = code
        self._program = code.program
        self._may_name = not any(isinstance(one, ast.Call) and name_of(one.func) in REFLECTION for one in code.nodes)
        self._bindings = [name for one in code.nodes if (name := bound_by(one))]

    def within(self, scope: ast.AST) -> Iterator[Rewrite]:
        for node in ast.walk(scope):
            # `f"{x=}"` prints its source, and a pattern cannot hold a name instead of a value.
            if any(isinstance(one, ast.JoinedStr | ast.TemplateStr | ast.pattern) for one in self._code.around(node)):
                continue
            match node:
                case ast.Constant():
                    yield from self._extract_constant(node)
                case ast.Compare():
                    yield from self._mirror(node)
                case ast.Call():
                    yield from self._reorder_keywords(node)
                    yield from self._name_arguments(node)
                case ast.If():
                    yield from self._exchange_branches(node)
                    yield from self._add_else(node)
                case ast.IfExp():
                    yield from self._exchange_values(node)
                case ast.FunctionDef() | ast.AsyncFunctionDef():
                    yield from self._rename(node)
                case ast.Assign([ast.Name() as target], ast.Constant(value)) if node in self._program.tree.body:
                    if type(value) in (int, float, str, bool):
                        end = self._program.place(target)[1]
                        yield rewrite_of("annotate", 1, node, Edit(end, end, f": {type(value).__name__}"))
            if isinstance(node, ast.stmt):
                yield from self._extract_variable(node)

    def _is_free(self, name: str) -> bool:
        return self._may_name and self._code.is_free(name)

    def _is_from_framework(self, name: str) -> bool:
        imports = (one for one in self._program.tree.body if isinstance(one, ast.ImportFrom) and not one.level)
        names = (alias for one in imports if one.module in FRAMEWORKS for alias in one.names if not alias.asname)
        return self._bindings.count(name) == 1 and any(alias.name == name for alias in names)

    def _extract_constant(self, node: ast.Constant) -> Iterator[Rewrite]:
        """A new global, bound once before the statement, has the same value as the literal."""
        around = list(self._code.around(node))
        top, name = around[-2], name_constant(node, around)
        if isinstance(top, ast.stmt) and self._code.has_own_lines(top) and self._is_free(name):
            lines = self._program.source.splitlines(keepends=True)
            at = sum(map(len, lines[: first_line(top) - 1]))
            gap = "\n\n\n" if isinstance(top, Function | ast.ClassDef) else "\n"
            definition = Edit(at, at, f"{name} = {_standing_alone(self._program.text(node))}{gap}")
            yield rewrite_of("constant", 2, node, definition, self._program.replace(node, name))

    def _extract_variable(self, node: ast.stmt) -> Iterator[Rewrite]:
        """What a statement evaluates first, and only once, can be evaluated just before it."""
        match node:
            case ast.If(ast.Compare() | ast.BoolOp() | ast.Call() as value):
                pass
            case ast.Return(
                ast.Call() | ast.Await() | ast.Dict() | ast.BinOp() | ast.Compare() | ast.ListComp() as value
            ):
                pass
            case ast.For(iter=ast.Call() as value):
                pass
            case ast.Assign([ast.Name()], ast.Call(ast.Attribute(ast.Call() as value))):
                pass
            case _:
                return
        scope = next((one for one in self._code.around(node) if isinstance(one, Function | ast.ClassDef)), None)
        name = next(filter(self._is_free, name_result(node, value)), None)
        if name and isinstance(scope, Function) and self._code.has_own_lines(node):
            text, start = self._program.text(value), self._program.place(node)[0]
            assignment = Edit(start, start, f"{name} = {_standing_alone(text)}\n{self._code.indent(node)}")
            yield rewrite_of("variable", 2, value, assignment, self._program.replace(value, name))

    def _mirror(self, node: ast.Compare) -> Iterator[Rewrite]:
        """Python falls back on the mirrored operator. Plain operands have no effects whose order could matter."""
        left, right, symbol = node.left, node.comparators[0], MIRRORED.get(type(node.ops[0]))
        if len(node.ops) == 1 and symbol and is_plain(left) and is_plain(right):
            weight = 0.3 if isinstance(right, ast.Constant) else 2
            text = f"{self._program.text(right)} {symbol} {self._program.text(left)}"
            yield rewrite_of("mirror", weight, node, self._program.replace(node, text))

    def _reorder_keywords(self, node: ast.Call) -> Iterator[Rewrite]:
        if isinstance(node.func, ast.Name) and node.func.id in DECLARATIONS and self._is_from_framework(node.func.id):
            for pair in zip(node.keywords, node.keywords[1:], strict=False):
                if all(one.arg and is_plain(one.value) for one in pair):
                    texts = [f"{one.arg}={self._program.text(one.value)}" for one in reversed(pair)]
                    edits = (Edit(*self._program.place(one), text) for one, text in zip(pair, texts, strict=True))
                    yield rewrite_of("order", 1.5, node, *edits)

    def _name_arguments(self, node: ast.Call) -> Iterator[Rewrite]:
        """The arguments keep their order, and the callee's parameters are known."""
        if not isinstance(node.func, ast.Name) or any(isinstance(one, ast.Starred) for one in node.args):
            return
        name, parameters = node.func.id, []
        if name == "HTTPException" and self._is_from_framework(name):
            parameters = ["status_code", "detail", "headers"]
        for one in self._program.tree.body:
            if isinstance(one, Function) and one.name == name and self._bindings.count(name) == 1:
                if not one.decorator_list and not one.args.posonlyargs:
                    parameters = [parameter.arg for parameter in one.args.args]
        starts = [self._program.place(one)[0] for one in node.args]
        # A bracket before an argument is not part of its node.
        is_bare = not any(isinstance(one, ast.GeneratorExp | ast.NamedExpr) for one in node.args) and all(
            self._program.source[:start].rstrip().endswith(b"," if i else f"{name}(".encode())
            for i, start in enumerate(starts)
        )
        if 0 < len(starts) <= len(parameters) and is_bare:
            edits = (Edit(start, start, f"{parameter}=") for start, parameter in zip(starts, parameters, strict=False))
            yield rewrite_of("keywords", 1.5, node, *edits)

    def _negation(self, test: ast.expr) -> str:
        """Only for a condition, where nothing but its truth matters."""
        program = self._program
        match test:
            case ast.UnaryOp(ast.Not(), operand) if is_plain(operand):
                return program.text(operand)
            case ast.Compare(left, [operator], [right]) if (
                type(operator) in NEGATED and is_plain(left) and is_plain(right)
            ):
                return f"{program.text(left)} {NEGATED[type(operator)]} {program.text(right)}"
            case _:
                return f"not {program.text(test)}" if is_plain(test) else f"not ({program.text(test)})"

    def _exchange_values(self, node: ast.IfExp) -> Iterator[Rewrite]:
        if is_plain(node.body) and is_plain(node.orelse):
            body, other = self._program.text(node.body), self._program.text(node.orelse)
            text = f"{other} if {self._negation(node.test)} else {body}"
            yield rewrite_of("branches", 2, node, self._program.replace(node, text))

    def _block(self, body: list[ast.stmt]) -> Edit:
        start, end = self._program.place(body[0])[0], self._program.place(body[-1])[1]
        return Edit(start, end, self._program.source[start:end].decode())

    def _can_move(self, body: list[ast.stmt]) -> bool:
        """A string of several lines would change with its indentation, and a decorator is outside its statement."""
        nodes = [one for statement in body for one in ast.walk(statement)]
        strings = (one for one in nodes if isinstance(one, ast.Constant | ast.JoinedStr | ast.TemplateStr))
        return (
            all(map(self._code.has_own_lines, body))
            and all(one.lineno == one.end_lineno for one in strings)
            and not any(isinstance(one, Function | ast.ClassDef | ast.Global | ast.Nonlocal) for one in nodes)
        )

    def _exchange_branches(self, node: ast.If) -> Iterator[Rewrite]:
        branches = node.body, node.orelse
        if (
            node.orelse
            and all(map(self._can_move, branches))
            and self._code.indent(node.body[0]) == self._code.indent(node.orelse[0])
        ):
            one, other = map(self._block, branches)
            test = self._program.replace(node.test, self._negation(node.test))
            yield rewrite_of("branches", 2, node, test, one._replace(text=other.text), other._replace(text=one.text))

    def _add_else(self, node: ast.If) -> Iterator[Rewrite]:
        """What follows a block that always jumps away runs only if the condition is false."""
        body = getattr(self._code.parents[node], "body", [])
        if node.orelse or not isinstance(node.body[-1], Jump) or not isinstance(body, list) or node not in body:
            return
        rest = body[body.index(node) + 1 :]
        if rest and last_line(rest[-1]) - rest[0].lineno < 6 and self._can_move([node, *node.body, *rest]):
            block, indent = self._block(rest), self._code.indent(node.body[0])
            step = indent.removeprefix(self._code.indent(node))
            text = f"else:\n{indent}" + re.sub(r"\n(?=.)", f"\n{step}", block.text)
            yield Rewrite("else", 1, rest[0].lineno, last_line(rest[-1]), [block._replace(text=text)])

    def _rename(self, function: Function) -> Iterator[Rewrite]:
        """A variable that only assignments bind, in a function without inner scopes, is nobody else's business."""
        nodes = [one for statement in function.body for one in ast.walk(statement)]
        apart = Function | ast.ClassDef | ast.Lambda | ast.Global | ast.Nonlocal | ast.Match | ast.TemplateStr
        if any(isinstance(one, apart) for one in nodes):
            return
        names = [one for one in nodes if isinstance(one, ast.Name)]
        fixed = {bound_by(one) for one in (*ast.walk(function.args), *nodes) if not isinstance(one, ast.Name)}
        targets = (one for loop in nodes if isinstance(loop, ast.comprehension) for one in ast.walk(loop.target))
        fixed |= {bound_by(one) for one in targets}
        for text in (self._program.text(one) for one in nodes if isinstance(one, ast.JoinedStr)):
            fixed |= set(re.findall(r"\w+", text)) if re.search(r"=\s*[}!:]", text) else set()
        for old in sorted({one.id for one in names if isinstance(one.ctx, ast.Store)} - fixed):
            new = next(filter(self._is_free, (f"current_{old}", f"this_{old}")), None)
            if new and not old.startswith(("_", "is_", "has_", "current_", "this_")):
                uses = [one for one in names if one.id == old]
                edits = [self._program.replace(one, new) for one in uses]
                yield from (rewrite_of("rename", 1 / len(uses), one, *edits) for one in uses)


def rewrite_of(kind: str, weight: float, node: ast.expr | ast.stmt, *edits: Edit) -> Rewrite:
    return Rewrite(kind, weight, node.lineno, last_line(node), list(edits))


def is_plain(node: ast.expr) -> bool:
    """Whether it only reads a value, and needs no brackets anywhere."""
    match node:
        case ast.Attribute(owner):
            return is_plain(owner) and node.lineno == node.end_lineno
        case ast.Subscript(owner, ast.Constant()):
            return is_plain(owner)
        case _:
            return isinstance(node, ast.Name | ast.Constant) and node.lineno == node.end_lineno


def _standing_alone(text: str) -> str:
    """An expression may owe its line breaks to brackets that are not part of it."""
    try:
        ast.parse(text, mode="eval")
    except SyntaxError:
        return f"({text})"
    return text
