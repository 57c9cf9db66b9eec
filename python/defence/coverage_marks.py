"""Makes a program say which of its blocks it runs, so that each mistake is tried only on requests that reach it."""

import ast
from collections.abc import Iterator

from project import Definition, Project
from syntax import Clause, Function, bodies_of, first_line, is_docstring, last_line, last_line_of_head

#: The moves of a trial are at least 10 ms apart, so each reports its blocks anew. src/checks/defence/survey.ts reads them.
REPORTER = """
def _reached_(block, _last={}, _time=__import__("time").monotonic, _write=__import__("os").write):
    if _last.get(block) != (now := _time() // 0.01):
        _last[block] = now
        _write(2, f"<reached {block}>\\n".encode())
"""


def _blocks(body: list[Clause]) -> Iterator[list[Clause]]:
    """Yields runs of statements. One that has statements of its own may jump away, so it ends its run."""
    run: list[Clause] = []
    for node in body:
        if not is_docstring(node):
            run.append(node)
        if bodies_of(node) and run:
            yield run
            run = []
    if run:
        yield run


def _bodies(function: ast.AST) -> list[list[Clause]]:
    """Returns the lists themselves, outer ones first."""
    owners = (one for one in ast.walk(function) if isinstance(one, Clause | ast.match_case))
    return [body for one in owners for field in ("body", "orelse", "finalbody") if (body := getattr(one, field, None))]


def mark(path: str, source: str) -> str:
    """Returns a source that reports each block of its functions as `path:line`."""
    tree = ast.parse(source)
    functions = (one for one in ast.walk(tree) if isinstance(one, Function))
    for body in {id(body): body for one in functions for body in _bodies(one)}.values():
        for first, *_ in list(_blocks(body)):
            body.insert(body.index(first), ast.parse(f"_reached_({f'{path}:{first.lineno}'!r})").body[0])
    is_head = (is_docstring(one) or isinstance(one, ast.ImportFrom) and one.module == "__future__" for one in tree.body)
    tree.body.insert(next((i for i, one in enumerate(is_head) if not one), len(tree.body)), ast.parse(REPORTER).body[0])
    return ast.unparse(tree)


def block_of(definition: Definition, line: int) -> str | None:
    """Returns the block that runs whenever a line matters; None for a declaration."""
    function = definition.node
    if not isinstance(function, Function) or line < first_line(function.body[0]):
        return None
    for body in reversed(_bodies(function)):
        for run in _blocks(body):
            if first_line(run[0]) <= line <= (last_line_of_head(run[-1]) if bodies_of(run[-1]) else last_line(run[-1])):
                return f"{definition.module.path}:{run[0].lineno}"
    # An `except` clause matters when its body runs.
    handlers = (one for one in definition.nodes if isinstance(one, ast.ExceptHandler) and one.lineno == line)
    return next((f"{definition.module.path}:{one.body[0].lineno}" for one in handlers), None)


def users_of(project: Project, definition: Definition) -> list[str]:
    """Returns the first blocks of the functions that depend on a declaration."""
    functions = (one for one in (*project.definitions, *project.methods) if isinstance(one.node, Function))
    users = (one for one in functions if definition in project.reach([one]))
    return [
        f"{one.module.path}:{run[0].lineno}"
        for one in users
        for run in [next(_blocks(bodies_of(one.node)[0]), [])]
        if run
    ]
