"""Changes to the order and nesting of the learner's statements, which need no model solution."""

import ast
from collections.abc import Iterator

from change import Change, Editor, after, before, span_of
from program import OUTPUT, is_call_of, name_of
from project import Definition, Patch
from syntax import (
    Clause,
    Function,
    Jump,
    Loop,
    Statement,
    bodies_of,
    first_line,
    is_docstring,
    last_line,
    last_line_of_head,
)

#: How many statements one is moved past.
FARTHEST = 4


def rearrangements(definition: Definition) -> Iterator[Change]:
    editor = Editor(definition)
    for statement in definition.statements[1:]:
        node = statement.node
        if (
            isinstance(node, Function | ast.Pass | ast.Global)
            or isinstance(node, ast.stmt)
            and is_call_of(node, OUTPUT)
        ):
            continue
        if not _may_end_a_loop(statement):
            prior = 0.15 if isinstance(node, ast.Return | ast.With | ast.AsyncWith | ast.Try | Loop) else 0.4
            yield Change(prior, span_of(node), editor.splice(editor.removal(statement)))
        if isinstance(node, ast.stmt) and definition.kind != "class":
            yield from _moves(editor, statement)
            yield from _unwrapped(editor, node)
            yield from _made_global(editor, statement)


def _may_end_a_loop(statement: Statement) -> bool:
    """Without such a statement, a `while` loop could spin for seconds before the lab stops it."""
    if not any(isinstance(one.node, ast.While) for one in statement.blocks()):
        return False
    inner = ast.walk(statement.node)
    return any(
        isinstance(one, ast.AugAssign) or isinstance(one, ast.Call) and name_of(one.func) == "sleep" for one in inner
    )


def _moves(editor: Editor, statement: Statement) -> Iterator[Change]:
    node, body, position = statement.node, statement.body, statement.position

    def move(prior: float, is_before: bool, other: Clause, *named: Clause) -> Change:
        insertion = (before if is_before else after)(other, editor.lines_of(node, column=other.col_offset))
        return Change(prior, span_of(node, *named), editor.splice(editor.removal(statement), insertion), is_move=True)

    for i, other in enumerate(body):
        distance = abs(i - position)
        if (
            0 < distance <= FARTHEST
            and not is_docstring(other)
            and not isinstance(other if i > position else node, Jump)
        ):
            if i > position or distance > 1:
                yield move(0.55 / distance, i < position, other, *([other] if distance == 1 else []))
            for inner in bodies_of(other) if distance == 1 and not isinstance(other, Function) else ():
                if isinstance(inner[0], ast.stmt):
                    yield move(0.3 if i > position else 0.15, True, inner[0])
                    yield move(0.3 if i < position else 0.2, isinstance(inner[-1], Jump), inner[-1])
    blocks = [one.node for one in statement.blocks() if isinstance(one.node, ast.stmt) and one.parent]
    for depth, block in enumerate(blocks[:2]):
        if not isinstance(block, Function) and not (depth == 0 and _may_end_a_loop(statement)):
            yield move((0.4 if position == 0 else 0.2) / (1 + depth), True, block)
            yield move((0.5 if node is body[-1] else 0.2) / (1 + depth), False, block)


def _unwrapped(editor: Editor, node: ast.stmt) -> Iterator[Change]:
    """Runs a block's statements without the block."""
    if isinstance(node, ast.If | ast.With | ast.AsyncWith | ast.Try) and not isinstance(node.body[-1], ast.Raise):
        lines = editor.lines_of(node.body[0], node.body[-1], node.col_offset)
        yield Change(
            0.25, (node.lineno, last_line_of_head(node)), editor.splice((first_line(node), last_line(node), lines))
        )


def _made_global(editor: Editor, statement: Statement) -> Iterator[Change]:
    """Creates an object once, instead of in each call."""
    definition, node = editor.definition, statement.node
    match node:
        case ast.Assign([ast.Name(name)], ast.Call() | ast.Dict() | ast.List() as value) if not definition.module.binds(
            name
        ):
            if not any(isinstance(one, ast.Name) and one.id in definition.locals for one in ast.walk(value)):
                at = (definition.owner or definition).first - 1
                created = Patch(definition.module.path, at, at, [*editor.lines_of(node, column=0), "", ""])
                yield Change(0.3, span_of(node), editor.splice(editor.removal(statement)), [created])
