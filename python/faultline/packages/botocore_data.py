"""Lets botocore read its descriptions of AWS from the archive that it is in. It looks for them in folders."""

import os
import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, PathFinder
from io import BytesIO
from types import ModuleType
from typing import Any, cast
from zipfile import ZipFile
from zipimport import zipimporter

LOADERS = "botocore.loaders"


class Paths:
    """`os.path`, for which the archive's files exist, too."""

    def __init__(self, archive: str) -> None:
        with ZipFile(archive) as opened:
            self.files = {f"{archive}/{name}" for name in opened.namelist() if "/data/" in name}
        self.folders = {
            file[:at] for file in self.files for at, letter in enumerate(file) if letter == "/" and at > len(archive)
        }

    def isfile(self, path: str) -> bool:
        return path in self.files or os.path.isfile(path)

    def isdir(self, path: str) -> bool:
        return path in self.folders or os.path.isdir(path)

    def __getattr__(self, name: str) -> Any:
        return getattr(os.path, name)


class System:
    """`os` with these paths."""

    def __init__(self, archive: str) -> None:
        self.path = Paths(archive)

    def listdir(self, path: str) -> list[str]:
        if path not in self.path.folders:
            return os.listdir(path)
        return sorted(
            {known[len(path) + 1 :].partition("/")[0] for known in self.path.files if known.startswith(f"{path}/")}
        )

    def __getattr__(self, name: str) -> Any:
        return getattr(os, name)


class Loader(zipimporter):
    def exec_module(self, module: ModuleType) -> None:
        from . import lacking_aws

        super().exec_module(module)
        system = System(self.archive)
        vars(module)["os"] = system
        module._JSON_OPEN_METHODS[".json"] = lambda path, mode: (
            BytesIO(self.get_data(path)) if path in system.path.files else open(path, mode)
        )
        lacking_aws.explain(module.Loader)


class Finder:
    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None = None, _target: ModuleType | None = None) -> ModuleSpec | None:
        if name != LOADERS:
            return None
        sys.meta_path.remove(Finder)
        spec = PathFinder.find_spec(name, path)
        # The program may have its own version, with its data in folders.
        if spec is not None and isinstance(spec.loader, zipimporter) and path is not None:
            spec.loader = cast(Any, Loader(path[0]))
        return spec


def install() -> None:
    sys.meta_path.insert(0, Finder)
