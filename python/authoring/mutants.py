"""Derives wrong programs from a right one: `python mutants.py FILE...` prints each as a line of JSON.

Each has a single mistake: on the error path, in its structure, or a small slip. The rest of the text is unchanged.
"""

import ast
import json
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import error_paths
import structure
from program import OUTPUT, Edit, Mistake, Program, is_call_of, name_of

CLOCKS = {"time", "monotonic", "perf_counter", "now"}
COMPARISONS: dict[type[ast.cmpop], str] = {
    ast.Lt: "<=",
    ast.LtE: "<",
    ast.Gt: ">=",
    ast.GtE: ">",
    ast.Eq: "!=",
    ast.NotEq: "==",
    ast.In: "not in",
    ast.NotIn: "in",
    ast.Is: "is not",
    ast.IsNot: "is",
}
# For comparisons with a clock: nobody notices whether the exact moment still counts.
OPPOSITES: dict[type[ast.cmpop], str] = {ast.Lt: ">=", ast.LtE: ">", ast.Gt: "<=", ast.GtE: "<"}


def reads_clock(node: ast.expr) -> bool:
    """Whether it depends on the time of day, or on a moment."""
    return any(isinstance(inner, ast.Call) and name_of(inner.func) in CLOCKS for inner in ast.walk(node))


def statements(program: Program, node: ast.stmt) -> Iterator[Mistake]:
    """Omits a statement."""
    if isinstance(node, ast.With | ast.AsyncWith) and all(
        isinstance(item.context_expr, ast.Name | ast.Attribute) for item in node.items
    ):
        start = program.place(node)[0]
        end = program.place(node.items[-1].context_expr)[1]
        yield Mistake(
            f"{program.text(node.items[0].context_expr)} not entered", node.lineno, [Edit(start, end, "if True")]
        )
    if isinstance(node, ast.Expr) and isinstance(node.value, ast.Await):
        yield Mistake("not awaited", node.lineno, [program.replace(node.value, program.text(node.value.value))])
    if isinstance(node, ast.Expr) and isinstance(node.value, ast.Await | ast.Call) and not is_call_of(node, OUTPUT):
        yield Mistake("left out", node.lineno, [program.replace(node, "pass")])
    if isinstance(node, ast.Return) and node.value is not None and not isinstance(node.value, ast.Constant):
        yield Mistake("returns nothing", node.lineno, [program.replace(node.value, "None")])


def expressions(program: Program, node: ast.expr) -> Iterator[Mistake]:
    """Changes a condition or a number slightly."""
    if isinstance(node, ast.Compare) and len(node.ops) == 1:
        operator = type(node.ops[0])
        other = OPPOSITES.get(operator, COMPARISONS[operator]) if reads_clock(node) else COMPARISONS[operator]
        yield Mistake(
            f"{other} in the condition", node.lineno, [program.between(node.left, node.comparators[0], f" {other} ")]
        )
    if isinstance(node, ast.BoolOp):
        other = "or" if isinstance(node.op, ast.And) else "and"
        yield Mistake(
            f"{other} in the condition",
            node.lineno,
            [
                program.between(left, right, f" {other} ")
                for left, right in zip(node.values, node.values[1:], strict=False)
            ],
        )
    if isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.Not):
        yield Mistake("the condition inverted", node.lineno, [program.replace(node, program.text(node.operand))])
    if isinstance(node, ast.Constant) and isinstance(node.value, int | float) and not isinstance(node.value, bool):
        number = another(node.value)
        yield Mistake(f"{number} instead of {node.value}", node.lineno, [program.replace(node, repr(number))])


def another(number: float) -> float:
    """A number that is wrong enough: one more of a few things or a status, ten times as much of anything else."""
    return number + 1 if isinstance(number, int) and (number < 10 or 200 <= number < 600) else number * 10


def slips_in(program: Program) -> Iterator[Mistake]:
    """Returns the small changes, in no particular order."""
    # Skips the numbers in slices: they mostly shorten texts.
    lengths = {inner for node in ast.walk(program.tree) if isinstance(node, ast.Slice) for inner in ast.walk(node)}
    for node in ast.walk(program.tree):
        if node in lengths:
            continue
        if isinstance(node, ast.stmt):
            yield from statements(program, node)
        if isinstance(node, ast.expr):
            yield from expressions(program, node)


def main(files: list[str]) -> None:
    """Prints every wrong program that is still valid Python, each once."""
    seen: set[str] = set()
    names: Counter[str] = Counter()
    for file in files:
        program = Program(Path(file).read_text(encoding="utf-8"))
        mistakes = [(one, True) for one in error_paths.mistakes_in(program)]
        mistakes += [(one, False) for one in (*slips_in(program), *structure.mistakes_in(program))]
        for (what, line, edits), is_error_path in sorted(mistakes, key=lambda pair: pair[0].line):
            source = program.edited(edits)
            if source in seen or source == program.source.decode():
                continue
            seen.add(source)
            try:
                compile(source, file, "exec", dont_inherit=True)
            except SyntaxError:
                continue
            # A name has no line number, so that it outlasts edits elsewhere in the file.
            name = f"{file} {program.scope_at(line)} | {program.code_at(line)} | {what}"
            names[name] += 1
            name += f" ({names[name]})" if names[name] > 1 else ""
            place = {"name": name, "file": file, "line": line}
            print(json.dumps({**place, "what": what, "isErrorPath": is_error_path, "source": source}))


if __name__ == "__main__":
    main(sys.argv[1:])
