"""Makes variables work that packages read when they are imported, although the snapshot has imported them before (SPEC P38).

The reads are recorded while the snapshot is made. When such a variable is set, Python forgets the packages that read
it, so that the program imports them afresh.
"""

import contextlib
import os
import sys
from collections.abc import Iterator
from typing import Any

#: For each variable, the modules that have read it. `*` stands for a look at all of them.
readers: dict[str, set[str]] = {}
#: Variables that packages read, but for which a fresh import would change nothing.
MOOT = frozenset(
    (
        # The language of click's messages, of which it has no translations.
        *("LANG", "LANGUAGE", "LC_ALL", "LC_MESSAGES"),
        # Each of psycopg's implementations calls libpq, for which a lab has one stand-in.
        "PSYCOPG_IMPL",
        # It is read again for each of the program's own models.
        "PYDANTIC_DISABLE_PLUGINS",
    )
)
#: The names of older_versions.py that the process has asked for.
older: list[str] = []

_set_variable = os._Environ.__setitem__


class Watched(dict[bytes, bytes]):
    """The contents of `os.environ` while the snapshot is made."""

    def __getitem__(self, name: bytes) -> bytes:
        _note(name.decode())
        return super().__getitem__(name)

    def __contains__(self, name: Any) -> bool:
        _note(name.decode())
        return super().__contains__(name)

    def __iter__(self) -> Iterator[bytes]:
        _note("*")
        return super().__iter__()


def _note(name: str) -> None:
    frame: Any = sys._getframe()
    while frame is not None and frame.f_code.co_name != "<module>":
        frame = frame.f_back
    module = frame.f_globals["__name__"] if frame else "__main__"
    if module not in readers.get("*", ()):
        readers.setdefault(name, set()).add(module)


@contextlib.contextmanager
def recording() -> Iterator[None]:
    environ: Any = os.environ
    own = environ._data
    environ._data = Watched(own)
    try:
        yield
    finally:
        own.update(dict.items(environ._data))
        environ._data = own


def start_program() -> None:
    """Applies the variables with which a program starts, and those that it sets later."""
    _forget(list(os.environ), is_starting=True)
    os._Environ.__setitem__ = _set_and_forget
    if "PYTHONTZPATH" in os.environ:
        sys.modules["zoneinfo"].reset_tzpath()
    if handlers := sys.modules.get("wsgiref.handlers"):
        handlers.BaseHandler.os_environ = handlers.read_environ()


def _set_and_forget(self: Any, name: Any, value: Any) -> None:
    _set_variable(self, name, value)
    _forget([name], is_starting=False)


def _forget(variables: list[str], is_starting: bool) -> None:
    modules = {module for name in variables if name in readers and name not in MOOT for module in readers[name]}
    packages = {module.partition(".")[0] for module in modules if module in sys.modules} - sys.stdlib_module_names
    if packages:
        from . import fresh_imports

        fresh_imports.forget(packages, older, unless_imported=not is_starting)
