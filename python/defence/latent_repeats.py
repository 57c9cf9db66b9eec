"""Mistakes that show when work is interrupted, or arrives a second time."""

import ast
import re
from collections.abc import Iterator

from causes import Latent, Scene
from editing import call_in, drop, keyword_of, names_in
from effects import KEY
from program import Edit, name_of
from syntax import Function, Jump

SEEN = re.compile(
    r"(?i)seen|processed|handled|duplicate|already|existing|earlier|previous|known|delivered|billed|\bsent\b"
)
DUPLICATE = re.compile(r"IntegrityError|UniqueViolation")
START_UP = re.compile(r"(?i)lifespan|start_?up")
RESUMES = re.compile(r"(?i)resum|recover|unfinished|pending|reserved|unsettled")
#: With one of these set, a consumer acknowledges by itself.
AUTOMATIC = ("enable_auto_commit", "no_ack", "auto_ack", "noack")


def mistakes(scene: Scene) -> Iterator[Latent]:
    for node in scene.nodes:
        match node:
            case ast.Dict(keys, values):
                for i, key in enumerate(keys):
                    if key and _is_key(scene, key):
                        yield from _sent_key(scene, node, i, values[i])
            case ast.Assign([ast.Subscript(_, key)], value) if _is_key(scene, key):
                yield from _fresh_key(scene, value)
            case ast.FunctionDef() | ast.AsyncFunctionDef():
                yield from _received_key(scene, node)
                yield from _recovery(scene, node)
            case ast.If():
                yield from _seen(scene, node)
            case ast.Call():
                yield from _settings(scene, node)
        yield from _conflicts(scene, node)
        if isinstance(node, ast.Expr | ast.With | ast.AsyncWith | ast.Try | ast.Assign):
            yield from _too_early(scene, node)


def _is_key(scene: Scene, node: ast.expr) -> bool:
    value = scene.value_of(node)
    return isinstance(value, ast.Constant) and bool(KEY.match(str(value.value)))


def _sent_key(scene: Scene, headers: ast.Dict, index: int, value: ast.expr) -> Iterator[Latent]:
    yield from _fresh_key(scene, value)
    parent = scene.parents[headers]
    if len(headers.keys) > 1:
        edit = drop(
            scene.program, [(key or one, one) for key, one in zip(headers.keys, headers.values, strict=True)], index
        )
    elif isinstance(parent, ast.keyword) and isinstance(call := scene.parents[parent], ast.Call):
        edit = scene.drop_argument(call, parent)
    else:
        edit = scene.replace(headers, "{}")
    if all(headers.keys):
        yield Latent("lost-key", 0.8, value, "no longer sends an `Idempotency-Key`", [edit])


def _fresh_key(scene: Scene, value: ast.expr) -> Iterator[Latent]:
    time, imports = scene.module("time")
    edits = [scene.replace(value, f'f"{scene.interpolated(value)}-{{{time}.time_ns()}}"'), *imports]
    yield Latent("lost-key", 0.9, value, "puts the time into its `Idempotency-Key`, so each attempt has another", edits)


def _received_key(scene: Scene, function: Function) -> Iterator[Latent]:
    """A handler makes the caller's key its own, so no two requests have the same."""
    parameters = [one.arg for one in (*function.args.args, *function.args.kwonlyargs) if KEY.match(one.arg)]
    body = (one for statement in function.body for one in ast.walk(statement))
    for node in body if function.decorator_list else ():
        is_read = (
            isinstance(node, ast.Call) and name_of(node.func) == "get" and node.args and _is_key(scene, node.args[0])
        )
        is_passed = isinstance(node, ast.Name) and node.id in parameters and isinstance(node.ctx, ast.Load)
        if isinstance(node, ast.expr) and (is_read or is_passed) and _is_handed_on(scene.parents[node], node):
            uuid, imports = scene.module("uuid")
            edits = [scene.replace(node, f"{uuid}.uuid4().hex"), *imports]
            what = "makes up a key instead of using the customer's `Idempotency-Key`"
            yield Latent("lost-deduplication", 0.8, node, what, edits, ("resend",))


def _is_handed_on(parent: ast.AST, node: ast.expr) -> bool:
    return isinstance(parent, ast.Assign | ast.keyword | ast.Dict) or (
        isinstance(parent, ast.Call) and node in parent.args and name_of(parent.func) != "len"
    )


def _seen(scene: Scene, node: ast.If) -> Iterator[Latent]:
    """Removes the way out for something that has been here before."""
    function = scene.function_of(node)
    if function is None or node.orelse or not isinstance(node.body[-1], Jump) or not scene.has_own_lines(node):
        return
    block = scene.block_of(node)
    before = [one for one in block[: block.index(node)] if names_in(one, ast.Store) & names_in(node.test)]
    text = " ".join(scene.text(one) for one in (node.test, *before[-1:]))
    is_lookup = "read" in scene.does(node.test, *before[-1:]) and re.search(r"(?i)key\b|event|message", text)
    is_absent = re.match(r"not |.* is None$", scene.text(node.test)) and "conflict" not in text.lower()
    if (SEEN.search(text) or is_lookup) and not is_absent and not isinstance(node.body[-1], ast.Raise):
        if scene.does(*block[block.index(node) + 1 :]) & {"write", "request", "publish"}:
            what = "no longer checks whether it has done this before"
            yield Latent("lost-deduplication", 0.5, node, what, [scene.remove(node)])


def _conflicts(scene: Scene, node: ast.AST) -> Iterator[Latent]:
    """An insert no longer expects its row to be there. For a row that is only there to be locked, it nearly always is."""
    match node:
        case ast.Call(ast.Attribute(insert, "on_conflict_do_nothing")):
            edit = Edit(scene.program.place(insert)[1], scene.program.place(node)[1], "")
        case ast.Constant(str()):
            edit = scene.substitute(node, r"(?i)\s*on conflict[^;]*? do nothing|(?<=insert) or ignore", "")
        case ast.ExceptHandler(ast.expr() as caught) if DUPLICATE.search(scene.text(caught)):
            edit = scene.replace(caught, "ValueError")
        case _:
            return
    if edit and re.search(r"(?i)(?<!primary[ _])key\b|event|message", scene.text(scene.statement_of(node))):
        what = "no longer expects that its row may exist already"
        yield Latent("lost-deduplication", 0.5, node, what, [edit])


def _settings(scene: Scene, call: ast.Call) -> Iterator[Latent]:
    for name in AUTOMATIC:
        if (given := keyword_of(call, name)) and scene.text(given.value) != "True":
            what = "lets the client library acknowledge messages, whether or not they have been handled"
            yield Latent("early-ack", 0.5, given, what, [scene.replace(given.value, "True")])
    what = "no longer waits for the broker to confirm a message"
    if isinstance(call.func, ast.Attribute) and call.func.attr == "send_and_wait":
        end = scene.program.place(call.func)[1]
        yield Latent("unconfirmed-publish", 0.6, call, what, [Edit(end - len("_and_wait"), end, "")])
    elif name_of(call.func) == "channel" and scene.library("aio_pika"):
        yield Latent("unconfirmed-publish", 0.4, call, what, [scene.set_keyword(call, "publisher_confirms", "False")])


def _too_early(scene: Scene, node: ast.stmt) -> Iterator[Latent]:
    """Moves a statement that records some work as done before that work."""
    if scene.function_of(node) is None or any(isinstance(one, Jump) for one in ast.walk(node)):
        return
    effects, block = scene.does(node), scene.block_of(node)
    if effects & {"request", "publish"} or not effects & {"acknowledge", "write"}:
        return
    is_ack = "acknowledge" in effects
    is_commit = not is_ack and (call := call_in(node)) and name_of(call.func) == "commit"
    earlier = block[: block.index(node)]
    parent = scene.parents[node]
    if isinstance(parent, ast.Try) and block is parent.orelse:
        outer = scene.block_of(parent)
        earlier = [*outer[: outer.index(parent) + 1], *earlier]
    for i, other in reversed(list(enumerate(earlier))):
        # A commit takes along the changes that it is for.
        moved = [*earlier[i + 1 :], node] if is_commit else [node]
        if any(names_in(other, ast.Store) & names_in(one) - names_in(one, ast.Store) for one in moved):
            return
        done = scene.does(other)
        if done & ({"request", "publish", "write"} if is_ack else {"request", "publish"}):
            if is_commit and len(moved) == 1:
                return
            edits = scene.move_before(moved, other)
            if is_ack:
                yield Latent("early-ack", 0.9, other, "acknowledges a message before it has handled it", edits)
            elif "publish" in done:
                yield Latent("early-mark", 0.9, other, "records a message as published before publishing it", edits)
            else:
                what = "records the work as done before it makes the call"
                yield Latent("early-mark", 0.4, other, what, edits, ("crash", "outage"))
            return


def _recovery(scene: Scene, function: Function) -> Iterator[Latent]:
    if not START_UP.search(" ".join([function.name, *map(scene.text, function.decorator_list)])):
        return
    for node in (one for statement in function.body for one in ast.walk(statement)):
        is_loop = isinstance(node, ast.For | ast.AsyncFor) and "read" in scene.does(node.iter)
        is_call = isinstance(node, ast.Expr) and call_in(node) and RESUMES.search(scene.text(node))
        if isinstance(node, ast.stmt) and (is_loop or is_call and "read" in scene.does(node)):
            what = "no longer looks for unfinished work when the service starts"
            yield Latent("lost-recovery", 0.8, node, what, [scene.remove(node)])
