"""Mistakes that leave out a part of an expression. A short solution has few others."""

import ast
from collections.abc import Iterator, Sequence

from change import Change, Editor
from editing import drop
from program import OUTPUT, Edit, Program, is_call_of, name_of
from project import Definition
from syntax import walk_head

#: These return the same kind of thing as they are called on, so the code still runs without them.
REFINEMENTS = {
    *("where", "filter", "filter_by", "order_by", "limit", "offset", "distinct", "desc", "with_for_update"),
    *("lower", "upper", "casefold", "strip", "rstrip", "lstrip", "removeprefix", "removesuffix", "copy", "model_copy"),
}
#: Each argument of these is one more condition, key or bound.
VARIADIC = {"where", "filter", "order_by", "and_", "or_", "gather"}


def omissions(definition: Definition) -> Iterator[Change]:
    editor = Editor(definition)
    for head in (statement.node for statement in definition.statements):
        if not (isinstance(head, ast.stmt) and is_call_of(head, OUTPUT)):
            for node in walk_head(head):
                for prior, line, edit in _in_expression(editor.program, node):
                    yield Change(prior, (line, line), editor.edit(edit))


def _in_expression(program: Program, node: ast.AST) -> Iterator[tuple[float, int, Edit]]:
    match node:
        case ast.Call(ast.Attribute(owner, name)) if name in REFINEMENTS:
            yield 0.8, node.end_lineno or node.lineno, program.replace(node, program.text(owner))
    match node:
        case ast.Call(function, [_, _, *_] as arguments) if name_of(function) in VARIADIC:
            yield from _without_each(program, 0.8, [(one, one) for one in arguments])
        case ast.Call(function, [_, _] as arguments) if name_of(function) in ("min", "max"):
            yield from ((0.6, node.lineno, program.replace(node, program.text(one))) for one in arguments)
        case ast.Tuple([_, _, *_] as items, ast.Load()) | ast.List([_, _, *_] as items) | ast.Set([_, _, *_] as items):
            if all(isinstance(one, ast.Constant | ast.Attribute) for one in items):
                yield from _without_each(program, 0.5, [(one, one) for one in items])
        case ast.Dict([_, _, *_] as keys, values) if all(keys):
            yield from _without_each(
                program, 0.3, [(key, value) for key, value in zip(keys, values, strict=True) if key]
            )
        case ast.comprehension(_, source, [*_, last]):
            yield 0.6, last.lineno, Edit(program.place(source)[1], program.place(last)[1], "")


def _without_each(
    program: Program, prior: float, items: Sequence[tuple[ast.expr, ast.expr]]
) -> Iterator[tuple[float, int, Edit]]:
    for i, (first, _) in enumerate(items):
        yield prior, first.lineno, drop(program, items, i)
