"""Mistakes that show when requests overlap."""

import ast
import re
from collections.abc import Iterator

from causes import Latent, Scene
from editing import With, call_in, keyword_of, names_in
from effects import SQL
from program import name_of
from syntax import Function, bound_by, is_docstring, last_line

MUTEX = re.compile(r"(?i)(?<![bc])lock|mutex")
RUNS = re.compile(r"exec|get|add|flush|scalar|fetch|query|lock")
TRANSACTIONS = re.compile(r"(?i)\b(begin|transaction|connection|connect|atomic)\(")


def mistakes(scene: Scene) -> Iterator[Latent]:
    for node in scene.nodes:
        match node:
            case ast.Call():
                yield from _row_locks(scene, node)
            case ast.Constant(str(sql)) if SQL["lock"].search(sql):
                yield from _sql_locks(scene, node, sql)
            case ast.With() | ast.AsyncWith():
                yield from _mutexes(scene, node)
                yield from _commits(scene, node.body, node)
            case ast.Try():
                yield from _commits(scene, node.body, None)
            case ast.FunctionDef() | ast.AsyncFunctionDef():
                yield from _commits(scene, node.body, None)
                yield from _globals(scene, node)


def _row_locks(scene: Scene, call: ast.Call) -> Iterator[Latent]:
    what = "reads the row without locking it"
    if given := keyword_of(call, "with_for_update"):
        yield Latent("lost-lock", _contention(scene, call), given, what, [scene.drop_argument(call, given)])
    elif isinstance(call.func, ast.Attribute) and call.func.attr == "with_for_update":
        start, end = scene.program.place(call.func.value)[1], scene.program.place(call)[1]
        edit = scene.replace(call, "")._replace(start=start, end=end)
        yield Latent(
            "lost-lock", 0.2 if keyword_of(call, "skip_locked") else _contention(scene, call), call, what, [edit]
        )
    elif name_of(call.func).startswith("pg_advisory") and isinstance(call.func, ast.Attribute):
        edit = scene.replace(call.func, scene.text(call.func).replace("pg_advisory", "pg_try_advisory"))
        yield Latent("lost-lock", 0.9, call, "only tries to take its lock, and carries on without it", [edit])
    elif (level := keyword_of(call, "isolation_level")) and "SERIALIZABLE" in scene.text(level.value).upper():
        edit = scene.drop_argument(call, level)
        yield Latent("lost-lock", 0.7, level, "no longer asks for serialisable transactions", [edit])


def _sql_locks(scene: Scene, node: ast.Constant, sql: str) -> Iterator[Latent]:
    weaker = [
        (r"(?i)\s*\bfor (no key )?update( of \w+)?( skip locked| nowait)?", "", "reads the row without locking it"),
        (
            r"(?i)pg_advisory(?=_(xact_)?lock)",
            "pg_try_advisory",
            "only tries to take its lock, and carries on without it",
        ),
        (r"(?i)(?<=begin) (immediate|exclusive)", "", "begins its transaction without taking the write lock"),
        (r"(?i)(?<= in )[a-z ]+(?= mode)", "ACCESS SHARE", "takes a lock that excludes no other writer"),
    ]
    function = scene.function_of(node)
    is_minor = "skip locked" in sql.lower() or function and re.search(r"(?i)create|schema|migrat|init", function.name)
    for pattern, replacement, what in weaker:
        if edit := scene.substitute(node, pattern, replacement):
            yield Latent("lost-lock", 0.2 if is_minor else _contention(scene, node), node, what, [edit])


def _mutexes(scene: Scene, node: With) -> Iterator[Latent]:
    for item in node.items:
        names = f"{scene.text(item.context_expr)} {ast.unparse(scene.value_of(item.context_expr))}"
        if MUTEX.search(names) and not item.optional_vars:
            what = f"no longer holds `{scene.text(item.context_expr)}`"
            yield Latent("lost-lock", 0.8, node, what, [scene.leave_with(node, item)])


def _commits(scene: Scene, body: list[ast.stmt], block: With | None) -> Iterator[Latent]:
    """Ends a transaction after its lock, or between two of its writes."""
    inner = (one for statement in body for one in ast.walk(statement) if isinstance(one, ast.Expr))
    commit = max((one for one in inner if _is_commit(scene, one)), key=last_line, default=None)
    head = scene.head(block) if block else []
    if commit is None and not TRANSACTIONS.search(" ".join(head)):
        return
    steps = [(one, scene.does(one)) for one in body if commit is None or one.lineno < commit.lineno]
    for i, (statement, effects) in enumerate(steps[:-1]):
        later = set().union(*(one for _, one in steps[i + 1 :]))
        # A query that is only being built has done nothing yet.
        is_run = isinstance(statement, ast.Expr) or any(RUNS.match(name_of(one.func)) for one in _calls(statement))
        if not is_run or isinstance(statement, With) or commit and not names_in(commit) & names_in(statement):
            continue
        if commit:
            edit = scene.insert_after(statement, scene.lines(commit))
        else:
            edit = scene.insert_after(statement, head, beside=block)
        call = call_in(statement)
        if "lock" in effects:
            what = "commits straight after taking its lock"
            yield Latent("split-transaction", 0.9 * _contention(scene, statement), statement, what, [edit])
        elif commit and call and name_of(call.func) == "flush":
            edit = scene.rewrite(statement, scene.lines(commit))
            yield Latent("split-transaction", 0.6, statement, "commits where it only meant to flush", [edit])
        elif "write" in effects & later and "lock" not in later:
            yield Latent("split-transaction", 0.4, statement, "commits between writes that belong together", [edit])


def _contention(scene: Scene, node: ast.AST) -> float:
    """Requests seldom race for a row unless it guards a quantity. A function that only locks may well do so."""
    function = scene.function_of(node)
    if function is None or "write" not in scene.does(function):
        return 0.9
    return 0.9 if re.search(r"(?i) [<>]=? |[-+]=|\b(sum|count)\(", scene.text(function)) else 0.25


def _calls(node: ast.AST) -> Iterator[ast.Call]:
    return (one for one in ast.walk(node) if isinstance(one, ast.Call))


def _is_commit(scene: Scene, node: ast.stmt) -> bool:
    call = call_in(node) if isinstance(node, ast.Expr) else None
    return call is not None and name_of(call.func) == "commit" and "commit" in scene.does(call)


def _globals(scene: Scene, function: Function) -> Iterator[Latent]:
    """Makes a variable global that is set before a call to another service, and read after it."""
    nodes = [one for statement in function.body for one in ast.walk(statement)]
    if any(isinstance(one, Function | ast.Lambda | ast.Yield | ast.Global | ast.Nonlocal) for one in nodes):
        return
    statements = [one for one in nodes if isinstance(one, ast.Expr | ast.Assign | ast.AnnAssign)]
    waits = [one for one in statements if call_in(one) and "request" in scene.does(one)]
    fixed = {bound_by(one) for one in (*ast.walk(function.args), *nodes) if not isinstance(one, ast.Name)}
    fixed |= {name for one in nodes if isinstance(one, ast.AnnAssign) for name in names_in(one.target, ast.Store)}
    for assignment in (one for one in statements if isinstance(one, ast.Assign) and call_in(one)):
        for name in sorted(names_in(assignment, ast.Store) - fixed):
            uses = [one for one in nodes if isinstance(one, ast.Name) and one.id == name]
            if any(
                last_line(assignment) < wait.lineno and last_line(wait) < use.lineno for wait in waits for use in uses
            ):
                new = scene.fresh(f"current_{name}", f"this_{name}")
                first = next(one for one in function.body if not is_docstring(one))
                edits = [scene.insert_before(first, [f"global {new}"]), *(scene.replace(one, new) for one in uses)]
                # Even ordinary traffic overlaps now and then.
                prior = 0.25 if function.decorator_list else 0.1
                yield Latent("shared-state", prior, first, f"keeps `{name}` in a global variable", edits)
