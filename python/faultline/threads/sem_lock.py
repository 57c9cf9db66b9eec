"""What the semaphores of `multiprocessing` have in common, between threads and between processes."""

import threading
from abc import ABC, abstractmethod

RECURSIVE_MUTEX = 0


class BaseSemLock(ABC):
    """The rules of `_multiprocessing.SemLock`, wherever its units are kept."""

    SEM_VALUE_MAX = 2**31 - 1
    name = None

    def __init__(self, kind: int, maxvalue: int, handle: int) -> None:
        self.kind, self.maxvalue, self.handle = kind, maxvalue, handle
        self._held = 0
        self._owner: object = None

    def acquire(self, block: bool = True, timeout: float | None = None) -> bool:
        is_nested = self.kind == RECURSIVE_MUTEX and self._is_mine()
        if not is_nested and not self._take(block, timeout):
            return False
        self._held += 1
        self._owner = self._get_caller()
        return True

    def release(self) -> None:
        if self.kind == RECURSIVE_MUTEX and not self._is_mine():
            raise AssertionError("attempt to release recursive lock not owned by thread")
        if self.kind != RECURSIVE_MUTEX and self._get_value() >= self.maxvalue:
            raise ValueError("semaphore or lock released too many times")
        self._held -= 1
        if self.kind != RECURSIVE_MUTEX or self._held == 0:
            self._give()

    def __enter__(self) -> bool:
        return self.acquire()

    def __exit__(self, *_error: object) -> None:
        self.release()

    def _count(self) -> int:
        return self._held

    def _is_mine(self) -> bool:
        return self._held > 0 and self._owner == self._get_caller()

    def _is_zero(self) -> bool:
        return self._get_value() == 0

    def _get_caller(self) -> object:
        return threading.get_ident()

    @abstractmethod
    def _take(self, block: bool, timeout: float | None) -> bool: ...

    @abstractmethod
    def _give(self) -> None: ...

    @abstractmethod
    def _get_value(self) -> int: ...
