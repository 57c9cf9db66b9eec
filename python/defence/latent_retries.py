"""Mistakes in whether, how often and how soon something is tried again."""

import ast
import re
from collections.abc import Iterator

from causes import Latent, Scene
from editing import call_in, keyword_of
from effects import is_request
from program import Edit, name_of
from syntax import Clause, Jump

#: The error of each library for a call that got no response.
NO_RESPONSE = {"httpx": "TransportError", "requests": "RequestException", "aiohttp": "ClientError"}
ATTEMPTS = 3
RETRIERS = ("tenacity.", "stamina.")


def mistakes(scene: Scene) -> Iterator[Latent]:
    for node in scene.nodes:
        if isinstance(node, ast.While | ast.For) and (tried := _attempt_in(scene, node)):
            yield from _limits(scene, node, tried)
            yield from _pauses(scene, node, tried)
        elif isinstance(node, ast.Call):
            yield from _repeats(scene, node)
            yield from _caps(scene, node)
            yield from _policies(scene, node)


def _attempt_in(scene: Scene, loop: ast.While | ast.For) -> list[ast.stmt]:
    """Returns what a loop retries; nothing if it is another kind of loop."""
    if isinstance(loop, ast.For) and name_of(getattr(loop.iter, "func", loop.iter)) not in ("range", "count"):
        return []
    return loop.body if scene.failures_of(loop) and "sleep" in scene.does(loop) else []


def _own(scene: Scene, loop: ast.While | ast.For) -> list[Clause]:
    """Returns the statements of a loop that are not in an inner one."""
    loops = ast.While | ast.For | ast.AsyncFor
    inner = (one for statement in loop.body for one in ast.walk(statement) if isinstance(one, Clause))
    return [one for one in inner if next(outer for outer in scene.around(one) if isinstance(outer, loops)) is loop]


def _limits(scene: Scene, loop: ast.While | ast.For, tried: list[ast.stmt]) -> Iterator[Latent]:
    triggers, own = scene.failures_of(*tried), _own(scene, loop)
    is_endless = isinstance(loop, ast.While) or name_of(getattr(loop.iter, "func", loop.iter)) == "count"
    # A loop that nothing ends is a worker, which polls on a good day too.
    ends = any(isinstance(one, ast.Return | ast.Break) for one in own) or not isinstance(
        getattr(loop, "test", None), ast.Constant
    )
    what = f"gives up after {ATTEMPTS} attempts"
    if isinstance(loop, ast.For):
        if is_endless:
            yield Latent("lost-retry", 0.8, loop, what, [scene.replace(loop.iter, f"range({ATTEMPTS})")], triggers)
        else:
            itertools, imports = scene.module("itertools")
            edits = [scene.replace(loop.iter, f"{itertools}.count()"), *imports]
            yield Latent("endless-retry", 0.5, loop, "no longer limits its attempts", edits, triggers)
            once = scene.replace(loop.iter, "range(1)")
            yield Latent("lost-retry", 0.3, loop, "makes only one attempt", [once], triggers)
    elif ends:
        head = Edit(scene.program.place(loop)[0], scene.program.place(loop.test)[1], f"for _ in range({ATTEMPTS})")
        stop = [f"if not ({scene.text(loop.test)}):", f"{scene.step(loop)}break"]
        rest = [] if isinstance(loop.test, ast.Constant) else [scene.insert_before(loop.body[0], stop)]
        yield Latent("lost-retry", 0.8, loop, what, [head, *rest], triggers)
    else:
        for handler in (one for one in own if isinstance(one, ast.ExceptHandler)):
            if not isinstance(last := handler.body[-1], Jump):
                edit = scene.insert_after(last, ["break"])
                yield Latent("lost-retry", 0.7, last, "leaves its loop at the first failure", [edit], triggers)


def _pauses(scene: Scene, loop: ast.While | ast.For, tried: list[ast.stmt]) -> Iterator[Latent]:
    triggers, own = scene.failures_of(*tried), _own(scene, loop)
    is_retry = any(isinstance(one, ast.Return | ast.Break) for one in own)
    for node in own:
        call = call_in(node) if isinstance(node, ast.Expr) else None
        if not (isinstance(node, ast.Expr) and call and name_of(call.func) == "sleep" and call.args):
            continue
        if is_retry or any(isinstance(one, ast.ExceptHandler) for one in scene.around(node)):
            pause = call.args[0]
            # A shorter pause still would make the lab simulate thousands of attempts.
            what = "pauses for a twentieth of the time between attempts"
            yield Latent("lost-backoff", 0.6, node, what, [scene.scale(pause, 0.05)], triggers)
            if scene.number(pause) and is_retry and isinstance(loop, ast.While):
                name = scene.fresh("pause", "delay", "backoff")
                edits = [
                    scene.insert_before(loop, [f"{name} = {scene.text(pause)}"]),
                    scene.replace(pause, name),
                    scene.insert_after(node, [f"{name} *= 2"]),
                ]
                yield Latent("uncapped-backoff", 0.3, node, "doubles its pause without limit", edits, triggers)


def _caps(scene: Scene, call: ast.Call) -> Iterator[Latent]:
    """The cap is the argument of `min` that does not grow."""
    if name_of(call.func) != "min" or len(call.args) != 2:
        return
    growing = [one for one in call.args if isinstance(one, ast.BinOp) and isinstance(one.op, ast.Mult | ast.Pow)]
    function = scene.function_of(call)
    context = f"{function.name if function else ''} {scene.text(scene.statement_of(call))}"
    if len(growing) == 1 and re.search(r"(?i)pause|delay|backoff|wait|sleep|retry", context):
        text = scene.text(growing[0])
        edit = scene.replace(call, f"({text})" if isinstance(scene.parents[call], ast.BinOp) else text)
        triggers = scene.failures_of(function) if function else ()
        yield Latent("uncapped-backoff", 0.6, call, "lets its pause grow without limit", [edit], triggers)


def _policies(scene: Scene, call: ast.Call) -> Iterator[Latent]:
    """The same mistakes with tenacity or stamina."""
    origin, name = scene.origin(call.func), name_of(call.func)
    if not origin.startswith(RETRIERS):
        return
    what = f"gives up after {ATTEMPTS} attempts"
    if origin.startswith("stamina.") and name in ("retry", "retry_context"):
        yield Latent("lost-retry", 0.7, call, what, [scene.set_keyword(call, "attempts", str(ATTEMPTS))])
    elif name in ("retry", "Retrying", "AsyncRetrying"):
        tenacity, imports = scene.module("tenacity")
        stop = keyword_of(call, "stop")
        if stop and name_of(stop.value) != "stop_never":
            yield Latent("endless-retry", 0.5, stop, "no longer limits its attempts", [scene.drop_argument(call, stop)])
        else:
            limited = scene.set_keyword(call, "stop", f"{tenacity}.stop_after_attempt({ATTEMPTS})")
            yield Latent("lost-retry", 0.8, call, what, [limited, *imports])
        if wait := keyword_of(call, "wait"):
            fixed = scene.replace(wait.value, f"{tenacity}.wait_fixed(0.1)")
            yield Latent("lost-backoff", 0.6, wait, "pauses for only 0.1 s between attempts", [fixed, *imports])
    if cap := keyword_of(call, "max"):
        yield Latent(
            "uncapped-backoff", 0.6, cap, "lets its pause grow without limit", [scene.drop_argument(call, cap)]
        )


def _repeats(scene: Scene, call: ast.Call) -> Iterator[Latent]:
    statement, function = scene.statement_of(call), scene.function_of(call)
    if not is_request(call) or name_of(call.func) not in ("post", "patch", "request") or function is None:
        return
    library = next(((error, found) for name, error in NO_RESPONSE.items() if (found := scene.library(name))), None)
    if library and isinstance(statement, ast.Assign | ast.AnnAssign | ast.Expr | ast.Return):
        error, (module, imports) = library
        step = scene.step(statement)
        inner = [step + line for line in scene.lines(statement)]
        last = [step * 2 + "if {0} == 1:", step * 3 + "raise"]
        attempt = scene.fresh("attempt", "try_number")
        lines = [
            f"for {attempt} in range(2):",
            f"{step}try:",
            *(step + line for line in inner),
            *([] if isinstance(statement, ast.Return) else [f"{step * 2}break"]),
            f"{step}except {module}.{error}:",
            *(line.format(attempt) for line in last),
        ]
        # A key that is only passed on may be absent.
        prior = 0.8 if "key" not in scene.does(function) else 0.3 if name_of(call.func) == "request" else 0.1
        what = "sends its request again if it gets no response"
        yield Latent("unsafe-retry", prior, statement, what, [scene.rewrite(statement, lines), *imports])
