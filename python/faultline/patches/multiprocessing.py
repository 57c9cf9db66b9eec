"""Lets a worker's children share the queues and locks of `multiprocessing`, as loguru's `enqueue` needs."""

import os
import sys
import types
from multiprocessing import connection
from typing import Any

from ..emulation import connections
from ..processes.pipes import pipe
from ..processes.semaphores import SemLock


class Connection(connections.Connection):
    system = os


def _pipe(duplex: bool = True) -> tuple[connections.Connection, connections.Connection]:
    if duplex:
        return connections.pipe()
    reader, writer = pipe()
    return Connection(reader.fileno, writable=False), Connection(writer.fileno, readable=False)


def install() -> None:
    extension: Any = types.ModuleType("_multiprocessing")
    extension.SemLock, extension.sem_unlink = SemLock, SemLock.sem_unlink
    sys.modules["_multiprocessing"] = extension
    connection.Pipe = _pipe
