"""Imports a program's slow libraries before it starts, so that later starts can copy the memory (decision 24).

No process exists yet. So this records what the imports take from their surroundings, and src/process/import-images.ts
gives the memory only to programs whose surroundings are the same.
"""

import importlib
import json
import os
import random
import sys
from collections.abc import Iterator
from typing import Any

from . import preload
from .core.machine import machine


class WatchedVariables(dict[bytes, bytes]):
    """The contents of `os.environ`. It records the names that are looked up in vain, and any other use."""

    def __init__(self, variables: dict[str, str]) -> None:
        super().__init__({name.encode(): value.encode() for name, value in variables.items()})
        self.missing: set[str] = set()
        self.is_needed_whole = False

    def __missing__(self, name: bytes) -> bytes:
        self.missing.add(name.decode())
        raise KeyError(name)

    def __iter__(self) -> Iterator[bytes]:
        self.is_needed_whole = True
        return super().__iter__()

    def __setitem__(self, name: bytes, value: bytes) -> None:
        self.is_needed_whole = True
        super().__setitem__(name, value)


class Host:
    """Stands in for `machine.host`. It offers only the archives and packs that have been fetched for these imports."""

    switches = False

    def __init__(self, archives: list[str], packs: dict[str, str]) -> None:
        self._archives, self._packs = archives, packs
        self.was_lacking = False

    def importing(self, _begins: bool) -> bool:
        return False

    def has_rare(self, archive: str) -> bool:
        self._require(archive in self._archives, archive)
        return True

    def install_pack(self, name: str) -> str:
        self._require(name in self._packs, name)
        return self._packs[name]

    def __getattr__(self, name: str) -> Any:
        self._require(False, name)

    def _require(self, is_here: bool, what: str) -> None:
        if not is_here:
            self.was_lacking = True
            raise ImportError(f"{what} is not available before the program starts")


class Imports:
    """The three calls are separate, so that the caller can count the work of `run` alone."""

    def __init__(self, request: str) -> None:
        asked = json.loads(request)
        self._modules: list[str] = asked["modules"]
        self._folders: list[str] = asked["folders"]
        self._known = set(sys.modules)
        self._random_state = random.getstate()
        self._environ: Any = os.environ
        self._variables, self._own_variables = WatchedVariables(asked["env"]), self._environ._data
        self._environ._data = self._variables
        self._host = machine.host = Host(asked["archives"], asked["packs"])
        sys.path.extend(self._folders)
        if any(name.startswith("opentelemetry") for name in self._modules):
            importlib.import_module(".patches.otel_batches", __package__).install()

    def run(self) -> None:
        for name in self._modules:
            try:
                importlib.import_module(name)
            except Exception:
                # Either the name is not a module, or the program will get the same error from its own import.
                continue

    def finish(self) -> str:
        """Returns JSON: whether programs may start from this memory, and on what that depends."""
        for folder in self._folders:
            sys.path.remove(folder)
        machine.host = None
        self._environ._data = self._own_variables
        is_lacking = self._host.was_lacking or self._variables.is_needed_whole
        report = {
            "isUsable": not is_lacking and random.getstate() == self._random_state,
            "variables": sorted(self._variables.missing),
            "modules": sorted(name for name in sys.modules.keys() - self._known if "." not in name),
        }
        preload._settle()
        return json.dumps(report)
