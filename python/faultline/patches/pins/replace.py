"""Puts packages before the sandbox's, and makes Python forget what the snapshot has imported of those."""

import os
import sys
from collections.abc import Iterator

from ...packages import installed
from ..fresh_imports import LIBRARIES, drop, list_loaded, with_users


def install(folders: dict[str, str], needed: list[str]) -> None:
    """`folders`: by the names of their packages."""
    first = next(i for i, entry in enumerate(sys.path) if entry.startswith(LIBRARIES))
    sys.path[first:] = [*folders.values(), *(entry for entry in sys.path[first:] if entry not in folders.values())]
    for name in folders:
        installed.forget(name)
    loaded = list_loaded(LIBRARIES)
    stale = {module for folder in folders.values() for module in modules_in(folder)} & loaded.keys()
    # A package that the project does not ask for may not fit the new versions. It goes on using those that it has.
    drop(with_users(stale, {name.replace("-", "_") for name in needed} & loaded.keys(), loaded), loaded)


def modules_in(folder: str) -> Iterator[str]:
    """The top-level modules of an installed package."""
    for entry in os.listdir(folder):
        name = entry.removesuffix(".py")
        if name.isidentifier() and name != "__pycache__":
            yield name
