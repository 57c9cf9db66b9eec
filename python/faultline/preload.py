"""Imports modules before the snapshot is taken, so that no process spends time on them.

At the end, the heap is frozen: the garbage collector never visits these objects again. It runs only when the kernel says so (SPEC
T5).
"""

import gc
import importlib
import importlib.metadata
import inspect
import os
import sys

from .patches.read_on_import import recording


@recording()
def run(modules: str) -> None:
    """Loads the simulated machine and the modules that nearly every service needs (src/process/preloaded.ts)."""
    from .emulation import install as emulation

    emulation.install()
    _load(modules)
    from .packages import install as packages
    from .patches import install as patches

    packages.install()
    patches.install()
    from .program.command_line import find_console_scripts
    from .program.exit import exit_now

    find_console_scripts()
    os._exit = exit_now
    os.execv = os.execve = _execve
    _hide_host()
    _settle()


def _execve(path: str, argv: list[str], env: dict[str, str] | None = None) -> None:
    from .program.replace import execve

    execve(path, argv, env)


@recording()
def run_more(modules: str) -> None:
    """Loads further modules for programs that need more."""
    _load(modules)
    _settle()


def _load(modules: str) -> None:
    """Imports modules and fails if one is missing. Otherwise the snapshot would only be slower, and nobody would know why."""
    failed = []
    for name in modules.split():
        try:
            importlib.import_module(name)
        except Exception as error:
            failed.append(f"{name}: {type(error).__name__}: {error}")
    if failed:
        raise ImportError("src/process/preloaded.ts names modules that cannot be imported:\n" + "\n".join(failed))


def _settle() -> None:
    # Reads once where each module comes from. Otherwise the first check that fails would wait for it.
    inspect.getmodule(run.__code__)
    # Closes the archives that this class keeps open, because open files are not part of the saved memory.
    importlib.metadata.MetadataPathFinder.invalidate_caches()
    importlib.metadata.FastPath.__new__.cache_clear()  # pyright: ignore[reportAttributeAccessIssue]
    from .patches.zip_resources import root_of

    root_of.cache_clear()
    gc.collect()
    gc.freeze()


def _hide_host() -> None:
    """Prevents programs from importing the interpreter's JavaScript API. The actual protection is the realm, not this function."""
    from pyodide.ffi import unregister_js_module

    unregister_js_module("pyodide_js")
    for name in [name for name in sys.modules if name == "pyodide_js" or name.startswith("pyodide_js.")]:
        del sys.modules[name]
