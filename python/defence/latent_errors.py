"""Mistakes in what a service makes of a failure."""

import ast
import re
from collections.abc import Iterator

from causes import Latent, Scene, Trigger
from editing import With, call_in, drop, keyword_of
from error_paths import shown_to_caller
from program import Edit, name_of
from syntax import Function

#: What people catch when they have seen only one kind of failure, and what then escapes.
NARROWER: dict[str, list[tuple[str, tuple[Trigger, ...]]]] = {
    "httpx.HTTPError": [("TimeoutException", ("outage", "errors")), ("HTTPStatusError", ("outage", "slow"))],
    "httpx.RequestError": [("TimeoutException", ("outage",)), ("ConnectError", ("lost-response", "slow"))],
    "httpx.TransportError": [("TimeoutException", ("outage",)), ("ConnectError", ("lost-response", "slow"))],
    "requests.RequestException": [("Timeout", ("outage", "errors")), ("ConnectionError", ("slow", "errors"))],
    "aiohttp.ClientError": [("ClientResponseError", ("outage",)), ("ClientConnectorError", ("lost-response",))],
}
TRANSIENT = {408, 409, 425, 429}
SUCCESSES = {200, 201, 202, 204}
UNDOES = re.compile(r"(?i)releas|refund|compensat|undo|give_?back|restore|unreserve|free_|return_")
REFUSED = re.compile(r"(?i)\b402\b|declin|refus|reject|cancel|PAYMENT_REQUIRED")
AS_REFUSAL = "takes the other side's own errors for a refusal"
AS_SUCCESS = "takes every status but 402 for a success"


def mistakes(scene: Scene) -> Iterator[Latent]:
    for node in scene.nodes:
        match node:
            case ast.Try(body, handlers):
                for handler in handlers:
                    yield from _narrowed(scene, handler.type, body)
                    if handler.type and ("request" in scene.does(*body) or _is_of_client(scene, handler.type)):
                        yield from _leaks(scene, handler, handler.type, "{}.format_exc()")
            case ast.Call(ast.Attribute(attr="exception_handler"), [caught]) if _is_of_client(scene, caught):
                yield from _narrowed(scene, caught, [])
                if isinstance(function := scene.parents[node], Function) and len(function.args.args) == 2:
                    yield from _leaks(scene, function, caught, f"{{}}.format_exception({function.args.args[1].arg})")
            case ast.With() | ast.AsyncWith():
                yield from _suppressed(scene, node)
            case ast.Call(ast.Attribute(response, "raise_for_status")):
                statement = scene.statement_of(node)
                is_all = isinstance(statement, ast.Expr) and call_in(statement) is node and not call_in(response)
                end = scene.program.source.rindex(b".raise_for_status", 0, scene.program.place(node)[1])
                edit = scene.remove(statement) if is_all else Edit(end, scene.program.place(node)[1], "")
                yield Latent("unchecked-status", 0.8, node, "no longer raises an error for a failed response", [edit])
            case ast.Call(ast.Attribute(table, "get"), [status, *_]) if _is_status(status):
                yield from _table(scene, node, table)
            case ast.Subscript(table, status, ast.Load()) if _is_status(status):
                yield from _guarded_table(scene, node, table, status)
            case ast.Match(status, cases) if _is_status(status):
                yield from _cases(scene, status, cases)
            case ast.Compare(left, [operator], [right]):
                yield from _statuses(scene, node, left, operator, right)
            case ast.If(test, [*_]) if REFUSED.search(scene.text(test)):
                yield from _compensations(scene, node)
            case ast.Attribute(response, "is_success"):
                edit = scene.replace(node, f"({scene.text(response)}.status_code != 402)")
                yield Latent("unchecked-status", 0.5, node, AS_SUCCESS, [edit])
            case ast.Tuple(items) | ast.Set(items) | ast.List(items):
                yield from _transient(scene, items)
        if isinstance(node, ast.Compare | ast.Constant):
            yield from _still_counted(scene, node)


def _is_of_client(scene: Scene, caught: ast.expr) -> bool:
    return scene.origin(caught).startswith(("httpx.", "requests.", "aiohttp."))


def _narrowed(scene: Scene, caught: ast.expr | None, body: list[ast.stmt]) -> Iterator[Latent]:
    triggers = scene.failures_of(*body)
    if caught is None or not (triggers or _is_of_client(scene, caught)):
        return
    items = caught.elts if isinstance(caught, ast.Tuple) else [caught]
    for one in items:
        name, origin = name_of(one), scene.origin(one).replace(".exceptions", "")
        for narrower, escapes in NARROWER.get(origin, []):
            module, imports = scene.library(origin.partition(".")[0]) or ("", [])
            edits = [scene.replace(one, f"{module}.{narrower}"), *imports]
            yield Latent("narrow-except", 0.8, one, f"catches only `{narrower}`, not every `{name}`", edits, escapes)
        if name == "Exception":
            what = "catches only `OSError`, which the errors of its libraries are not"
            yield Latent("narrow-except", 0.6, one, what, [scene.replace(one, "OSError")], triggers)
        elif len(items) > 1 and name not in ("ValueError", "KeyError", "TypeError"):
            rest = ", ".join(scene.text(item) for item in items if item is not one)
            edit = scene.replace(caught, rest if len(items) == 2 else f"({rest})")
            yield Latent("narrow-except", 0.4, one, f"no longer catches `{name}`", [edit], _raising(name, triggers))
        elif name == "TimeoutError":
            edit = scene.replace(one, "ConnectionError")
            yield Latent("narrow-except", 0.6, one, "no longer catches `TimeoutError`", [edit], ("slow",))


def _raising(name: str, triggers: tuple[Trigger, ...]) -> tuple[Trigger, ...]:
    """Guesses from an exception's name which of the triggers raises it."""
    if re.search(r"SQL|Operational|DBAPI|Database|Postgres", name):
        return ("database-outage",)
    return ("slow", *triggers) if "Timeout" in name else triggers


def _suppressed(scene: Scene, node: With) -> Iterator[Latent]:
    for item in node.items:
        call = call_in(item.context_expr)
        if call and name_of(call.func) == "suppress" and (triggers := scene.failures_of(*node.body)):
            yield Latent(
                "narrow-except", 0.2, node, "no longer ignores a failure", [scene.leave_with(node, item)], triggers
            )


def _leaks(scene: Scene, handler: ast.AST, caught: ast.expr, formatted: str) -> Iterator[Latent]:
    """`formatted`: the expression for the traceback, with a gap for the name of that module."""
    is_timeout = "Timeout" in name_of(caught)
    for call in (one for one in ast.walk(handler) if isinstance(one, ast.Call)):
        shown = shown_to_caller(call)
        shown = shown.values[0] if isinstance(shown, ast.Dict) and shown.values else shown
        if shown and isinstance(value := scene.value_of(shown), ast.Constant) and isinstance(value.value, str):
            module, imports = scene.module("traceback")
            edit = scene.replace(shown, f'f"{scene.interpolated(shown)}: {{{formatted.format(module)}}}"')
            what = "adds the traceback to its response"
            yield Latent("leaked-error", 0.6, shown, what, [edit, *imports], ("slow",) * is_timeout)


def _is_status(node: ast.expr) -> bool:
    return re.search(r"status|code", name_of(node)) is not None


def _status_number(scene: Scene, node: ast.expr) -> float | None:
    named = re.search(r"PAYMENT_REQUIRED|CREATED|ACCEPTED|\bOK\b|_OK\b", scene.text(node))
    return (402 if named[0] == "PAYMENT_REQUIRED" else 200) if named else scene.number(node)


def _statuses(
    scene: Scene, node: ast.Compare, left: ast.expr, operator: ast.cmpop, right: ast.expr
) -> Iterator[Latent]:
    if not _is_status(left):
        return
    status, items = scene.text(left), getattr(scene.value_of(right), "elts", [right])
    numbers = {_status_number(scene, one) for one in items}
    is_equal = isinstance(operator, ast.Eq | ast.In)
    if isinstance(operator, ast.GtE | ast.Lt) and numbers <= {300, 400, 500}:
        # Beside other conditions, it sorts failures into those to retry and those to accept.
        kind = "misread-failure" if isinstance(scene.parents[node], ast.BoolOp) else "unchecked-status"
        prior = 0.7 if kind == "misread-failure" or numbers != {500} else 0.2
        yield Latent(kind, prior, node, "no longer counts a 503 as a server error", [scene.replace(right, "504")])
    elif not is_equal and not isinstance(operator, ast.NotEq | ast.NotIn):
        return
    elif numbers == {402}:
        edit = scene.replace(node, f"{status} {'>=' if is_equal else '<'} 402")
        yield Latent("misread-failure", 0.8, node, AS_REFUSAL, [edit])
    elif numbers and numbers <= SUCCESSES:
        edit = scene.replace(node, f"{status} {'!=' if is_equal else '=='} 402")
        yield Latent("unchecked-status", 0.8, node, AS_SUCCESS, [edit])


def _defaults(scene: Scene, table: ast.expr) -> Iterator[tuple[str, str, str]]:
    """A dict says what each status means. Yields the meanings that make a wrong default, with its kind and its words."""
    meanings = scene.value_of(table)
    for key, value in zip(meanings.keys, meanings.values, strict=True) if isinstance(meanings, ast.Dict) else ():
        status = key and _status_number(scene, key)
        if status == 402:
            yield scene.quoted_alike(value), "misread-failure", AS_REFUSAL
        elif status in SUCCESSES:
            yield scene.quoted_alike(value), "unchecked-status", AS_SUCCESS


def _table(scene: Scene, lookup: ast.Call, table: ast.expr) -> Iterator[Latent]:
    start, end = scene.program.place(lookup.args[0])[1], scene.program.place(lookup.args[-1])[1]
    for default, kind, what in _defaults(scene, table):
        yield Latent(kind, 0.8, lookup, what, [Edit(start, end, f", {default}")])


def _guarded_table(scene: Scene, lookup: ast.Subscript, table: ast.expr, status: ast.expr) -> Iterator[Latent]:
    """The code first asks whether the dict has the status."""
    name, key = scene.text(table), scene.text(status)
    tests = {f"{key} in {name}": f"{key} is not None", f"{key} not in {name}": f"{key} is None"}
    for guard in ast.walk(scene.function_of(lookup) or lookup):
        if isinstance(guard, ast.Compare) and (test := tests.get(scene.text(guard))):
            for default, kind, what in _defaults(scene, table):
                edits = [scene.replace(guard, test), scene.replace(lookup, f"{name}.get({key}, {default})")]
                yield Latent(kind, 0.8, lookup, what, edits)


def _cases(scene: Scene, subject: ast.expr, cases: list[ast.match_case]) -> Iterator[Latent]:
    for case in (one for one in cases if one.guard is None):
        values = [one.value for one in ast.walk(case.pattern) if isinstance(one, ast.MatchValue)]
        numbers = {_status_number(scene, one) for one in values}
        if numbers == {402} or numbers and numbers <= SUCCESSES:
            kind, what, test = (
                ("misread-failure", AS_REFUSAL, ">=") if 402 in numbers else ("unchecked-status", AS_SUCCESS, "!=")
            )
            edit = Edit(
                scene.program.place(values[0])[0],
                scene.program.place(values[-1])[1],
                f"_ if {scene.text(subject)} {test} 402",
            )
            yield Latent(kind, 0.8, values[0], what, [edit])


def _transient(scene: Scene, items: list[ast.expr]) -> Iterator[Latent]:
    numbers = [one.value if isinstance(one, ast.Constant) else None for one in items]
    if 429 in numbers and len(TRANSIENT.intersection(numbers)) > 1:
        index = numbers.index(429)
        edit = (
            scene.replace(items[index], "425")
            if len(items) == 2
            else drop(scene.program, [(one, one) for one in items], index)
        )
        yield Latent("misread-failure", 0.5, items[index], "no longer counts a 429 as worth retrying", [edit])


def _compensations(scene: Scene, node: ast.If) -> Iterator[Latent]:
    for statement in node.body:
        call = call_in(statement) if isinstance(statement, ast.Expr) else None
        text = scene.text(statement)
        is_sum = isinstance(statement, ast.AugAssign) or re.search(r"(?i)(\w+)\s*=\s*(\w+\.)?\1\s*[-+]", text)
        if is_sum or call and UNDOES.search(text.partition(",")[0]) and not keyword_of(call, "exc_info"):
            what = "no longer gives back what was taken"
            yield Latent("skipped-compensation", 0.1, statement, what, [_without(scene, node, statement)])


def _without(scene: Scene, branch: ast.If, statement: ast.stmt) -> Edit:
    is_all = branch.body == [statement] and not branch.orelse and scene.has_own_lines(branch)
    return scene.remove(branch if is_all else statement)


def _still_counted(scene: Scene, node: ast.Compare | ast.Constant) -> Iterator[Latent]:
    """Where a sum leaves out what was refused, that is all the compensation there is."""
    what = "also counts what was refused"
    if isinstance(node, ast.Constant):
        pattern = (
            r"(?i)\s+and\s+(\w+\.)?\w+\s*(<>|!=)\s*'(declin|refus|reject|cancel)\w*'|\s+and\s+status in \('[\w', ]*'\)"
        )
        if isinstance(node.value, str) and re.search(r"(?i)\b(sum|count)\(", node.value):
            if edit := scene.substitute(node, pattern, ""):
                yield Latent("skipped-compensation", 0.1, node, what, [edit])
    elif isinstance(node.ops[0], ast.NotEq) and REFUSED.search(scene.text(node.comparators[0])):
        match scene.parents[node]:
            case ast.Call(ast.Attribute(query, "where" | "filter"), [_]) as call:
                yield Latent("skipped-compensation", 0.1, node, what, [scene.replace(call, scene.text(query))])
            case ast.Call(function) as call if name_of(function) in ("where", "filter", "and_"):
                yield Latent("skipped-compensation", 0.1, node, what, [scene.drop_argument(call, node)])
