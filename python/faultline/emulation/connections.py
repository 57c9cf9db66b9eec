"""The pipes of `multiprocessing`, on which its queues are built. Between threads they need no other process."""

from multiprocessing import connection
from typing import Any

from ..net import pipes
from ..net.descriptors import pair
from ..net.polling import wait_for_any


class Connection(connection.Connection):
    """The original has bound the functions of `os`, which know only real files."""

    system: Any = pipes

    def _close(self) -> None:
        self.system.close(self._handle)  # pyright: ignore[reportAttributeAccessIssue]

    def _send(self, data: bytes) -> None:
        super()._send(data, self.system.write)  # pyright: ignore[reportAttributeAccessIssue]

    def _recv(self, size: int) -> Any:
        return super()._recv(size, self.system.read)  # pyright: ignore[reportAttributeAccessIssue]

    def _poll(self, timeout: float | None) -> bool:
        """Without a timeout left, the original spins until the clock moves on, which here it does not."""
        return bool(wait_for_any([(self, True, False)], None if timeout is None else max(timeout, 0)))


def pipe(duplex: bool = True) -> tuple[Connection, Connection]:
    first, second = pair()
    return Connection(first.fileno, writable=duplex), Connection(second.fileno, readable=duplex)
