"""Finds the stand-ins for modules that are compiled, or that need other processes."""

import importlib
import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec
from importlib.util import spec_from_loader
from types import ModuleType

STAND_INS = {
    "_multiprocessing": "semaphores",
    "debugpy": "debuggers",
    "grpc._cython.cygrpc": "grpc_core",
    "PIL._imaging": "pillow_core",
    "PIL._webp": "pillow_webp",
    "psutil": "psutils",
    "psycopg2._psycopg": "postgres.psycopg2_c",
    "psycopg_c": "postgres.psycopg_c",
    "uuid_utils": "uuid_utils",
    "asyncpg.pgproto.pgproto": "postgres.asyncpg_protocol.pgproto",
    "asyncpg.protocol.protocol": "postgres.asyncpg_protocol.protocol",
    "asyncpg.protocol.record": "postgres.asyncpg_protocol.record",
}


class Loader:
    @staticmethod
    def create_module(spec: ModuleSpec) -> ModuleType:
        return importlib.import_module(f".{STAND_INS[spec.name]}", __package__)

    @staticmethod
    def exec_module(_module: ModuleType) -> None:
        """The module is complete already."""


class Finder:
    """A late finder, so that a program's own modules take precedence."""

    @staticmethod
    def find_spec(
        name: str, _path: Sequence[str] | None = None, _target: ModuleType | None = None
    ) -> ModuleSpec | None:
        if name in ("tiktoken", "xxhash"):
            from . import placeholders

            return placeholders.find_spec(name)
        return spec_from_loader(name, Loader) if name in STAND_INS else None  # pyright: ignore[reportArgumentType]


def install() -> None:
    sys.meta_path.append(Finder)  # pyright: ignore[reportArgumentType]
