"""`_multiprocessing` within one process, so that threads can use the locks, events and queues of `multiprocessing`."""

import threading

from ..threads.sem_lock import BaseSemLock


def sem_unlink(_name: str) -> None:
    """These semaphores have no names."""


class SemLock(BaseSemLock):
    def __init__(self, kind: int, value: int, maxvalue: int, _name: str, _unlink: bool) -> None:
        super().__init__(kind, maxvalue, 0)
        self._units = threading.Semaphore(value)

    def _take(self, block: bool, timeout: float | None) -> bool:
        return self._units.acquire(block, timeout if block else None)

    def _give(self) -> None:
        self._units.release()

    def _get_value(self) -> int:
        return self._units._value
