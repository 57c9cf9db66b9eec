"""Makes fallible calls raise, while the fault `call_error` is active (SPEC F36)."""

import errno
import gc
import io
import json
import os
import pathlib
import pkgutil
import sqlite3
import sys
from types import BuiltinFunctionType, CodeType, FrameType, FunctionType, MethodType
from typing import Any

from ..core.errors import is_own_file, report, user_frame
from ..core.machine import machine
from ..net.error_numbers import os_error
from . import sqlite
from .thread_switches import nested_code

TOOL = 5
EVENTS = sys.monitoring.events
# What each kind of call can raise on a machine that is set up correctly: see sqlite.org/rescode.html and the man pages.
ERRORS = {
    "sqlite.read": ["SQLITE_IOERR", "SQLITE_BUSY"],
    "sqlite.write": ["SQLITE_IOERR", "SQLITE_BUSY", "SQLITE_FULL"],
    "sqlite.commit": ["SQLITE_IOERR", "SQLITE_BUSY", "SQLITE_FULL"],
    "file.open": ["EIO", "EMFILE"],
    "file.read": ["EIO"],
    "file.write": ["EIO", "ENOSPC"],
    "file.remove": ["EIO"],
}
SQLITE_MESSAGES = {
    "SQLITE_IOERR": "disk I/O error",
    "SQLITE_BUSY": "database is locked",
    "SQLITE_FULL": "database or disk is full",
}
STATEMENTS = {
    **dict.fromkeys(("SELECT", "WITH"), "sqlite.read"),
    **dict.fromkeys(("INSERT", "UPDATE", "DELETE", "REPLACE"), "sqlite.write"),
    **dict.fromkeys(("COMMIT", "END"), "sqlite.commit"),
}
Path = pathlib.Path
FILE_FUNCTIONS: dict[object, str] = {
    **dict.fromkeys((open, os.open, Path.open), "file.open"),
    **dict.fromkeys((Path.read_text, Path.read_bytes, json.load), "file.read"),
    **dict.fromkeys((Path.write_text, Path.write_bytes, json.dump, os.fsync), "file.write"),
    **dict.fromkeys((os.replace, os.rename, Path.replace, Path.rename), "file.write"),
    **dict.fromkeys((os.remove, os.unlink, Path.unlink), "file.remove"),
}
FILE_METHODS = {
    **dict.fromkeys(("read", "readline", "readlines"), "file.read"),
    **dict.fromkeys(("write", "writelines", "flush"), "file.write"),
}
FILES = (io.TextIOWrapper, io.BufferedReader, io.BufferedWriter, io.BufferedRandom, io.FileIO)


class Plan:
    """The fault's parameters (src/contract/faults-process.ts), and what it has done so far."""

    def __init__(self, spec: dict[str, Any]) -> None:
        self.calls: list[str] = spec.get("calls") or ["sqlite", "file"]
        self._place: str = spec.get("line", "")
        self._statement: str = spec.get("statement", "")
        self._error: str = spec.get("error", "")
        self._left: float = spec.get("times", float("inf"))
        self._only_lists = self._left == 0
        self._reported: set[tuple[int, str]] = set()
        self.unresolved = [name for name in self.calls if name not in ("sqlite", "file", *ERRORS)]
        self.functions: dict[int, str] = {}
        # Functions in C have no code to watch, so their calls are noticed in the project's own code.
        self.builtins: dict[BuiltinFunctionType, str] = {}

    def error_at(self, call: str, frame: FrameType | None, statement: str = "") -> str:
        """Returns the name of the error that this call has to raise, or ""."""
        if call not in self.calls and call.partition(".")[0] not in self.calls:
            return ""
        own = user_frame(frame)
        file, line = (os.path.relpath(own.f_code.co_filename), own.f_lineno) if own else ("", 0)
        if self._place and not f"/{self._place}".endswith(f"/{file}:{line}"):
            return ""
        possible = ERRORS.get(call, [self._error or "RuntimeError"])
        error = self._error or possible[0]
        if error not in possible or not statement.startswith(self._statement):
            return ""
        if self._only_lists:
            error = ""
        elif self._left == 0:
            return ""
        else:
            self._left -= 1
        fact = line, "\n".join([call, file, statement, error, *possible])
        if fact not in self._reported:
            self._reported.add(fact)
            machine.emit("fallible", *fact)
        return error


_plan: Plan | None = None
_watched: dict[int, CodeType] = {}


def configure(spec: dict[str, Any] | None) -> None:
    """Starts to fail calls as a fault says, or stops."""
    global _plan
    for code in _watched.values():
        sys.monitoring.set_local_events(TOOL, code, 0)
    _watched.clear()
    _plan = None if spec is None else Plan(spec)
    sqlite.before_call[:] = [] if _plan is None else [_on_sqlite]
    if _plan is None or all(call.partition(".")[0] == "sqlite" for call in _plan.calls):
        return
    if sys.monitoring.get_tool(TOOL) is None:
        sys.monitoring.use_tool_id(TOOL, "faultline call errors")
        sys.monitoring.register_callback(TOOL, EVENTS.CALL, _on_call)
        sys.monitoring.register_callback(TOOL, EVENTS.PY_START, _on_start)
        sys.addaudithook(_on_audit)
    for function in gc.get_objects():
        if type(function) is FunctionType:
            _watch_project(function.__code__)
    _resolve_functions(_plan)
    for name in _plan.unresolved if _watched else []:
        kinds = ", ".join(ERRORS)
        report("fallible-call", f"there is no Python function {name}: write MODULE.FUNCTION, or one of {kinds}")


def _watch(code: CodeType, events: int) -> None:
    _watched[id(code)] = code
    sys.monitoring.set_local_events(TOOL, code, sys.monitoring.get_local_events(TOOL, code) | events)


def _watch_project(code: CodeType) -> None:
    if is_own_file(code.co_filename):
        for one in nested_code(code):
            _watch(one, EVENTS.CALL)


def _resolve_functions(plan: Plan) -> None:
    """Watches the named functions whose modules the program has imported."""
    for name in list(plan.unresolved):
        module, *attributes = name.split(".")
        found: Any = sys.modules.get(module)
        for attribute in attributes:
            found = getattr(found, attribute, None)
        while hasattr(found, "__wrapped__"):
            found = found.__wrapped__
        if isinstance(code := getattr(found, "__code__", None), CodeType):
            plan.unresolved.remove(name)
            plan.functions[id(code)] = name
            _watch(code, EVENTS.PY_START)
        elif type(found) is BuiltinFunctionType:
            plan.unresolved.remove(name)
            plan.builtins[found] = name


def _on_audit(event: str, arguments: tuple[Any, ...]) -> None:
    if event == "exec" and _plan is not None and isinstance(arguments[0], CodeType):
        _watch_project(arguments[0])


def _on_sqlite(connection: sqlite3.Connection, method: str, sql: str) -> None:
    words = ["COMMIT"] if method == "commit" else sql.split(maxsplit=3)[:3]
    call = STATEMENTS.get(words[0].upper()) if words else None
    if _plan is None or call is None or (call == "sqlite.commit" and not connection.in_transaction):
        return
    if name := _plan.error_at(call, sys._getframe(), " ".join(words) if call == "sqlite.write" else ""):
        # A busy COMMIT can be repeated. After the other errors, SQLite has rolled the transaction back.
        if call == "sqlite.commit" and name != "SQLITE_BUSY":
            connection.rollback()
        error = sqlite3.OperationalError(SQLITE_MESSAGES[name])
        error.sqlite_errorcode, error.sqlite_errorname = getattr(sqlite3, name), name
        raise error


def _on_call(_code: CodeType, _offset: int, called: Any, first: Any) -> None:
    if _plan is None:
        return
    _resolve_functions(_plan)
    if type(called) is BuiltinFunctionType and called in _plan.builtins:
        _fail(_plan.error_at(_plan.builtins[called], sys._getframe(1)), called.__name__)
    if type(called) is MethodType:
        called, first = called.__func__, called.__self__
    call = FILE_FUNCTIONS.get(called) if type(called) in (FunctionType, BuiltinFunctionType) else None
    # A file on a disk has a path as its name, whereas a standard stream or a socket has a number.
    if call is None and type(first) in FILES and isinstance(getattr(first, "name", None), str):
        call = FILE_METHODS.get(getattr(called, "__name__", ""))
    if call is not None and (name := _plan.error_at(call, sys._getframe(1))):
        if called in (Path.write_text, Path.write_bytes):
            # Opening the file has already emptied it.
            first.write_bytes(b"")
        raise os_error(getattr(errno, name))


def _on_start(code: CodeType, _offset: int) -> None:
    if _plan is not None:
        _fail(_plan.error_at(_plan.functions[id(code)], sys._getframe(1).f_back), code.co_name)


def _fail(name: str, function: str) -> None:
    """Raises the exception of this name, if there is a name."""
    if not name:
        return
    try:
        error = pkgutil.resolve_name(name if "." in name else f"builtins.{name}")(f"{function} failed")
    except Exception as problem:
        report("fallible-error", f"cannot raise {name} ({problem}): name an exception class that takes a message")
    else:
        raise error
