"""Makes Python forget packages that the snapshot has imported, so that a program imports them afresh."""

import sys
from collections.abc import Iterable, Iterator
from types import FrameType, FunctionType, ModuleType

from . import older_versions, uvicorn
from .after_import import after_import

SANDBOX = "/usr/lib/sandbox/"
#: Where the sandbox's own packages are.
LIBRARIES = (f"{SANDBOX}site.zip", f"{SANDBOX}native")
OURS = f"{SANDBOX}faultline.zip"
#: The plugin of the lab's checks is bound to these.
KEPT = frozenset(("pytest", "_pytest", "pluggy"))


def forget(packages: set[str], older: list[str], unless_imported: bool) -> None:
    """Forgets top-level modules and those that use them. `unless_imported`: not if the program has imported one."""
    loaded = list_loaded((SANDBOX,))
    stale = with_users(packages & loaded.keys(), loaded.keys(), loaded)
    if unless_imported and not stale.isdisjoint(_used_by_program()):
        return
    drop(stale, loaded)
    for name in stale.intersection(older):
        after_import(name, lambda _module, name=name: older_versions.install([name]))


def list_loaded(places: tuple[str, ...]) -> dict[str, list[str]]:
    """The modules that have been imported from these places, by their top-level names. Not our stand-ins."""
    loaded: dict[str, list[str]] = {}
    for name, origin in _origins():
        if origin.startswith(places) and not origin.startswith(OURS):
            loaded.setdefault(name.partition(".")[0], []).append(name)
    return loaded


def _origins() -> Iterator[tuple[str, str]]:
    for name, module in list(sys.modules.items()):
        # Not getattr(), which some modules answer with an import or a warning.
        spec = getattr(module, "__dict__", {}).get("__spec__")
        if spec is not None:
            yield name, spec.origin or ""


def with_users(stale: set[str], candidates: Iterable[str], loaded: dict[str, list[str]]) -> set[str]:
    """Adds the candidates that use a stale package, however indirectly."""
    uses = {top: _used_by(loaded[top]) for top in set(candidates) - KEPT - stale} if stale else {}
    while more := {top for top, used in uses.items() if top not in stale and used & stale}:
        stale = stale | more
    return stale


def drop(stale: set[str], loaded: dict[str, list[str]]) -> None:
    for top in stale:
        for name in loaded[top]:
            del sys.modules[name]
        # A namespace package stays, and `from opentelemetry import trace` would find the old module as its attribute.
        for parent, _, child in (name.rpartition(".") for name in loaded[top]):
            if parent in sys.modules:
                vars(sys.modules[parent]).pop(child, None)
    # The other patches of the snapshot only save time, and rely on the internals of the sandbox's versions.
    if "uvicorn" in stale:
        after_import("uvicorn", lambda _module: uvicorn.install())


def _used_by_program() -> set[str]:
    """The top-level modules that the program's own modules refer to, or that are running."""
    own = [name for name, origin in _origins() if origin.startswith("/") and not origin.startswith((SANDBOX, "/lib/"))]
    used = _used_by(own)
    frame: FrameType | None = sys._getframe()
    while frame is not None:
        name = frame.f_globals.get("__name__", "")
        used |= packages_used_in(frame.f_globals) if name == "__main__" else {name.partition(".")[0]}
        frame = frame.f_back
    return used


def _used_by(modules: list[str]) -> set[str]:
    return {top for name in modules for top in packages_used_in(vars(sys.modules[name]))}


def packages_used_in(namespace: dict[str, object]) -> set[str]:
    """The top-level modules from which a namespace has a module, a class or a function."""
    names = {
        value.__name__ if issubclass(type(value), ModuleType) else value.__module__
        for value in list(namespace.values())
        if issubclass(type(value), ModuleType | type | FunctionType)
    }
    return {name.partition(".")[0] for name in names if isinstance(name, str)}
