"""Follows the program's own code with `sys.monitoring`. src/checks/grade/cause/observations.ts describes what it reports."""

import asyncio
import gc
import inspect
import itertools
import json
import re
import sys
import warnings
from collections.abc import Callable
from functools import cache, wraps
from types import CodeType, CoroutineType, FrameType, FunctionType, TracebackType
from typing import Any

from ..core import errors
from ..core.machine import machine
from ..tracing.introspection import fields_of, name_of
from ..tracing.tracer import DISABLE, EVENTS, ROUTINE, Tracer
from ..tracing.values import read_exception, read_globals, read_locals, show, show_message
from .frameworks import invalid_fields, rejection_of
from .tasks import move_to

TOOL = 3
# How often a place is reported in one step. A loop that computes would otherwise take far longer than it did.
MAX_VISITS = 40
# The most exceptions of a chain, which may be a circle.
CHAIN = 8
MAX_VARIABLES = 30

_REQUEST_LINE = re.compile(rb"([A-Z]+ \S+) HTTP/1")
# These steer a program; they are no errors.
_CONTROL = (*ROUTINE, asyncio.CancelledError)
_NUMBER = "_faultline_number"

_tracer = Tracer(TOOL, MAX_VISITS)
_numbers = itertools.count(1)
_is_own_file = cache(errors.is_own_file)


def begin_step() -> None:
    if not _tracer.is_started:
        _start()
    _tracer.begin_step()


def _start() -> None:
    callbacks = {
        EVENTS.LINE: _on_line,
        EVENTS.CALL: _on_call,
        EVENTS.PY_RETURN: _on_return,
        EVENTS.RAISE: _on_raise,
        EVENTS.PY_UNWIND: _on_unwind,
    }
    _follow_coroutines()
    _tell_failed_tasks()
    _tracer.start("faultline observer", callbacks, _on_send)
    for function in gc.get_objects():
        if type(function) is FunctionType and _is_own_file(function.__code__.co_filename):
            _tracer.refresh(function.__code__)


def _tell(kind: str, **fields: Any) -> None:
    machine.emit("observed", 0, json.dumps({"kind": kind, **fields}))


def _place(frame: FrameType) -> dict[str, Any]:
    return {"file": frame.f_code.co_filename, "line": frame.f_lineno}


def _is_own(frame: FrameType | None) -> bool:
    return frame is not None and _is_own_file(frame.f_code.co_filename)


def _harmless(describe: Callable[..., None]) -> Callable[..., None]:
    """An exception would surface in the program. The failure is then explained without this observation."""

    @wraps(describe)
    def guarded(*given: Any) -> None:
        try:
            describe(*given)
        except Exception:
            return

    return guarded


def _on_line(code: CodeType, line: int) -> object:
    if not _is_own_file(code.co_filename) or code.co_name == "__annotate__":
        return DISABLE
    if _tracer.is_hot(code, line):
        return DISABLE
    # The setting belongs to a thread's state, of which each strand has its own.
    sys.set_coroutine_origin_tracking_depth(1)
    frame = sys._getframe(1)
    return _tell("line", **_function(frame), **_position(frame), isImport=_is_import(frame))


def _position(frame: FrameType | None) -> dict[str, Any]:
    position = move_to(frame, _is_own_file)
    return {"task": position.task, "stack": position.stack}


def _is_import(frame: FrameType) -> bool:
    while frame.f_back is not None and _is_own(frame.f_back):
        frame = frame.f_back
    return frame.f_code.co_name == "<module>" and frame.f_globals.get("__name__") != "__main__"


def _on_return(code: CodeType, offset: int, value: object) -> object:
    if not _is_own_file(code.co_filename) or _tracer.is_hot(code, offset, "return"):
        return DISABLE
    frame = sys._getframe(1)
    _tell("leave", **_position(frame.f_back))
    return None if _is_own(frame.f_back) else _tell_return(frame, value)


@_harmless
def _tell_return(frame: FrameType, value: object) -> None:
    _tell("return", **_function(frame), value=show(value), variables=_variables(frame))
    _tell_unstarted([value, *read_locals(frame).values()])


def _function(frame: FrameType) -> dict[str, Any]:
    return {**_place(frame), "name": frame.f_code.co_name, "first": frame.f_code.co_firstlineno}


def _variables(frame: FrameType) -> list[tuple[str, str]]:
    """Returns a frame's variables, and the global ones that its code names, without those of which only the type is known."""
    own = {} if frame.f_code.co_name == "<module>" else read_locals(frame)
    shown = [(name, show(value), value) for name, value in (own | read_globals(frame)).items()]
    return [(name, text) for name, text, value in shown if text != f"<{name_of(type(value))}>"][:MAX_VARIABLES]


# -- exceptions ------------------------------------------------------------------------------------------------------
def _on_raise(code: CodeType, _offset: int, error: BaseException) -> None:
    # Libraries try out which formats a function for lazy annotations supports.
    if issubclass(type(error), _CONTROL) or code.co_name == "__annotate__":
        return
    if _is_own_file(code.co_filename):
        frame = sys._getframe(1)
        if not _tracer.is_hot(code, frame.f_lineno, "raise"):
            _tell_raise(error, frame, frame.f_lineno)
    elif code.co_filename.endswith(("/fastapi/routing.py", "/starlette/routing.py")):
        _tell_rejection(error, sys._getframe(1))


@_harmless
def _tell_raise(error: BaseException, frame: FrameType, line: int) -> None:
    """Called for each of the program's frames that an exception reaches, the innermost first."""
    number = fields_of(error).setdefault(_NUMBER, next(_numbers))
    message = invalid_fields(error) or show_message(error)
    place = {**_place(frame), "line": line}
    numbers = [fields_of(one).get(_NUMBER) for one in _chain(error)[1:]]
    identity = {"number": number, "context": next(filter(None, numbers), 0), "type": name_of(type(error))}
    _tell("raise", **place, **identity, message=message, variables=_variables(frame))
    _tell_unstarted([*read_locals(frame).values(), error.obj if type(error) is AttributeError else None])


def _chain(error: BaseException | None) -> list[BaseException]:
    """Returns an exception, the one that was under way when it was raised, and so on."""
    chain: list[BaseException] = []
    while error is not None and len(chain) < CHAIN:
        chain.append(error)
        error = read_exception(error, "__context__")
    return chain


@_harmless
def _tell_rejection(error: BaseException, frame: FrameType) -> None:
    traceback = read_exception(error, "__traceback__")
    rejection = rejection_of(error, frame) if traceback is None or traceback.tb_next is None else None
    if rejection is not None:
        _tell(**rejection)


def _on_unwind(code: CodeType, _offset: int, error: BaseException) -> None:
    if not _is_own_file(code.co_filename):
        return
    frame = sys._getframe(1)
    if not _tracer.is_hot(code, "unwind"):
        _tell("leave", **_position(frame.f_back))
    if not _is_own(frame.f_back):
        _tell_escape(error, frame)


@_harmless
def _tell_escape(error: BaseException, frame: FrameType) -> None:
    number = fields_of(error).get(_NUMBER)
    task = asyncio.current_task() if asyncio._get_running_loop() else None
    ends_task = task is not None and getattr(task.get_coro(), "cr_code", None) is frame.f_code
    if number is not None:
        _tell("escape", **_function(frame), number=number, endsTask=ends_task)


@_harmless
def _tell_failed_tasks() -> None:
    """A task that failed while the service was starting has printed nothing if the program still holds it."""
    for task in [one for one in gc.get_objects() if type(one) is asyncio.Task]:
        error: Any = task._exception if task._log_traceback else None  # pyright: ignore[reportAttributeAccessIssue]
        own: list[TracebackType] = []
        for link in reversed(_chain(error)):
            own = [one for one in _steps(read_exception(link, "__traceback__")) if _is_own(one.tb_frame)]
            for one in reversed(own) if not issubclass(type(link), _CONTROL) else ():
                _tell_raise(link, one.tb_frame, one.tb_lineno)
        if own:
            _tell("escape", **_function(own[0].tb_frame), number=fields_of(error)[_NUMBER], endsTask=True)


def _steps(traceback: TracebackType | None) -> list[TracebackType]:
    return [] if traceback is None else [traceback, *_steps(traceback.tb_next)]


# -- coroutines that nobody awaits -----------------------------------------------------------------------------------
def _follow_coroutines() -> None:
    warn = warnings._warn_unawaited_coroutine  # pyright: ignore[reportAttributeAccessIssue]

    def dropped(coroutine: Any) -> None:
        _tell_coroutine(coroutine, True)
        warn(coroutine)

    warnings._warn_unawaited_coroutine = dropped  # pyright: ignore[reportAttributeAccessIssue]


def _tell_unstarted(values: list[Any]) -> None:
    for value in values:
        inner = value.values() if type(value) is dict else value if type(value) is list else [value]
        for one in itertools.islice(inner, MAX_VISITS):
            if type(one) is CoroutineType and inspect.getcoroutinestate(one) == inspect.CORO_CREATED:
                _tell_coroutine(one, False)


def _tell_coroutine(coroutine: Any, is_dropped: bool) -> None:
    for file, line, _ in coroutine.cr_origin or ():
        if _is_own_file(file):
            _tell("coroutine", file=file, line=line, name=coroutine.__name__, isDropped=is_dropped)


# -- requests and statements -----------------------------------------------------------------------------------------
def _on_send(sender: FrameType) -> None:
    request = _REQUEST_LINE.match(sender.f_locals.get("data", b""))
    frame = errors.user_frame(sender) if request else None
    if request and frame is not None:
        _tell("call", **_place(frame), request=request[1].decode("latin-1"))


def _on_call(code: CodeType, offset: int, function: object, first: Any) -> object:
    """Follows the statements of each SQLite connection that the program uses, and what it adds to a session of SQLAlchemy."""
    if not _is_own_file(code.co_filename) or _tracer.is_hot(code, offset, "call"):
        return DISABLE
    sqlite = sys.modules.get("sqlite3")
    if sqlite is not None and issubclass(type(first), sqlite.Connection):
        _follow_statements(sqlite, first)
    elif type(function) is FunctionType and "/sqlalchemy/" in function.__code__.co_filename:
        _tell_session(function.__qualname__, sys._getframe(1))
    return None


@_harmless
def _follow_statements(sqlite: Any, connection: Any) -> None:
    number = id(connection)

    def traced(statement: str) -> None:
        frame = errors.user_frame(sys._getframe())
        verb = statement.split(None, 1)[0].upper()[:20]
        if not _tracer.is_hot(traced.__code__, number, verb):
            _tell("statement", **(_place(frame) if frame else {}), connection=number, verb=verb)

    sqlite.Connection.set_trace_callback(connection, traced)


def _tell_session(method: str, frame: FrameType) -> None:
    if method.removeprefix("Async") in ("Session.add", "Session.add_all", "Session.merge", "Session.delete"):
        _tell("change", **_place(frame))
    elif method.endswith((".commit", ".begin")):
        _tell("commit", isAhead=method.endswith(".begin"))
