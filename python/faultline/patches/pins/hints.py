"""Adds a note to the traceback of an error that may come from a package's version."""

import traceback
from functools import wraps
from types import FrameType
from typing import Any

from ..fresh_imports import SANDBOX, packages_used_in
from .replace import modules_in

#: The sandbox's packages whose module has another name.
MODULES = {
    "argon2-cffi": "argon2",
    "attrs": "attr",
    "azure-functions": "azure",
    "dnspython": "dns",
    "nats-py": "nats",
    "protobuf": "google",
    "psycopg2-binary": "psycopg2",
    "pyjwt": "jwt",
    "python-dateutil": "dateutil",
    "python-dotenv": "dotenv",
    "python-jose": "jose",
    "pyyaml": "yaml",
}
#: What a call raises if it was written for another version.
MISMATCHES = (ImportError, AttributeError, TypeError)


def install(hints: dict[str, str], replacing: dict[str, str]) -> None:
    """`hints`: by the names of packages. `replacing`: the folders of those that take the place of the sandbox's."""
    by_module = {module: hint for name, hint in hints.items() for module in _modules_of(name, replacing)}
    pinned = {module for folder in replacing.values() for module in modules_in(folder)}
    describe = traceback.TracebackException.__init__

    @wraps(describe)
    def init(self: Any, exc_type: Any, exc_value: Any, exc_traceback: Any, **options: Any) -> None:
        describe(self, exc_type, exc_value, exc_traceback, **options)
        frames = [frame for frame, _line in traceback.walk_tb(exc_traceback)]
        if not frames or not isinstance(exc_value, Exception):
            return
        # A pinned version is the right one, unless it cannot even be imported.
        suspects = (_suspects(exc_value, frames) - pinned) | (_importing(frames) & pinned)
        notes = sorted({f"Faultline: {by_module[module]}" for module in suspects & by_module.keys()})
        if notes:
            self.__notes__ = [*(self.__notes__ or ()), *notes]

    traceback.TracebackException.__init__ = init


def _modules_of(name: str, replacing: dict[str, str]) -> list[str]:
    if name in replacing:
        return list(modules_in(replacing[name]))
    return ["opentelemetry" if name.startswith("opentelemetry") else MODULES.get(name, name.replace("-", "_"))]


def _top(name: object) -> str:
    return str(name).partition(".")[0]


def _suspects(error: Exception, frames: list[FrameType]) -> set[str]:
    """The top-level modules that an error is about."""
    libraries = [frame for frame in frames if not frame.f_code.co_filename.startswith(("/lib/", "<", f"{SANDBOX}faultline"))]
    last = (libraries or frames)[-1].f_globals
    suspects = {_top(last.get("__name__")), _top(type(error).__module__)}
    if isinstance(error, ImportError) and error.name:
        return suspects | {_top(error.name)}
    return suspects | packages_used_in(last) if isinstance(error, MISMATCHES) else suspects


def _importing(frames: list[FrameType]) -> set[str]:
    """The top-level module whose import has failed, if any."""
    return {_top(frame.f_globals.get("__name__")) for frame in [one for one in frames if one.f_code.co_name == "<module>"][-1:]}
