"""Harmless edits to the very things that latent mistakes touch: timeouts, locks, retries, keys and `except` clauses."""

import ast
from collections.abc import Iterator
from http import HTTPStatus

from editing import Code, With, keyword_of
from effects import is_request
from naming import STATUSES
from program import Edit, name_of
from rewrites import REFLECTION, Rewrite, is_plain, rewrite_of
from syntax import Function, bound_by

_CLIENT = {"timeout": "5.0", "follow_redirects": "False", "max_redirects": "20"}
_KAFKA = {"request_timeout_ms": "40000", "retry_backoff_ms": "100"}
_ENGINE = {"pool_pre_ping": "False", "pool_recycle": "-1"}
#: What the libraries use anyway. A test compares these with the signatures in the sandbox.
DEFAULTS = {
    "httpx.AsyncClient": _CLIENT,
    "httpx.Client": _CLIENT,
    "aiokafka.AIOKafkaConsumer": _KAFKA | {"auto_commit_interval_ms": "5000", "session_timeout_ms": "10000"},
    "aiokafka.AIOKafkaProducer": _KAFKA | {"enable_idempotence": "False", "linger_ms": "0"},
    "sqlalchemy.create_engine": _ENGINE,
    "sqlalchemy.Session": {"autoflush": "True", "expire_on_commit": "True"},
    "sqlalchemy.orm.Session": {"autoflush": "True", "expire_on_commit": "True"},
    "psycopg.connect": {"autocommit": "False"},
    "psycopg_pool.ConnectionPool": {"timeout": "30.0", "max_waiting": "0"},
    "psycopg_pool.AsyncConnectionPool": {"timeout": "30.0", "max_waiting": "0"},
    "asyncpg.create_pool": {"max_queries": "50000"},
}
#: A subclass of each, which is therefore caught already.
SUBCLASSES = {
    "httpx.HTTPError": "TimeoutException",
    "httpx.RequestError": "ConnectError",
    "httpx.TransportError": "ReadTimeout",
    "Exception": "OSError",
    "OSError": "ConnectionError",
}


def lookalikes(code: Code, scope: ast.AST) -> Iterator[Rewrite]:
    if any(isinstance(one, ast.Call) and name_of(one.func) in REFLECTION for one in code.nodes):
        return
    for node in ast.walk(scope):
        if any(isinstance(one, ast.JoinedStr | ast.TemplateStr | ast.pattern) for one in code.around(node)):
            continue
        match node:
            case ast.Call():
                yield from _defaults(code, node)
                yield from _arguments(code, node)
            case ast.ExceptHandler(ast.Name() | ast.Attribute() as caught):
                yield from _subclass(code, caught)
            case ast.While(ast.Constant(True), _, []):
                yield from _counted(code, node)
            case ast.With() | ast.AsyncWith():
                yield from _nested(code, node)
            case ast.Compare(ast.Attribute(attr="status_code"), [_], [ast.Constant(int(status)) as number]):
                yield from _status(code, number, status)
        if isinstance(node, ast.stmt) and code.function_of(node) and code.has_own_lines(node):
            comments = code.remove_comments(node)
            # What looks like a comment could be the end of a string.
            if comments.end > comments.start and not set(code.program.source[comments.start : comments.end]) & set(
                b"'\""
            ):
                yield rewrite_of("comment", 2, node, comments)


def _defaults(code: Code, call: ast.Call) -> Iterator[Rewrite]:
    """Spells out a default, or says the same in other words."""
    origin = code.origin(call.func)
    if not all(one.arg for one in call.keywords) or len(call.args) > 1:
        defaults = {}
    elif name_of(call.func) == "with_for_update" and code.library("sqlalchemy"):
        defaults = {"nowait": "False"}
    else:
        defaults = DEFAULTS.get(origin, {})
    missing = [name for name in defaults if not keyword_of(call, name)]
    for name in missing if not any(isinstance(one, ast.Starred) for one in call.args) else []:
        yield rewrite_of("default", 3 / len(missing), call, code.set_keyword(call, name, defaults[name]))
    for given in call.keywords:
        match given:
            case ast.keyword("timeout", ast.Constant(int() | float()) | ast.Name() as value) if origin.startswith(
                "httpx."
            ):
                if origin in DEFAULTS and (library := code.library("httpx")) and not library[1]:
                    yield rewrite_of(
                        "default", 3, value, code.replace(value, f"{library[0]}.Timeout({code.text(value)})")
                    )
            case ast.keyword("with_for_update", ast.Constant(True) as value) if code.library("sqlalchemy"):
                yield rewrite_of("default", 3, value, code.replace(value, '{"nowait": False}'))


def _arguments(code: Code, call: ast.Call) -> Iterator[Rewrite]:
    """If a statement does nothing before a request but read values, one of those can be read a little earlier."""
    if not is_request(call) or not isinstance(
        next(one for one in code.around(call) if not isinstance(one, ast.Await)), ast.Assign | ast.Expr | ast.Return
    ):
        return
    statement = code.statement_of(call)
    values = [call.func, *call.args, *(one.value for one in call.keywords)]
    scope = next((one for one in code.around(call) if isinstance(one, Function | ast.ClassDef)), None)
    if isinstance(scope, Function) and code.has_own_lines(statement) and all(map(_only_reads, values)):
        for given in call.keywords:
            if given.arg and isinstance(given.value, ast.Dict) and given.value.lineno == given.value.end_lineno:
                name = code.fresh("payload" if given.arg == "json" else f"request_{given.arg}")
                assignment = code.insert_before(statement, [f"{name} = {code.text(given.value)}"])
                yield rewrite_of("variable", 3, given.value, assignment, code.replace(given.value, name))


def _only_reads(node: ast.expr) -> bool:
    if isinstance(node, ast.Dict):
        return all(one is None or _only_reads(one) for one in (*node.keys, *node.values))
    return is_plain(node)


def _subclass(code: Code, caught: ast.Name | ast.Attribute) -> Iterator[Rewrite]:
    text = code.text(caught)
    origin = code.origin(caught) if isinstance(caught, ast.Attribute) else text
    subclass = SUBCLASSES.get(origin)
    if subclass and not any(bound_by(one) in (text, subclass) for one in code.nodes):
        both = f"({text.removesuffix(name_of(caught))}{subclass}, {text})"
        yield rewrite_of("except", 3, caught, code.replace(caught, both))


def _counted(code: Code, loop: ast.While) -> Iterator[Rewrite]:
    if code.function_of(loop) and code.is_free("itertools"):
        name = code.fresh("attempt", "turn", "round_number")
        head = Edit(code.program.place(loop)[0], code.program.place(loop.test)[1], f"for {name} in itertools.count()")
        yield rewrite_of("loop", 3, loop.test, head, code.add_import("import itertools"))


def _nested(code: Code, node: With) -> Iterator[Rewrite]:
    """The language defines several items as nested statements."""
    strings = (one for one in ast.walk(node) if isinstance(one, ast.Constant | ast.JoinedStr | ast.TemplateStr))
    is_movable = all(map(code.has_own_lines, (node, *node.body))) and all(
        one.lineno == one.end_lineno for one in strings
    )
    if len(node.items) == 2 and is_movable and len(node.body) < 5 and not hasattr(node.body[0], "decorator_list"):
        word, step = "async with" if isinstance(node, ast.AsyncWith) else "with", code.step(node)
        outer, inner = (f"{word} {ast.unparse(one)}:" for one in node.items)
        body = [line and step * 2 + line for line in code.lines(node.body[0], node.body[-1])]
        yield rewrite_of("nesting", 2, node, code.rewrite(node, [outer, step + inner, *body]))


def _status(code: Code, number: ast.Constant, status: int) -> Iterator[Rewrite]:
    """A member of `HTTPStatus` compares as its number does."""
    if status in STATUSES and code.is_free("HTTPStatus"):
        named = code.replace(number, f"HTTPStatus.{HTTPStatus(status).name}")
        yield rewrite_of("constant", 3, number, named, code.add_import("from http import HTTPStatus"))
