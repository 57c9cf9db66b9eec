"""Semaphores and values that processes share. Both are kept in a pipe: a semaphore has a byte there for each unit."""

import os
import pickle
import threading
from typing import Any, Self

from ..core.machine import machine
from ..threads.locks import deadline_of
from ..threads.sem_lock import BaseSemLock
from .pipes import pipe


class InPipe:
    def __init__(self, content: bytes) -> None:
        self._reader, self._writer = pipe()
        self._writer.write(content)

    def __del__(self) -> None:
        self._reader.close()
        self._writer.close()


class SemLock(InPipe, BaseSemLock):
    """`_multiprocessing.SemLock`, on which locks, conditions, events and queues are built."""

    # Only a queue without a bound asks for more units than this.
    MOST_UNITS = 2**20

    def __init__(self, kind: int, value: int, maxvalue: int, _name: str = "", _unlink: bool = True) -> None:
        self._unwritten = max(0, value - self.MOST_UNITS)
        InPipe.__init__(self, bytes(value - self._unwritten))
        BaseSemLock.__init__(self, kind, maxvalue, self._reader.fileno)

    @staticmethod
    def sem_unlink(_name: str) -> None:
        pass

    def _take(self, block: bool, timeout: float | None) -> bool:
        deadline = deadline_of(None if timeout is None else max(timeout, 0))
        while not self._reader.readable:
            if not block or 0 <= deadline <= machine.now:
                return False
            self._reader.wait(deadline)
        self._reader.read(1)
        return True

    def _give(self) -> None:
        self._writer.write(b"\0")

    def _get_caller(self) -> object:
        return os.getpid(), threading.get_ident()

    def _get_value(self) -> int:
        return self._reader.size + self._unwritten

    def _after_fork(self) -> None:
        self._held = 0


class SharedValue(InPipe):
    """`multiprocessing.Value`, which on Linux is in shared memory."""

    def __init__(self, value: object, lock: Any) -> None:
        super().__init__(pickle.dumps(value))
        self._lock = lock
        self.acquire, self.release = lock.acquire, lock.release

    @property
    def value(self) -> Any:
        data = self._reader.read(self._reader.size)
        self._writer.write(data)
        return pickle.loads(data)

    @value.setter
    def value(self, value: object) -> None:
        data = pickle.dumps(value)
        self._reader.read(self._reader.size)
        self._writer.write(data)

    def get_lock(self) -> Any:
        return self._lock

    def __enter__(self) -> Self:
        self.acquire()
        return self

    def __exit__(self, *_error: object) -> None:
        self.release()
