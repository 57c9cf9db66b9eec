"""Changes to one expression of the learner's, most of which need no model solution."""

import ast
from collections.abc import Iterator

from change import Change, Editor, needs_brackets
from features import Vocabulary, contexts_in, likeness, likeness_of_names
from program import OUTPUT, Edit, is_call_of, name_of
from project import Definition, Project
from syntax import Function, children_of, last_line, walk_head

COMPARISONS: dict[type[ast.cmpop], list[str]] = {
    ast.Lt: ["<=", ">=", ">"],
    ast.LtE: ["<", ">=", ">"],
    ast.Gt: [">=", "<=", "<"],
    ast.GtE: [">", "<=", "<"],
    ast.Eq: ["!=", ">=", "<="],
    ast.NotEq: ["=="],
    ast.In: ["not in"],
    ast.NotIn: ["in"],
    ast.Is: ["is not"],
    ast.IsNot: ["is"],
}
ARITHMETIC: dict[type[ast.operator], list[str]] = {
    ast.Add: ["-", "*"],
    ast.Sub: ["+"],
    ast.Mult: ["/", "**", "+"],
    ast.Div: ["*", "//"],
    ast.FloorDiv: ["/"],
    ast.Pow: ["*"],
}
CONFUSED = [
    ("min", "max"),
    ("any", "all"),
    ("ceil", "floor"),
    ("time", "monotonic"),
    ("pop", "popleft", "get"),
    ("append", "appendleft", "extend"),
    ("asc", "desc"),
    ("inc", "dec", "set"),
    ("commit", "flush", "rollback"),
    ("send", "send_and_wait"),
    ("ack", "nack", "reject"),
    ("ge", "gt"),
    ("le", "lt"),
    ("exclude_unset", "exclude_none", "exclude_defaults"),
    ("is_success", "is_error", "is_server_error", "is_client_error"),
]
STATUSES = [
    (200, 201, 202, 204),
    (400, 404, 409, 422),
    (401, 403, 404),
    (409, 412, 428),
    (500, 502, 503, 504),
    (429, 503),
    (400, 500),
]

#: A prior, and the edits.
Slip = tuple[float, list[Edit]]


class Slips:
    def __init__(
        self, project: Project, definition: Definition, numbers: list[str], confuses_locals: bool = True
    ) -> None:
        """`numbers`: those that the model solution has and the learner's code lacks.

        To take one local variable for another seldom makes sense as code, unless it corrects such a mistake.
        """
        self._confuses_locals = confuses_locals
        self._numbers = numbers[:4]
        self._editor = Editor(definition)
        self._program = definition.module.program
        self._definition = definition
        self._constants = project.constants_of(definition.module)
        self._methods = {one.name for one in project.methods}
        self._coroutines = project.coroutines if isinstance(definition.node, ast.AsyncFunctionDef) else set()
        statements = definition.statements if confuses_locals else []
        self._contexts = contexts_in(statements, Vocabulary(definition.locals, {}))
        self._attributes: dict[str, set[str]] = {}
        for node in (node for one in definition.module.definitions for node in one.nodes):
            if isinstance(node, ast.Attribute):
                self._attributes.setdefault(self._program.text(node.value), set()).add(node.attr)

    def changes(self) -> Iterator[Change]:
        for statement in self._definition.statements:
            head = statement.node
            if isinstance(head, ast.stmt) and is_call_of(head, OUTPUT):
                continue
            if isinstance(head, ast.stmt):
                yield from self._as_changes(head.lineno, head.lineno, self._in_statement(head))
            for parent in walk_head(head):
                for field, node in children_of(parent):
                    if isinstance(node, ast.expr | ast.keyword) and field != "returns":
                        yield from self._as_changes(
                            node.lineno, last_line(node), self._in_expression(node, parent, field)
                        )

    def _as_changes(self, first: int, last: int, slips: Iterator[Slip]) -> Iterator[Change]:
        return (Change(prior, (first, last), self._editor.edit(*edits)) for prior, edits in slips)

    def _in_statement(self, node: ast.stmt) -> Iterator[Slip]:
        program = self._program
        match node:
            case ast.Break():
                yield 0.6, [program.replace(node, "continue")]
            case ast.Continue():
                yield 0.6, [program.replace(node, "break")]
                yield 0.3, [program.replace(node, "return")]
            case ast.Return(ast.Call() as call) if name_of(call.func).endswith(("Error", "Exception")):
                yield 1, [program.replace(node, f"raise {program.text(call)}")]
            case ast.Expr(ast.Attribute() | ast.Name() as function):
                yield 1, [program.replace(node, f"{program.text(function)}()")]
            case ast.AugAssign(target, operator, value):
                yield 0.4, [program.between(target, value, " -= " if isinstance(operator, ast.Add) else " += ")]
                yield 0.3, [program.between(target, value, " = ")]
            case ast.Assign([ast.Attribute() | ast.Subscript() as target], value) if not isinstance(value, ast.Call):
                yield 0.15, [program.between(target, value, " += ")]
            case ast.If(ast.Name() | ast.Attribute() | ast.Call() | ast.Await() as test):
                yield 0.5, [program.replace(test, f"not {program.text(test)}")]
                yield 0.3, [program.replace(test, f"{program.text(test)} is not None")]
        if isinstance(node, ast.Return) and any(
            isinstance(one, ast.For | ast.While | ast.AsyncFor) for one in self._definition.nodes
        ):
            yield 0.15, [program.replace(node, "continue")]

    def _in_expression(self, node: ast.expr | ast.keyword, parent: ast.AST, field: str) -> Iterator[Slip]:
        program = self._program

        def instead(prior: float, part: ast.expr) -> Slip:
            text = program.text(part)
            return prior, [Edit(*program.place(node), f"({text})" if needs_brackets(part, parent) else text)]

        match node:
            case ast.Compare(left, operators, rights):
                for one, operator, other in zip([left, *rights], operators, rights, strict=False):
                    for i, symbol in enumerate(COMPARISONS[type(operator)]):
                        yield 0.9 - 0.25 * i, [self._operator(one, other, symbol)]
            case ast.BoolOp(operator, values):
                word = "or" if isinstance(operator, ast.And) else "and"
                yield 0.7, [self._operator(one, other, word) for one, other in zip(values, values[1:], strict=False)]
                for dropped in values:
                    rest = [
                        f"({program.text(one)})" if isinstance(one, ast.BoolOp) else program.text(one)
                        for one in values
                        if one is not dropped
                    ]
                    yield 0.6, [program.replace(node, (" and " if word == "or" else " or ").join(rest))]
            case ast.UnaryOp(ast.Not() | ast.USub(), operand):
                yield instead(0.6, operand)
                if isinstance(node.op, ast.Not):
                    yield 0.4, [program.replace(node, f"{program.text(operand)} is None")]
            case ast.BinOp(left, operator, right):
                for i, symbol in enumerate(ARITHMETIC.get(type(operator), [])):
                    yield 0.45 - 0.15 * i, [self._operator(left, right, symbol)]
                yield instead(0.5 if isinstance(right, ast.Constant) else 0.25, left)
                yield instead(0.15, right)
                if isinstance(operator, ast.Sub | ast.Div):
                    yield 0.4, self._exchange(left, right)
            case ast.IfExp(_, body, other):
                yield 0.5, self._exchange(body, other)
                yield from (instead(0.2, one) for one in (body, other))
            case ast.Constant(bool(value)):
                yield 0.6, [program.replace(node, str(not value))]
            case ast.Constant(int(value) | float(value)):
                yield from ((prior, [program.replace(node, f"{other:g}")]) for prior, other in _other_numbers(value))
                yield from ((0.2, [program.replace(node, other)]) for other in self._numbers)
            case ast.Call(function, arguments):
                if name_of(function) in self._coroutines and not isinstance(parent, ast.Await) and field != "args":
                    text = f"await {program.text(node)}"
                    is_owner = isinstance(parent, ast.Attribute | ast.Subscript)
                    yield 1, [program.replace(node, f"({text})" if is_owner else text)]
                if len(arguments) == 2:
                    yield 0.2, self._exchange(*arguments)
                if (
                    len(arguments) == 1
                    and isinstance(function, ast.Name)
                    and function.id in ("int", "round", "abs", "sorted", "reversed", "set")
                ):
                    yield instead(0.25, arguments[0])
            case ast.keyword(str(name)):
                start, end = program.place(node)
                rest = program.source[end:]
                yield 0.3, [Edit(start, end + (rest.index(b",") + 1 if rest.lstrip().startswith(b",") else 0), "")]
                yield from ((0.5, [Edit(start, start + len(name), other)]) for other in _confused_with(name))
            case ast.Attribute(value, name):
                end = program.place(node)[1]
                others = dict.fromkeys(_confused_with(name), 0.4)
                if field != "func":
                    siblings = sorted(self._attributes[program.text(value)] - {name} - self._methods)
                    others |= {one: 0.1 + 0.3 * likeness_of_names(name, one) for one in siblings[:6]}
                    if name in self._methods:
                        yield 0.8, [Edit(end, end, "()")]
                yield from ((prior, [Edit(end - len(name.encode()), end, other)]) for other, prior in others.items())
            case ast.Name(name, ast.Load()):
                yield from ((prior, [program.replace(node, other)]) for prior, other in self._other_names(name, field))
        is_index = isinstance(parent, ast.Slice) or field == "slice"
        is_bound = is_index or isinstance(parent, ast.Call) and name_of(parent.func) in ("range", "limit")
        if is_bound and field != "func" and isinstance(node, ast.Name | ast.Attribute | ast.Call):
            yield from ((0.45, [program.replace(node, f"{program.text(node)} {sign} 1")]) for sign in "+-")

    def _other_names(self, name: str, field: str) -> Iterator[tuple[float, str]]:
        if field == "func":
            yield from ((0.5, other) for other in _confused_with(name))
        elif name in self._constants:
            yield from (
                (0.1 + 0.3 * likeness_of_names(name, other), other)
                for other in list(self._constants)[:8]
                if other != name
            )
        elif not self._confuses_locals:
            return
        elif name in self._definition.locals and name != "self" and isinstance(self._definition.node, Function):
            for other in sorted(self._definition.locals - {name, "self"}):
                alike = likeness(self._contexts[name], self._contexts[other]) + likeness_of_names(name, other)
                if alike > 0.25:
                    yield min(0.4, 0.4 * alike), other

    def _operator(self, left: ast.expr, right: ast.expr, symbol: str) -> Edit:
        """Keeps the brackets and line breaks around the operator."""
        start, end, _ = self._program.between(left, right, "")
        text = self._program.source[start:end].decode()
        return Edit(start, end, text.replace(text.strip("() \n"), symbol, 1))

    def _exchange(self, one: ast.expr, other: ast.expr) -> list[Edit]:
        return [
            self._program.replace(one, self._program.text(other)),
            self._program.replace(other, self._program.text(one)),
        ]


def _confused_with(name: str) -> list[str]:
    return [other for group in CONFUSED if name in group for other in group if other != name]


def _other_numbers(value: float) -> list[tuple[float, float]]:
    statuses = [(0.35, other) for group in STATUSES if value in group for other in group if other != value]
    near = [(0.45, value + 1), (0.45, value - 1)] if value == int(value) else []
    return statuses or [*near, *((0.15, value * factor) for factor in (10, 0.1) if value)]
