"""`_multiprocessing` within one process, so that threads can use the locks, events and queues of `multiprocessing`."""

import threading

RECURSIVE_MUTEX = 0


def sem_unlink(_name: str) -> None:
    """These semaphores have no names."""


class SemLock:
    SEM_VALUE_MAX = 2**31 - 1
    name = None

    def __init__(self, kind: int, value: int, maxvalue: int, _name: str, _unlink: bool) -> None:
        self.kind, self.maxvalue, self.handle = kind, maxvalue, 0
        self._units = threading.Semaphore(value)
        self._held = self._owner = 0

    def acquire(self, block: bool = True, timeout: float | None = None) -> bool:
        is_nested = self.kind == RECURSIVE_MUTEX and self._is_mine()
        if not is_nested and not self._units.acquire(block, timeout if block else None):
            return False
        self._held += 1
        self._owner = threading.get_ident()
        return True

    def release(self) -> None:
        if self.kind == RECURSIVE_MUTEX and not self._is_mine():
            raise AssertionError("attempt to release recursive lock not owned by thread")
        if self.kind != RECURSIVE_MUTEX and self._get_value() >= self.maxvalue:
            raise ValueError("semaphore or lock released too many times")
        self._held -= 1
        if self.kind != RECURSIVE_MUTEX or self._held == 0:
            self._units.release()

    def __enter__(self) -> bool:
        return self.acquire()

    def __exit__(self, *_error: object) -> None:
        self.release()

    def _count(self) -> int:
        return self._held

    def _is_mine(self) -> bool:
        return self._held > 0 and self._owner == threading.get_ident()

    def _get_value(self) -> int:
        return self._units._value

    def _is_zero(self) -> bool:
        return self._get_value() == 0
