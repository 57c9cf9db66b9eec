"""Mistakes in how long, and with what, a service waits."""

import ast
from collections.abc import Iterator

from causes import Latent, Scene, Trigger
from editing import With, call_in, keyword_of
from effects import is_request
from error_paths import LIMITS
from program import name_of

CLIENTS = {"httpx.AsyncClient", "httpx.Client"}
THREADS = {"to_thread", "run_in_threadpool", "run_sync"}
#: Seconds that no customer waits for, and seconds that only a healthy call stays within.
LONG, SHORT = 600, 0.5


def mistakes(scene: Scene) -> Iterator[Latent]:
    for node in scene.nodes:
        if isinstance(node, ast.Call):
            yield from _timeouts(scene, node)
            yield from _pools(scene, node)
        elif isinstance(node, With):
            yield from _deadlines(scene, node)
        elif isinstance(node, ast.Await) and isinstance(node.value, ast.Call):
            yield from _blocking(scene, node, node.value)


def _timeouts(scene: Scene, call: ast.Call) -> Iterator[Latent]:
    origin, given = scene.origin(call.func), keyword_of(call, "timeout")
    if origin in CLIENTS or origin == "aiohttp.ClientSession" or is_request(call) and (given or origin):
        node = given or call
        none = scene.set_keyword(call, "timeout", "None")
        if origin.startswith("httpx") or given and not origin.startswith("aiohttp"):
            yield Latent("lost-timeout", 0.7 if given else 0.5, node, "no longer has a timeout", [none])
        seconds = scene.number(given.value) if given else None
        if given and seconds:
            longer = scene.scale(given.value, 1000)
            what = "gives its timeout in milliseconds, but the library takes seconds"
            yield Latent("lost-timeout", 0.7, node, what, [longer])
        if origin in CLIENTS and (seconds or 5) > SHORT:
            shorter = scene.set_keyword(call, "timeout", str(SHORT))
            yield Latent("short-timeout", 0.2, node, f"waits for only {SHORT} s", [shorter])
    elif origin in ("httpx.Timeout", "aiohttp.ClientTimeout"):
        limit = keyword_of(call, "read") or keyword_of(call, "total")
        for value in [limit.value] if limit else call.args[:1]:
            yield Latent("lost-timeout", 0.7, value, f"waits for {LONG} s", [scene.replace(value, str(LONG))])
    elif name_of(call.func) == "wait_for" and call.args and scene.does(call) & {"request", "publish"}:
        bare = scene.replace(call, scene.text(call.args[0]))
        yield Latent("lost-timeout", 0.7, call, "no longer has a deadline", [bare], _silences(scene, call))


def _deadlines(scene: Scene, node: With) -> Iterator[Latent]:
    for item in node.items:
        call = call_in(item.context_expr)
        if call and name_of(call.func) in LIMITS and call.args and not item.optional_vars:
            triggers, [limit, *_] = _silences(scene, node), call.args
            yield Latent(
                "lost-timeout", 0.8, node, "no longer has a deadline", [scene.leave_with(node, item)], triggers
            )
            if scene.number(limit):
                longer = scene.scale(limit, 1000)
                what = "gives its deadline in milliseconds, but the library takes seconds"
                yield Latent("lost-timeout", 0.8, node, what, [longer], triggers)


def _silences(scene: Scene, node: ast.AST) -> tuple[Trigger, ...]:
    return () if "request" in scene.does(node) else scene.failures_of(node)


def _pools(scene: Scene, call: ast.Call) -> Iterator[Latent]:
    origin = scene.origin(call.func)
    if origin in CLIENTS and not keyword_of(call, "transport") and (library := scene.library("httpx")):
        httpx, imports = library
        limited = scene.set_keyword(call, "limits", f"{httpx}.Limits(max_connections=1)")
        # A client that lives for one call has the pool to itself.
        function = scene.function_of(call)
        if (
            function is None
            or function.name == "__init__"
            or any(isinstance(one, ast.Yield) for one in ast.walk(function))
        ):
            yield Latent("small-pool", 0.35, call, "allows only one connection", [limited, *imports])
    for name in ("pool_pre_ping", "check"):
        if (given := keyword_of(call, name)) and origin.startswith(("sqlalchemy", "psycopg_pool")):
            what = "no longer tests a connection before it uses it"
            yield Latent("stale-connections", 0.4, given, what, [scene.drop_argument(call, given)])


def _blocking(scene: Scene, node: ast.Await, call: ast.Call) -> Iterator[Latent]:
    if name_of(call.func) in THREADS and call.args and isinstance(call.args[0], ast.Name | ast.Attribute):
        function, *rest = call.args
        arguments = ", ".join(ast.unparse(one) for one in (*rest, *call.keywords))
        direct = scene.replace(node, f"{scene.text(function)}({arguments})")
        what = f"calls `{name_of(function)}` directly, not in a thread"
        is_remote = "request" in scene.does(function)
        yield Latent("blocked-loop", 0.6 if is_remote else 0.1, node, what, [direct], ("slow", "crowd") * is_remote)
    elif scene.origin(call.func) == "asyncio.sleep" and len(call.args) == 1:
        # Only a pause after a failure goes unnoticed on a good day.
        tried = next((scene.parents[one] for one in scene.around(node) if isinstance(one, ast.ExceptHandler)), None)
        if tried:
            time, imports = scene.module("time")
            edit = scene.replace(node, f"{time}.sleep({scene.text(call.args[0])})")
            yield Latent(
                "blocked-loop", 0.4, node, "pauses with `time.sleep`", [edit, *imports], scene.failures_of(tried)
            )
