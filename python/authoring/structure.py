"""Mistakes in which each line looks right: a wrong scope, a moved statement, a dropped argument."""

import ast
from collections.abc import Iterator

from error_paths import CONSTRAINTS
from program import OUTPUT, Edit, Mistake, Program, is_call_of, name_of

# These only describe something to people.
DESCRIPTIVE = {"title", "description", "summary", "detail", "examples", "documentation"}
BLOCKS = {ast.With: "with", ast.AsyncWith: "with", ast.Try: "try", ast.For: "for", ast.AsyncFor: "for", ast.If: "if"}
JUMPS = ast.Return | ast.Raise | ast.Break | ast.Continue


def names_in(node: ast.AST, context: type[ast.expr_context]) -> set[str]:
    return {one.id for one in ast.walk(node) if isinstance(one, ast.Name) and isinstance(one.ctx, context)}


def waits(node: ast.stmt) -> bool:
    return any(isinstance(one, ast.Await | ast.AsyncWith | ast.AsyncFor) for one in ast.walk(node))


def is_guard(node: ast.stmt) -> bool:
    return isinstance(node, ast.If) and isinstance(node.body[-1], JUMPS)


def has_effect(node: ast.stmt) -> bool:
    """Whether a statement does more than compute a local variable or print something."""
    match node:
        case ast.Expr(ast.Call()):
            return not is_call_of(node, OUTPUT)
        case ast.Assign([ast.Attribute() | ast.Subscript()]) | ast.AugAssign() | ast.Delete():
            return True
        case _:
            return waits(node) and not isinstance(node, JUMPS | ast.AsyncFunctionDef)


def moved(program: Program, body: list[ast.stmt]) -> Iterator[Mistake]:
    """Moves an effect across a guard or a wait. Most other neighbours can be swapped without harm."""
    for first, second in zip(body, body[1:], strict=False):
        matters = any(
            (is_guard(one) or waits(one) and has_effect(one)) and has_effect(other)
            for one, other in ((first, second), (second, first))
        )
        if matters and not names_in(first, ast.Store) & names_in(second, ast.Load):
            swapped = [program.replace(first, program.text(second)), program.replace(second, program.text(first))]
            yield Mistake("moved up by one statement", second.lineno, swapped)


def narrowed(
    program: Program, block: ast.With | ast.AsyncWith | ast.Try | ast.For | ast.AsyncFor | ast.If
) -> Iterator[Mistake]:
    """Takes the first or last statement out of a block, such as a lock, a time limit or a transaction."""
    if len(block.body) < 2 or program.text(block).startswith("elif"):
        return
    first, *_, last = block.body
    start, end = program.place(block)
    keyword, new_line = BLOCKS[type(block)], "\n" + " " * block.col_offset

    def outdented(statement: ast.stmt) -> str:
        return program.text(statement).replace("\n" + " " * statement.col_offset, new_line)

    if has_effect(last):
        edits = [program.replace(last, "pass"), Edit(end, end, new_line + outdented(last))]
        yield Mistake(f"after the {keyword} block", last.lineno, edits)
    bound = {name for item in getattr(block, "items", []) for name in names_in(item, ast.Store)}
    if keyword in ("with", "try") and not bound & names_in(first, ast.Load) and not is_call_of(first, OUTPUT):
        edits = [Edit(start, start, outdented(first) + new_line), program.replace(first, "pass")]
        yield Mistake(f"before the {keyword} block", first.lineno, edits)


def shared(program: Program, function: ast.AsyncFunctionDef) -> Iterator[Mistake]:
    """Lets concurrent calls share a variable that each needs again after a wait."""
    seen = {one.arg for one in ast.walk(function.args) if isinstance(one, ast.arg)}
    for place, statement in enumerate(function.body):
        match statement:
            case ast.Assign([ast.Name(name)]) if name not in seen:
                rest = function.body[place + 1 :]
                after_wait = next((rest[i + 1 :] for i, one in enumerate(rest) if waits(one)), [])
                if any(name in names_in(one, ast.Load) for one in after_wait):
                    start = program.place(statement)[0]
                    yield Mistake("shared by all calls", statement.lineno, [Edit(start, start, f"global {name}; ")])
        seen |= names_in(statement, ast.Store)


def dropped(program: Program, call: ast.Call) -> Iterator[Mistake]:
    """Leaves a keyword argument at its default."""
    if name_of(call.func) in OUTPUT:
        return
    for keyword in call.keywords:
        if keyword.arg is not None and keyword.arg not in CONSTRAINTS | DESCRIPTIVE:
            start, end = program.place(keyword)
            rest = program.source[end:]
            if rest.lstrip().startswith(b","):
                end += rest.index(b",") + 1
            yield Mistake(f"without {keyword.arg}", keyword.lineno, [Edit(start, end, "")])


def mistakes_in(program: Program) -> Iterator[Mistake]:
    """Returns them in no particular order."""
    for node in ast.walk(program.tree):
        match node:
            case ast.Call():
                yield from dropped(program, node)
            case ast.AsyncFunctionDef():
                yield from shared(program, node)
            case ast.With() | ast.AsyncWith() | ast.Try() | ast.For() | ast.AsyncFor() | ast.If():
                yield from narrowed(program, node)
        for field in ("body", "orelse", "finalbody"):
            if isinstance(body := getattr(node, field, None), list):
                yield from moved(program, body)
